package io.understudy.core.casting;

import io.understudy.core.lease.LeaseSummary;
import io.understudy.core.time.Moment;
import java.time.Duration;
import java.util.Optional;

/**
 * A node's observations at one moment, apart from the other node's status.
 *
 * @param lastBeat the other node's last heartbeat; empty unless it counts as heard
 * @param mainLost its heartbeat arrives by the direct link only
 * @param leases this node's leases and votes
 * @param lease the shortest lease of its instances
 * @param couldServe this node would start an instance if it had a majority
 * @param fenceTime how long the fence device may take
 * @param startAloneAfter how long a node that has started waits for the other; empty: for ever
 */
public record CastingFacts(
        Moment now,
        GatewayFacts gateway,
        Optional<Moment> lastBeat,
        boolean mainLost,
        LeaseSummary leases,
        Duration lease,
        boolean couldServe,
        Duration fenceTime,
        Optional<Duration> startAloneAfter) {}
