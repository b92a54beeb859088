package io.understudy.core.recovery;

import io.understudy.core.database.DatabaseFacts;
import io.understudy.core.lease.Lease;
import io.understudy.core.ledger.LedgerEntry;
import io.understudy.core.ledger.Reason;
import io.understudy.core.peer.Contact;
import io.understudy.core.service.ServiceFacts;
import io.understudy.core.time.Moment;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a node knows at a moment, laid open for people: with durations instead of moments, and with
 * what keeps it from taking the instance, giving it away, or going on. Durations that count down
 * are never negative.
 *
 * @param settings by what it decides
 * @param phase where the node is with the instance
 * @param contact the contact with the peer
 * @param votersAnswer whether two voters answered last time
 * @param lease as last read
 * @param everRead whether it was ever read
 * @param leaseAge how long ago it was renewed, or how long it has been seen unchanged
 * @param held whether this node holds a right to serve
 * @param beyond whether it serves beyond its lease, as by the record only it may
 * @param leaseLeft how long it may serve, while it holds the lease
 * @param tenureAge how long ago the present tenure was claimed, while it holds the lease
 * @param epoch of the present or last tenure
 * @param ledger the newest entry known
 * @param ledgerKnown whether it was read since the lease last changed hands
 * @param takeOver what keeps this node from taking the instance now
 * @param left of those that pass by themselves, how long that takes if nothing else happens
 * @param giveAway what keeps an active node from moving the instance to its peer now; empty where
 *     nothing does, and where it is not active
 * @param homeReadyFor how long the home node has been ready to take the instance back
 * @param lastCopyFailed whether a failed last copy holds back the automatic failback
 * @param standbyBehind whether the standby's backlog does
 * @param failsAtHome whether a service that fails on the home node does
 * @param replication how the copies stand, meaningful while active
 * @param degraded what failed while active
 * @param retryIn when what failed is tried again by itself
 * @param services as observed here
 * @param databases as observed here
 * @param running the step that runs
 */
public record Evidence(
        Settings settings,
        Phase phase,
        Contact contact,
        boolean votersAnswer,
        Lease lease,
        boolean everRead,
        Duration leaseAge,
        boolean held,
        boolean beyond,
        Optional<Duration> leaseLeft,
        Optional<Duration> tenureAge,
        long epoch,
        Optional<LedgerEntry> ledger,
        boolean ledgerKnown,
        Set<Obstacle> takeOver,
        Map<Obstacle, Duration> left,
        Optional<Refusal> giveAway,
        Optional<Duration> homeReadyFor,
        boolean lastCopyFailed,
        boolean standbyBehind,
        boolean failsAtHome,
        Replication replication,
        Optional<Reason> degraded,
        Optional<Duration> retryIn,
        List<ServiceFacts> services,
        List<DatabaseFacts> databases,
        Optional<Step> running) {

    /** Lays open what {@code s} holds at {@code now} under {@code settings}. */
    public static Evidence of(Settings settings, Situation s, Moment now) {
        Turn t = new Turn(settings, Rules.STANDARD, s.copy(), now);
        boolean active = s.phase == Phase.ACTIVE;
        return new Evidence(
                settings,
                s.phase,
                s.facts.contact(),
                s.lease.votersAnswer(),
                s.lease.current(),
                s.lease.everRead(),
                now.since(s.lease.since()),
                s.lease.held(),
                s.beyondLease(),
                s.lease.held() ? Optional.of(until(s.lease.validUntil(), now)) : Optional.empty(),
                s.lease.held() ? Optional.of(now.since(s.lease.claimedAt())) : Optional.empty(),
                s.lease.epoch().value(),
                s.ledger.entry(),
                s.ledger.known(),
                s.phase.holdsLease() ? Set.of() : Set.copyOf(Claiming.obstacles(t)),
                left(t),
                active ? Active.refusal(t) : Optional.empty(),
                s.homeReadySince.map(now::since),
                s.move.retry() != PlannedMove.Retry.FREE && !s.move.standbyBehind(),
                s.move.retry() != PlannedMove.Retry.FREE && s.move.standbyBehind(),
                active && ServiceFailover.holdsBackFailback(t),
                s.replication,
                s.degraded,
                retry(settings, s, now),
                s.facts.services(),
                s.facts.databases(),
                s.running.map(Situation.Running::step));
    }

    private static Map<Obstacle, Duration> left(Turn t) {
        Map<Obstacle, Duration> left = new EnumMap<>(Obstacle.class);
        left.put(
                Obstacle.HOLDER_LIVES,
                until(t.s.lease.readAt().plus(t.s.lease.current().left()), t.now));
        left.put(Obstacle.PEERS_TURN, until(Claiming.peersTurnEnds(t), t.now));
        t.s.hold.ifPresent(h -> left.put(Obstacle.HELD, until(h.until(), t.now)));
        retry(t.settings, t.s, t.now).ifPresent(d -> left.put(Obstacle.FAILED_HERE, d));
        return left;
    }

    private static Optional<Duration> retry(Settings settings, Situation s, Moment now) {
        if (s.phase == Phase.ACTIVE && s.degraded.isPresent()) {
            return Optional.of(until(s.mendDue, now));
        }
        return s.failedHere.map(at -> until(at.plus(settings.timers().failedRetry()), now));
    }

    private static Duration until(Moment end, Moment now) {
        Duration left = end.since(now);
        return left.isNegative() ? Duration.ZERO : left;
    }
}
