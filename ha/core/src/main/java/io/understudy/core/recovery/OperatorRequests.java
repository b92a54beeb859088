package io.understudy.core.recovery;

import io.understudy.core.lease.Epoch;
import io.understudy.core.ledger.Reason;
import io.understudy.core.peer.Contact;
import java.util.Optional;

/** What operators ask: refused whole with the reason, or begun. */
final class OperatorRequests {

    private OperatorRequests() {}

    static void refuse(Turn t, Event.Operator asked, Refusal why) {
        t.add(new Effect.Conclude(asked.id(), Optional.of(why)));
    }

    /** The request before ends with it: only a copy that is being made anew gives way. */
    private static void accept(Turn t, Event.Operator asked, boolean claims) {
        t.conclude(Optional.of(Refusal.DID_NOT_SUCCEED));
        t.s.request =
                Optional.of(
                        new Situation.Request(
                                asked.id(), asked.action(), asked.acceptLoss(), t.now, claims));
    }

    static void whileActive(Turn t, Event.Operator asked) {
        if (Holding.handsOff(t)) {
            refuse(t, asked, Refusal.HELD);
            return;
        }
        if (t.s.request.isPresent()
                || t.s.move.planned().isPresent()
                || t.s.move.catchUp().isPresent()) {
            refuse(t, asked, Refusal.BUSY);
            return;
        }
        boolean home = t.self().equals(t.settings.home());
        if (t.settings.alone() && asked.action() != OperatorAction.RECOVER) {
            refuse(t, asked, Refusal.STAND_ALONE);
            return;
        }
        switch (asked.action()) {
            case RECOVER -> recover(t, asked);
            case RESYNC -> refuse(t, asked, noCopyToMake(t));
            case FAILOVER -> moveIf(t, asked, home);
            case FALLBACK -> moveIf(t, asked, !home);
            case SWITCHOVER -> moveIf(t, asked, true);
        }
    }

    private static void recover(Turn t, Event.Operator asked) {
        if (t.s.degraded.isPresent()) {
            t.s.mendDue = t.now;
            t.s.failedHere = Optional.empty();
            accept(t, asked, false);
        } else if (ReplicationKeeping.goAlone(t)) {
            accept(t, asked, false);
        } else if (t.s.facts
                .peer()
                .filter(p -> p.phase() == Phase.STANDBY && !p.able())
                .isPresent()) {
            // Nothing here; the peer, which failed, is asked as well and tries again.
            accept(t, asked, false);
        } else {
            refuse(t, asked, Refusal.NOTHING_TO_RECOVER);
        }
    }

    private static void moveIf(Turn t, Event.Operator asked, boolean sensible) {
        Optional<Refusal> why = !sensible ? Optional.of(Refusal.ALREADY_THERE) : Active.refusal(t);
        boolean checked = !asked.acceptLoss() && !asked.beforeStop() && t.s.degraded.isEmpty();
        if (why.isEmpty() && checked && ServiceFailover.hasFailedAtPeer(t)) {
            why = Optional.of(Refusal.PEER_NOT_ABLE);
        }
        if (why.isEmpty() && (!t.stepIdle() || !t.ledgerIdle())) {
            why = Optional.of(Refusal.BUSY);
        }
        if (why.isPresent()) {
            refuse(t, asked, why.get());
        } else {
            accept(t, asked, false);
            Reason reason = asked.beforeStop() ? Reason.PEER_REBOOT : Reason.ON_ADMIN_REQUEST;
            PlannedMove.begin(t, reason, asked.acceptLoss());
        }
    }

