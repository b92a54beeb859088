package io.understudy.core.timing;

import io.understudy.core.lease.Leases;
import io.understudy.core.time.DurationText;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Every interval and limit that decides how fast and how calmly a group reacts.
 * docs/reference/timers.md derives the defaults and the outage that follows from them.
 *
 * @param heartbeatInterval how often each member sends a heartbeat
 * @param heartbeatSilence without a heartbeat for this long a peer counts as silent
 * @param proofAfter without a heartbeat for this long the peer's host is asked whether the process
 *     is gone
 * @param lease for how long a voter gives its vote: so long after the last renewal another node may
 *     serve
 * @param renewEvery how often the holder renews
 * @param leaseMargin the holder stops at least this long before its lease ends; see {@link #right}
 * @param managerTimeout for how long the guard renews leases while the app server stands still
 * @param freezeLimit how long an instance that has lost its lease stays frozen before it is killed
 * @param relaxAfter the standby's stream must be gone for this long before replication is relaxed
 * @param replicationTimeout a database drops a replication connection that is silent for this long;
 *     its other waits for the other node grow in proportion
 * @param serviceDelay default of a critical service's delay before failover
 * @param probeInterval how often services are probed
 * @param probeLimit how long a probe may take
 * @param startLimit how long starting services or a database may take
 * @param stopLimit how long an orderly stop of services or a database may take
 * @param handOverLimit how long a released instance waits for its assigned node before the other
 *     one may take it back
 * @param failedRetry how long an instance that failed on all nodes waits before it is tried again
 * @param fallbackHealthy how long the home node must be healthy before an automatic fallback
 * @param reloginLeast how long a client waits at least before it logs in again after a failover
 * @param reloginMost how long it waits at most: a random time between spreads the load
 */
public record Timers(
        Duration heartbeatInterval,
        Duration heartbeatSilence,
        Duration proofAfter,
        Duration lease,
        Duration renewEvery,
        Duration leaseMargin,
        Duration managerTimeout,
        Duration freezeLimit,
        Duration relaxAfter,
        Duration replicationTimeout,
        Duration serviceDelay,
        Duration probeInterval,
        Duration probeLimit,
        Duration startLimit,
        Duration stopLimit,
        Duration handOverLimit,
        Duration failedRetry,
        Duration fallbackHealthy,
        Duration reloginLeast,
        Duration reloginMost) {

    /**
     * With a share or an operator as arbiter, this replaces a lease below {@link
     * #SHORTEST_PAIR_LEASE}.
     */
    public static final Duration USUAL_PAIR_LEASE = Duration.ofSeconds(3);

    /** The shortest lease within which the active node can win the vote from those. */
    public static final Duration SHORTEST_PAIR_LEASE = Duration.ofSeconds(2);

    /** The default profile: takes over in a second or two and stays free of false failovers. */
    public static final Timers FAST =
            new Timers(
                    Duration.ofMillis(100),
                    Duration.ofMillis(800),
                    Duration.ofMillis(250),
                    Duration.ofMillis(1000),
                    Duration.ofMillis(200),
                    Duration.ofMillis(250),
                    Duration.ofSeconds(5),
                    Duration.ofSeconds(60),
                    Duration.ofMillis(700),
                    Duration.ofSeconds(2),
                    Duration.ofSeconds(5),
                    Duration.ofMillis(500),
                    Duration.ofSeconds(2),
                    Duration.ofSeconds(30),
                    Duration.ofSeconds(10),
                    Duration.ofSeconds(10),
                    Duration.ofSeconds(60),
                    Duration.ofSeconds(60),
                    Duration.ZERO,
                    Duration.ofSeconds(1));

    /**
     * The defaults of the reference systems under our names: calm, slow.
     * docs/reference/compatibility.md says which of their parameters became which timer. The
     * members' heartbeat, which all groups share, stays as it is.
     */
    public static final Timers CLASSIC =
            new Timers(
                    FAST.heartbeatInterval(),
                    FAST.heartbeatSilence(),
                    FAST.proofAfter(),
                    Duration.ofSeconds(60),
                    Duration.ofSeconds(5),
                    Duration.ofSeconds(4),
                    FAST.managerTimeout(),
                    FAST.freezeLimit(),
                    Duration.ofSeconds(10),
                    FAST.replicationTimeout(),
                    Duration.ofSeconds(90),
                    Duration.ofSeconds(15),
                    Duration.ofSeconds(10),
                    Duration.ofSeconds(120),
                    Duration.ofSeconds(60),
                    Duration.ofSeconds(60),
                    Duration.ofMinutes(5),
                    Duration.ofMinutes(30),
                    Duration.ofSeconds(120),
                    Duration.ofSeconds(537));

    /** The shortest lease, for hosts that never stand still and have their third vote nearby. */
    public static final Timers RAPID =
            FAST.with(
                    Map.of(
                            Timer.LEASE, Duration.ofMillis(300),
                            Timer.RENEW_EVERY, Duration.ofMillis(50),
                            Timer.LEASE_MARGIN, Duration.ofMillis(100),
                            Timer.RELAX_AFTER, Duration.ofMillis(300)));

    /** For nodes at two sites: outlasts several retransmissions over a slow, lossy link. */
    public static final Timers WAN =
            FAST.with(
                    Map.of(
                            Timer.LEASE, Duration.ofSeconds(10),
                            Timer.RENEW_EVERY, Duration.ofMillis(500),
                            Timer.RELAX_AFTER, Duration.ofSeconds(5),
                            Timer.REPLICATION_TIMEOUT, Duration.ofSeconds(10),
                            Timer.START_LIMIT, Duration.ofMinutes(2),
                            Timer.STOP_LIMIT, Duration.ofSeconds(30),
                            Timer.HAND_OVER_LIMIT, Duration.ofSeconds(30)));

    /** The profiles by their names in a group file. */
    public static final Map<String, Timers> PROFILES =
            Map.of("fast", FAST, "rapid", RAPID, "wan", WAN, "classic", CLASSIC);

    /**
     * Returns the timers of a group that writes single values: the rest is that of the fast
     * profile, and a lease that is not written is the {@link #usualLease}.
     */
    public static Timers of(Map<Timer, Duration> written) {
        Timers timers = FAST.with(written);
        return written.containsKey(Timer.LEASE)
                ? timers
                : timers.with(Map.of(Timer.LEASE, timers.usualLease()));
    }

    /**
     * Returns the lease that is meant where none is written: that of the fast profile or, if the
     * other timers need more, the least that fits them. It is never longer than a lease may be, so
     * that a refusal names a timer that was written.
     */
    public Duration usualLease() {
        Duration renewals = renewEvery.multipliedBy(TimerArithmetic.RENEWALS_PER_LEASE);
        Duration needed =
                Collections.max(
                        List.of(
                                FAST.lease,
                                renewals.plus(leaseMargin),
                                leaseMargin.multipliedBy(2),
                                relaxAfter));
        return Collections.min(List.of(needed, Timer.LEASE.most()));
    }

    /**
     * Stretches a wait for the other node by the factor by which a replication timeout exceeds the
     * default. The wait grows by no more than that timeout does.
     */
    public static Duration overLink(Duration onLan, Duration replicationTimeout) {
        long usual = FAST.replicationTimeout.toMillis();
        long extra = replicationTimeout.toMillis() - usual;
        return onLan.plusMillis(Math.min(onLan.toMillis(), usual) * extra / usual);
    }

    /** Returns these timers with {@code changes}. */
    public Timers with(Map<Timer, Duration> changes) {
        Function<Timer, Duration> value = t -> changes.getOrDefault(t, t.in(this));
        return new Timers(
                value.apply(Timer.HEARTBEAT_INTERVAL),
                value.apply(Timer.HEARTBEAT_SILENCE),
                value.apply(Timer.PROOF_AFTER),
                value.apply(Timer.LEASE),
                value.apply(Timer.RENEW_EVERY),
                value.apply(Timer.LEASE_MARGIN),
                value.apply(Timer.MANAGER_TIMEOUT),
                value.apply(Timer.FREEZE_LIMIT),
                value.apply(Timer.RELAX_AFTER),
                value.apply(Timer.REPLICATION_TIMEOUT),
                value.apply(Timer.SERVICE_DELAY),
                value.apply(Timer.PROBE_INTERVAL),
                value.apply(Timer.PROBE_LIMIT),
                value.apply(Timer.START_LIMIT),
                value.apply(Timer.STOP_LIMIT),
                value.apply(Timer.HAND_OVER_LIMIT),
                value.apply(Timer.FAILED_RETRY),
                value.apply(Timer.FALLBACK_HEALTHY),
                value.apply(Timer.RELOGIN_LEAST),
                value.apply(Timer.RELOGIN_MOST));
    }

    /**
     * Returns the timers that hold for a group of so many instances. A node that starts dozens at
     * once is too busy for the shortest leases: above 16 the lease grows, to 2.5 s at most.
     */
    public Timers forInstances(int count) {
        Duration least = Duration.ofMillis(Math.min(2_500, 500 + 30L * count));
        if (count <= 16 || lease.compareTo(least) >= 0) {
            return this;
        }
        Duration fifth = least.dividedBy(5);
        Duration every = renewEvery.compareTo(fifth) > 0 ? renewEvery : fifth;
        return with(Map.of(Timer.LEASE, least, Timer.RENEW_EVERY, every));
    }

    /** Returns the timers of a pair without a witness, whose lease must outlast the arbitration. */
    public Timers withLeastLease(Duration least) {
        return inForce(1, Optional.of(least));
    }

    /**
     * Returns the timers of a group of so many instances.
     *
     * @param leastLease the arbiter's; empty with a witness
     */
    public Timers inForce(int instances, Optional<Duration> leastLease) {
        Timers timers = forInstances(instances);
        boolean chosen = lease.compareTo(SHORTEST_PAIR_LEASE) >= 0;
        return leastLease
                .filter(least -> !chosen || !least.equals(USUAL_PAIR_LEASE))
                .filter(least -> timers.lease.compareTo(least) < 0)
                .map(least -> timers.with(Map.of(Timer.LEASE, least)))
                .orElse(timers);
    }

    /** Returns every timer of a group under its key, as a group file has it. */
    public Map<String, String> byKey() {
        Map<String, String> all = new LinkedHashMap<>();
        for (Timer timer : Timer.values()) {
            if (timer.ofGroup()) {
                all.put(timer.key(), DurationText.format(timer.in(this)));
            }
        }

        return all;
    }

    /**
     * Returns for how long a renewal lets the holder serve: the lease less its margin, which is at
     * least what clocks that run apart and the time to kill need.
     */
    public Duration right() {
        Duration safe = Leases.right(lease);
        Duration wanted = lease.minus(leaseMargin);
        return wanted.compareTo(safe) < 0 ? wanted : safe;
    }

    /**
     * Returns how often the holder renews: more often than asked where three tries would not fit.
     */
    public Duration renewal() {
        Duration most = Duration.ofNanos(right().toNanos() / TimerArithmetic.RENEWALS_PER_LEASE);
        return renewEvery.compareTo(most) < 0 ? renewEvery : most;
    }
}
