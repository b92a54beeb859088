package io.understudy.core.lease;

import java.time.Duration;
import java.util.Optional;

/**
 * The leases of one of two nodes, as far as the casting vote depends on them.
 *
 * @param serving the node has a lease, or has not released one that ended
 * @param backed none of its leases outlasts the votes of both voters
 * @param peerVotes the other node's voter answers its lists
 * @param peerLeaseLeft the time until its own voter has no vote left with the other node
 * @param ownLeft the time until the first of its own running leases ends, if it has any
 */
public record LeaseSummary(
        boolean serving,
        boolean backed,
        boolean peerVotes,
        Duration peerLeaseLeft,
        Optional<Duration> ownLeft) {}
