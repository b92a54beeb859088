package io.understudy.node.face;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.view.DecisionsView;
import io.understudy.core.view.ExplanationView;
import java.time.Instant;

/** Why an instance is where it is, and what was decided. */
public interface Reasons {

    /**
     * Says why an instance is where it is, and who could take over. The instance's other node is
     * asked and has 800 ms to answer.
     *
     * @throws RefusedException with {@link ErrorCode#UNKNOWN_INSTANCE}
     */
    ExplanationView explain(InstanceName instance) throws RefusedException;

    /**
     * Returns what both nodes of an instance recorded of their decisions between two times, so that
     * they can be taken again. The other node has 800 ms to answer.
     *
     * @throws RefusedException with {@link ErrorCode#UNKNOWN_INSTANCE}
     */
    DecisionsView decisions(InstanceName instance, Instant from, Instant to)
            throws RefusedException;
}
