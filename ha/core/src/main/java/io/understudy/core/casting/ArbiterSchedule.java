package io.understudy.core.casting;

import io.understudy.core.timing.Timers;
import java.time.Duration;

/** Staggers the two nodes' requests to the arbiter, so that a node that serves asks first. */
final class ArbiterSchedule {

    /** An idle node asks this long before the lease ends, to have the answer by then. */
    private static final Duration LEAD = Duration.ofMillis(300);

    /** A node with nothing to start still needs a majority for operators, but not urgently. */
    private static final Duration NOTHING_TO_SERVE = Duration.ofSeconds(10);

    /** The kernel of a frozen node has dropped its addresses this long after the lease. */
    private static final Duration ADDRESS_GRACE = Duration.ofMillis(500);

    /** Long enough for the other node to ask after a lease, which outlasts its holder's right. */
    private static final Duration WITHOUT_GATEWAY = Duration.ofSeconds(2);

    private ArbiterSchedule() {}

    /**
     * Returns whether a node that has lost its gateway has left the other node its whole turn.
     *
     * @param unserved for how long this node has held no lease
     */
    static boolean isDueWithoutGateway(
            Arbiter arbiter, Duration absence, Duration unserved, CastingFacts facts) {
        return facts.leases().peerLeaseLeft().isZero()
                && atLeast(unserved, WITHOUT_GATEWAY)
                && atLeast(absence, arbiter.leastLease(facts.fenceTime()).plus(WITHOUT_GATEWAY));
    }

    static boolean isDue(Arbiter arbiter, boolean keeper, Duration absence, CastingFacts facts) {
        if (keeper) {
            return atLeast(absence, arbiter.keeperDelay());
        }
        if (facts.leases().serving() || (arbiter == Arbiter.FENCE && facts.couldServe())) {
            return atLeast(absence, arbiter.otherDelay(facts.fenceTime()));
        }
        // Never power off a node whose instances this one cannot take over.
        return arbiter != Arbiter.FENCE
                && atLeast(LEAD, facts.leases().peerLeaseLeft())
                && atLeast(
                        absence,
                        facts.couldServe()
                                ? Timers.SHORTEST_PAIR_LEASE.minus(LEAD)
                                : NOTHING_TO_SERVE);
    }

    /** Returns whether the other node can still be serving only by the casting vote. */
    static boolean isPastLease(Arbiter arbiter, Duration absence, CastingFacts facts) {
        return facts.leases().peerLeaseLeft().isZero()
                && atLeast(absence, arbiter.leastLease(facts.fenceTime()).plus(ADDRESS_GRACE));
    }

    private static boolean atLeast(Duration value, Duration bound) {
        return value.compareTo(bound) >= 0;
    }
}
