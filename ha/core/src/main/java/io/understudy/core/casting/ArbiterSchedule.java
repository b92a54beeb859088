package io.understudy.core.casting;

import io.understudy.core.timing.Timers;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * Staggers the two nodes' requests to the arbiter, so that a node that serves asks first.
 *
 * @param arbiter the one whose times apply
 */
record ArbiterSchedule(Arbiter arbiter, CastingFacts facts) {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(180);

    /** An idle node asks this long before the lease ends, to have the answer by then. */
    private static final Duration LEAD = Duration.ofMillis(300);

    /** A node with nothing to start still needs a majority for operators, but not urgently. */
    private static final Duration NOTHING_TO_SERVE = Duration.ofSeconds(10);

    /** The kernel of a frozen node has dropped its addresses this long after the lease. */
    private static final Duration ADDRESS_GRACE = Duration.ofMillis(500);

    /** Long enough for the other node to ask after a lease, which outlasts its holder's right. */
    private static final Duration WITHOUT_GATEWAY = Duration.ofSeconds(2);

    /** A device drops an entry 3 s after asking for it in vain, so the vote cannot wait longer. */
    private static final Duration LATEST_TOKEN_VOTE = Duration.ofSeconds(2);

    /** Returns a part of the lease, from which the times of the token vote follow. */
    private Duration percent(int share) {
        return Collections.min(List.of(facts.lease(), Timers.USUAL_PAIR_LEASE))
                .multipliedBy(share)
                .dividedBy(100);
    }

    Duration tick() {
        return arbiter == Arbiter.GATEWAY
                ? Collections.min(List.of(percent(5), CastingMember.TICK))
                : CastingMember.TICK;
    }

    /** Each poll is a contact for both nodes, and the shortest lease needs more than heartbeats. */
    Duration pollInterval() {
        return arbiter == Arbiter.GATEWAY
                ? Collections.min(List.of(percent(16), POLL_INTERVAL))
                : POLL_INTERVAL;
    }

    /** Returns the silence after which the keeper asks. */
    private Duration keeperDelay() {
        return switch (arbiter) {
            case GATEWAY -> Collections.max(List.of(percent(25), Duration.ofMillis(100)));
            case SHARE, OPERATOR -> Duration.ofSeconds(1);
            case FENCE -> Duration.ofSeconds(5);
        };
    }

    /** Returns the silence after which the other node asks, if it serves: the keeper is done. */
    private Duration otherDelay() {
        return switch (arbiter) {
            case GATEWAY -> percent(45);
            case SHARE, OPERATOR -> keeperDelay().plusMillis(600);
            case FENCE -> keeperDelay().plus(facts.fenceTime());
        };
    }

    /** Returns the longest time between two observations that is no pause of this node. */
    Duration longestTick(boolean keeper) {
        return switch (arbiter) {
            case GATEWAY -> keeper ? keeperDelay() : otherDelay();
            case SHARE, OPERATOR -> AnswerStreak.GAP;
            case FENCE -> Duration.ofSeconds(3);
        };
    }

    /** Returns how long the other node gets to be heard after a pause of this one. */
    Duration afterPause(boolean keeper) {
        return arbiter == Arbiter.GATEWAY ? longestTick(keeper) : Duration.ofMillis(300);
    }

    boolean isDue(boolean keeper, Duration absence) {
        if (keeper) {
            return atLeast(absence, keeperDelay()) || isLeaseEnding();
        }
        if (facts.leases().serving() || (arbiter == Arbiter.FENCE && facts.couldServe())) {
            return atLeast(absence, otherDelay());
        }
        Duration left = facts.leases().peerLeaseLeft();
        if (arbiter == Arbiter.GATEWAY) {
            return atLeast(absence, LATEST_TOKEN_VOTE)
                    || (facts.couldServe()
                            && atLeast(absence, percent(60))
                            && atLeast(percent(30), left));
        }
        // Never power off a node whose instances this one cannot take over.
        return arbiter != Arbiter.FENCE
                && atLeast(LEAD, left)
                && atLeast(
                        absence,
                        facts.couldServe()
                                ? Timers.SHORTEST_PAIR_LEASE.minus(LEAD)
                                : NOTHING_TO_SERVE);
    }

    /** Renewals can fail while the other node is heard, one way only or by the direct link. */
    private boolean isLeaseEnding() {
        return arbiter == Arbiter.GATEWAY
                && facts.leases().ownLeft().filter(left -> atLeast(percent(20), left)).isPresent();
    }

    /** Returns how long a node that clients may not reach leaves the token vote to the other. */
    Duration turnOfOther() {
        return percent(100);
    }

    /**
     * Returns whether a node that has lost its gateway has left the other node its whole turn at
     * the share.
     *
     * @param unserved for how long this node has held no lease
     */
    boolean isDueWithoutGateway(Duration absence, Duration unserved) {
        return atLeast(unserved, WITHOUT_GATEWAY) && isPastLease(absence, WITHOUT_GATEWAY);
    }

    /** Returns whether the other node can still be serving only by the casting vote. */
    boolean isPastLease(Duration absence) {
        return isPastLease(absence, ADDRESS_GRACE);
    }

    private boolean isPastLease(Duration absence, Duration by) {
        return facts.leases().peerLeaseLeft().isZero()
                && atLeast(absence, arbiter.leastLease(facts.fenceTime()).plus(by));
    }

    private static boolean atLeast(Duration value, Duration bound) {
        return value.compareTo(bound) >= 0;
    }
}
