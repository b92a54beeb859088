package io.understudy.core.recovery;

import io.understudy.core.peer.Contact;
import io.understudy.core.time.Moment;
import io.understudy.core.timing.Timers;
import java.time.Duration;
import java.util.Optional;

/**
 * When an operator's request has come about: a move is done when the instance serves where it was
 * wanted, a recovery when it serves, a resync when the copy follows. That something was begun, or
 * that the other node has the lease, is no answer.
 */
final class Fulfilment {

    /** A request that has not come to its end by then is answered so, whatever the timers. */
    private static final Duration LEAST = Duration.ofSeconds(90);

    /** A peer that is told to try again says within this time that it can, or it cannot. */
    private static final Duration ABLE_WITHIN = Duration.ofSeconds(5);

    private Fulfilment() {}

    /** Ends a request that takes longer than everything it may have to wait for. */
    static void checkLimit(Turn t) {
        if (t.s.request.isEmpty()) {
            return;
        }
        // A copy that is being made anew takes as long as its data.
        boolean copying =
                (asked(t, OperatorAction.RESYNC) && !t.stepIdle()) || PlannedMove.copying(t);
        boolean stopping =
                t.s.running.filter(running -> running.step() == Step.SERVICES_STOP).isPresent();
        if (!copying && !stopping && t.reached(t.s.request.get().asked().plus(limit(t.timers())))) {
            t.conclude(Optional.of(Refusal.TIMED_OUT));
        }
    }

    /** Services and databases are stopped on one node and started on the other, one by one. */
    private static Duration limit(Timers timers) {
        Duration steps = timers.stopLimit().plus(timers.startLimit()).multipliedBy(2);
        Duration whole = steps.plus(timers.handOverLimit()).plus(timers.lease());
        return whole.compareTo(LEAST) > 0 ? whole : LEAST;
    }

    private static boolean asked(Turn t, OperatorAction action) {
        return t.s.request.filter(r -> r.action() == action).isPresent();
    }

    private static void inVain(Turn t) {
        t.conclude(Optional.of(Refusal.DID_NOT_SUCCEED));
    }

    /** From now on the peer is to serve; it is done when it does. */
    private static void leaveToPeer(Turn t) {
        t.s.request =
                t.s.request.map(
                        r ->
                                new Situation.Request(
                                        r.id(), r.action(), r.acceptLoss(), r.asked(), false));
    }

    /** The instance serves here: what was to be moved away is where it was. */
    static void servesHere(Turn t) {
        if (t.s.askedToClaim() || asked(t, OperatorAction.RECOVER)) {
            t.conclude(Optional.empty());
        } else {
            inVain(t);
        }
    }

    /** Services did not start here; of a recovery that is the last word only if nobody else can. */
    static void failsHere(Turn t) {
        if (asked(t, OperatorAction.RECOVER)) {
            leaveToPeer(t);
        } else {
            inVain(t);
        }
    }

    /** Databases did not start here, and the turn goes to the peer. */
    static void givenUpHere(Turn t) {
        boolean another =
                t.s.facts.heardByMain()
                        && t.s.facts.peer().filter(Event.PeerReport::able).isPresent();
        if (asked(t, OperatorAction.RECOVER) && another) {
            leaveToPeer(t);
        } else {
            inVain(t);
        }
    }

    /** Without its lease this node serves nothing; a peer that was to take over still may. */
    static void leaseLost(Turn t) {
        if (t.s.askedToClaim()) {
            inVain(t);
        }
    }

    /** The instance failed here, trying again did not help, and the peer cannot take it. */
    static void notMended(Turn t) {
        if (asked(t, OperatorAction.RECOVER) && (!t.s.facts.heardByMain() || peerHadTime(t))) {
            inVain(t);
        }
    }

    private static boolean peerHadTime(Turn t) {
        return t.reached(t.s.request.orElseThrow().asked().plus(ABLE_WITHIN));
    }

