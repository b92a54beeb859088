package io.understudy.node.recovery;

import io.understudy.cluster.heartbeat.ProofOfDeath;
import io.understudy.cluster.votes.LeaseVotes;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.peer.Loss;
import io.understudy.core.recovery.Event;
import io.understudy.core.recovery.Situation;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/** Tells the loops of this node whether a voter is missing, and whether their peer is away. */
record Absences(Map<InstanceName, InstanceLoop> loops, LeaseVotes leases, ProofOfDeath proof) {

    /** Tells each loop what it does not know yet. */
    void tell() {
        boolean missing = !leases.state().redundant();
        Map<NodeName, Boolean> peers = new HashMap<>();
        Function<NodeName, Boolean> isAway =
                peer -> proof.loss(peer).filter(Loss::isAway).isPresent();
        for (InstanceLoop loop : loops.values()) {
            Situation now = loop.situation();
            if (now.voterMissing() != missing) {
                loop.post(new Event.Voters(missing));
            }
            boolean away = peers.computeIfAbsent(loop.settings().peer(), isAway);
            if (now.peerAway() != away) {
                loop.post(new Event.PeerAway(away));
            }
        }
    }
}
