package io.understudy.storage.replica;

import io.understudy.core.lease.Epoch;
import io.understudy.core.node.NodeName;
import java.util.List;
import java.util.Optional;

/**
 * The primary that a standby follows.
 *
 * @param node where it runs
 * @param hosts the addresses on which it listens, the one to try first first; at least one
 * @param lossEpoch the last epoch that began with an accepted loss; empty if unknown
 */
public record Upstream(NodeName node, List<String> hosts, int port, Optional<Epoch> lossEpoch) {

    /** Creates one of whose history nothing is known. */
    public Upstream(NodeName node, List<String> hosts, int port) {
        this(node, hosts, port, Optional.empty());
    }

    /** Returns the same primary with what the ledger says about losses. */
    public Upstream withLossEpoch(Optional<Epoch> epoch) {
        return new Upstream(node, hosts, port, epoch);
    }

    /**
     * Returns whether this primary has everything that was acknowledged in an earlier tenure. Only
     * then may the primary of that tenure discard the end of its log.
     */
    public boolean hasAllAcknowledgedIn(Epoch tenure) {
        return lossEpoch.filter(loss -> !tenure.isBefore(loss)).isPresent();
    }
}
