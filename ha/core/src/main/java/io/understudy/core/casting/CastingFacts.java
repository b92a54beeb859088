package io.understudy.core.casting;

import io.understudy.core.lease.LeaseSummary;
import io.understudy.core.time.Moment;
import java.time.Duration;
import java.util.Optional;

/**
 * A node's observations at one moment, apart from the other node's status.
 *
 * @param gateway the gateway's present run of answers; empty while it is lost
 * @param lastBeat the other node's last heartbeat; empty unless it counts as heard
 * @param mainLost its heartbeat arrives by the direct link only
 * @param leases this node's leases and votes
 * @param couldServe this node would start an instance if it had a majority
 * @param fenceTime how long the fence device may take
 * @param startAloneAfter how long a node that has started waits for the other; empty: for ever
 */
public record CastingFacts(
        Moment now,
        Optional<AnswerStreak> gateway,
        Optional<Moment> lastBeat,
        boolean mainLost,
        LeaseSummary leases,
        boolean couldServe,
        Duration fenceTime,
        Optional<Duration> startAloneAfter) {}
