package io.understudy.node.recovery;

import io.understudy.cluster.heartbeat.ProofOfDeath;
import io.understudy.cluster.votes.LeaseVotes;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.peer.Loss;
import io.understudy.core.recovery.Event;
import io.understudy.core.recovery.Situation;
import java.util.Map;

/** Tells the loops of this node whether a voter is missing, and whether their peer is away. */
record Presence(Map<InstanceName, InstanceLoop> loops, LeaseVotes leases, ProofOfDeath proof) {

    /** Tells each loop what it does not know yet. */
    void tell() {
        boolean missing = !leases.state().redundant();
        for (InstanceLoop loop : loops.values()) {
            Situation now = loop.situation();
            if (now.voterMissing() != missing) {
                loop.post(new Event.Voters(missing));
            }
            boolean away = proof.loss(loop.settings().peer()).filter(Loss::isAway).isPresent();
            if (now.peerAway() != away) {
                loop.post(new Event.PeerAway(away));
            }
        }
    }
}