    /**
     * The other node was faster. A request to serve here ends with that, unless it wanted just
     * this: left open, it would count later for an instance that an operator has stopped on purpose
     * since.
     */
    static void takenByPeer(Turn t) {
        if (!t.s.askedToClaim()) {
            return;
        }
        boolean wanted =
                switch (t.s.request.orElseThrow().action()) {
                    case RECOVER -> true;
                    case FAILOVER -> t.peer().equals(t.settings.backup());
                    case FALLBACK -> t.peer().equals(t.settings.home());
                    case SWITCHOVER, RESYNC -> false;
                };
        if (wanted) {
            leaveToPeer(t);
        } else {
            t.conclude(Optional.of(Refusal.HOLDER_LIVES));
        }
    }

    /**
     * An accepted loss covers what the peer wrote before the request. It ends once the peer has
     * renewed its lease since, or may have done so unseen. Maintenance mode withdraws it.
     */
    static void endOutdatedConsent(Turn t) {
        Optional<Moment> asked =
                t.s.request
                        .filter(request -> request.claims() && request.acceptLoss())
                        .map(Situation.Request::asked);
        if (asked.isEmpty()) {
            return;
        }
        LeaseState lease = t.s.lease;
        if (Holding.handsOff(t)) {
            t.conclude(Optional.of(Refusal.HELD));
        } else if (lease.current().isHeldBy(t.peer())
                && !lease.current().isFree()
                && lease.since().isAfter(asked.get().plus(t.timers().renewEvery()))) {
            t.conclude(Optional.of(Refusal.HOLDER_LIVES));
        } else if (!lease.votersAnswer()
                && t.reached(Moment.later(asked.get(), lease.readAt()).plus(t.timers().lease()))) {
            t.conclude(Optional.of(Refusal.NO_MAJORITY));
        }
    }

    /** Looks whether the peer serves what was left to it. */
    static void whileStandby(Turn t) {
        boolean left = t.s.request.isPresent() && !t.s.askedToClaim();
        if (!left || asked(t, OperatorAction.RESYNC) || t.s.facts.peer().isEmpty()) {
            return;
        }
        Event.PeerReport peer = t.s.facts.peer().get();
        boolean holds = t.s.lease.current().isHeldBy(t.peer());
        if (holds && peer.phase() == Phase.ACTIVE && !peer.failed()) {
            t.conclude(Optional.empty());
        } else if (peer.failed() && (peer.phase() == Phase.ACTIVE || givenBack(peer, holds))) {
            inVain(t);
        }
    }

    private static boolean givenBack(Event.PeerReport peer, boolean holds) {
        return peer.phase() == Phase.STANDBY && !holds;
    }

    /**
     * Looks whether everything is recovered that was to be: this node serves, its commits wait for
     * nobody who is gone, and the peer could take over.
     */
    static void whileActive(Turn t) {
        if (!asked(t, OperatorAction.RECOVER) || t.s.degraded.isPresent()) {
            return;
        }
        boolean settled =
                t.s.replication == Replication.ALONE
                        || t.s.replication == Replication.TOGETHER
                        || t.s.replication == Replication.DATABASES_ONLY;
        boolean able =
                t.s.facts.contact() != Contact.HEARD
                        || t.s.facts
                                .peer()
                                .filter(p -> p.phase() == Phase.STANDBY && !p.able())
                                .isEmpty();
        if (settled && able) {
            t.conclude(Optional.empty());
        } else if (settled && peerHadTime(t)) {
            inVain(t);
        }
    }

    /** A copy was made to follow, or could not be. */
    static void copied(Turn t, StepOutcome outcome) {
        if (asked(t, OperatorAction.RESYNC)) {
            t.conclude(
                    outcome == StepOutcome.DONE
                            ? Optional.empty()
                            : Optional.of(Refusal.DID_NOT_SUCCEED));
        }
    }
}