    static void whileStandby(Turn t, Event.Operator asked) {
        boolean peerServes =
                t.s.lease.current().isHeldBy(t.peer())
                        && t.s.facts.heardByMain()
                        && !t.s.lease.current().isFree();
        boolean copying = t.s.request.filter(r -> r.action() == OperatorAction.RESYNC).isPresent();
        if (Holding.handsOff(t)) {
            refuse(t, asked, Refusal.HELD);
        } else if (t.settings.alone() && asked.action() == OperatorAction.RESYNC) {
            refuse(t, asked, Refusal.STAND_ALONE);
        } else if (t.s.request.isPresent()
                && (!copying || asked.action() == OperatorAction.RESYNC)) {
            refuse(t, asked, Refusal.BUSY);
        } else if (asked.action() == OperatorAction.RESYNC) {
            resync(t, asked);
        } else if (peerServes) {
            refuse(t, asked, Refusal.HOLDER_LIVES);
        } else if (!t.s.lease.votersAnswer()) {
            refuse(t, asked, Refusal.NO_MAJORITY);
        } else {
            claim(t, asked);
        }
    }

    private static void claim(Turn t, Event.Operator asked) {
        Optional<Refusal> why = asked.acceptLoss() ? Optional.empty() : loss(t, asked.action());
        if (why.isEmpty()) {
            t.s.failedHere = Optional.empty();
            accept(t, asked, true);
        } else if (why.get() == Refusal.NOT_IN_SYNC && t.s.request.isEmpty()) {
            // The peer may have recorded this node as in sync since the last read.
            t.s.ledger.invalidate();
            accept(t, asked, true);
        } else {
            refuse(t, asked, why.get());
        }
    }

    /**
     * Refuses an open request to take the instance once the ledger shows that data would be lost.
     */
    static void checkAgainstLedger(Turn t) {
        if (t.s.ledger.known()) {
            t.s.request
                    .filter(request -> request.claims() && !request.acceptLoss())
                    .flatMap(request -> loss(t, request.action()))
                    .ifPresent(why -> t.conclude(Optional.of(why)));
        }
    }

    /** Returns why taking the instance needs an accepted loss, by the entry that was read last. */
    private static Optional<Refusal> loss(Turn t, OperatorAction action) {
        if (pinned(t)) {
            return Optional.of(Refusal.PINNED);
        }
        if (lacksData(t)) {
            return Optional.of(Refusal.NOT_IN_SYNC);
        }
        return needsLastCopy(t, action) ? Optional.of(Refusal.NO_LAST_COPY) : Optional.empty();
    }

    private static void resync(Turn t, Event.Operator asked) {
        boolean served = t.s.lease.current().isHeldBy(t.peer());
        if (!t.settings.data().present() || t.s.facts.contact() != Contact.HEARD || !served) {
            refuse(t, asked, noCopyToMake(t));
        } else {
            t.s.followed = Epoch.NONE;
            t.s.followDue = t.now;
            t.s.followOutdated = t.s.runningStep().equals(Optional.of(Step.DATABASE_STANDBY));
            accept(t, asked, false);
        }
    }

    private static Refusal noCopyToMake(Turn t) {
        return !t.settings.data().present()
                ? Refusal.NO_COPY
                : t.s.facts.contact() != Contact.HEARD
                        ? Refusal.PEER_NOT_HEARD
                        : t.s.lease.held() ? Refusal.ALREADY_THERE : Refusal.NOBODY_SERVES;
    }

    private static boolean lacksData(Turn t) {
        return t.settings.data().present()
                && t.s.ledger
                        .entry()
                        .filter(e -> !t.rules.holdsEverything(e, t.self()))
                        .isPresent();
    }

    /** A switchover or failback promises no loss, and the peer has the newest cold data. */
    private static boolean needsLastCopy(Turn t, OperatorAction action) {
        return t.settings.lastCopy()
                && (action == OperatorAction.SWITCHOVER || action == OperatorAction.FALLBACK)
                && t.s.ledger.entry().filter(e -> e.assigned().equals(t.peer())).isPresent();
    }

    private static boolean pinned(Turn t) {
        return t.s.ledger.entry().filter(e -> Pinning.byAnother(t, e)).isPresent();
    }
}
