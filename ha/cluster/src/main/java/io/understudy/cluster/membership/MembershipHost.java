package io.understudy.cluster.membership;

import io.understudy.cluster.casting.CastingHost;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.membership.MembershipPhase;
import io.understudy.core.membership.MembershipRecord;
import io.understudy.text.Phrase;
import java.util.Optional;

/** The parts of a node that a change of membership depends on. */
public interface MembershipHost {
    /** Opens the arbiter for a casting vote that is about to start. */
    CastingHost openArbiter(NodeConfiguration node, long generation);

    /**
     * Tests the arbiter that is to replace the witness, and returns what is wrong. May block.
     *
     * @param first whether this node tests it before the other does
     */
    Optional<Phrase> testArbiter(NodeConfiguration node, boolean first);

    /** Called when a step has come into force, so that the instances get its timers. */
    void changed(MembershipPhase before, MembershipRecord record);
}
