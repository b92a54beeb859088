package io.understudy.core.recovery;

import io.understudy.core.ledger.LedgerEntry;
import java.util.Optional;
import java.util.Set;

/**
 * Freezes a healthy instance whose lease has run out, and resumes or kills it later
 * (docs/internals/decisions/0053). It resumes only in the tenure that directly follows its own.
 */
final class Freezing {

    private Freezing() {}

    /** Returns whether the instance, whose lease has just run out, is worth keeping. */
    static boolean applies(Turn t) {
        Situation s = t.s;
        return t.settings.freezes()
                && s.phase == Phase.ACTIVE
                && t.stepIdle()
                && s.degraded.isEmpty()
                && !s.startNeeded
                && s.request.isEmpty()
                && !s.move.stopping()
                && s.move.planned().isEmpty()
                && s.move.catchUp().isEmpty();
    }

    static void begin(Turn t) {
        t.s.freeze.begin(t.s.lease.epoch(), t.now, t.rules.freezeLimit(t.timers()));
        t.execute(Step.FREEZE);
        if (!t.rules.freezesBeforeReleasing()) {
            t.add(new Effect.ReleaseLease());
        }
    }

    /** The lease is released only once nothing runs any more. */
    static void freezeEnded(Turn t, StepOutcome outcome) {
        t.add(new Effect.Guard(t.s.lease.epoch(), Optional.empty()));
        if (outcome == StepOutcome.DONE) {
            t.tell(EventCode.INSTANCE_FROZEN);
            LeaseKeeping.standBy(t);
        } else {
            t.execute(Step.KILL);
        }
    }

    /** The guard has frozen a tenure that this node still counts on. */
    static void reported(Turn t, Event.GuardFroze event) {
        if (t.s.lease.held() && event.epoch().equals(t.s.lease.epoch())) {
            LeaseKeeping.expire(t);
        }
    }

    static void historyLost(Turn t) {
        if (t.rules.needsWholeHistory()) {
            t.s.freeze.forbidResuming();
        }
    }

    /** While standing by: kills what can no longer resume. */
    static void duties(Turn t) {
        if (!t.s.frozen() || !t.stepIdle() || !t.rules.killsBeforeFollowing()) {
            return;
        }
        boolean superseded = t.s.ledger.known() && !isNewest(t, t.s.ledger.entry());
        if (superseded || t.s.move.stopping() || !mayResume(t)) {
            t.execute(Step.KILL);
        }
    }

    /** A read that begins during the outage would hold up the claim until it has timed out. */
    static boolean defersLedgerRead(Turn t) {
        return t.s.freeze
                .tenure()
                .filter(
                        tenure ->
                                !t.s.lease.votersAnswer()
                                        || !t.s.lease.readAt().isAfter(tenure.since()))
                .isPresent();
    }

    /** The ledger has granted a claim, with the newest entry of a majority. */
    static void claimGranted(Turn t, Optional<LedgerEntry> newest) {
        if (t.s.frozen() && (t.s.ledger.claimAcceptsLoss() || !isNewest(t, newest))) {
            t.s.freeze.forbidResuming();
        }
    }

    private static boolean isNewest(Turn t, Optional<LedgerEntry> entry) {
        return t.rules.isFrozenTenure(entry, t.self(), t.s.freeze.tenure().orElseThrow().epoch());
    }

    private static boolean mayResume(Turn t) {
        return t.s.freeze
                .tenure()
                .filter(tenure -> tenure.resumable() && !t.reached(tenure.until()))
                .isPresent();
    }

    /** Begins the first step of a tenure that finds frozen processes. */
    static void thawOrKill(Turn t) {
        t.execute(mayResume(t) ? Step.THAW : Step.KILL);
    }

    /** That step has ended. After a failed thaw, or a failed kill, the next step is a kill. */
    static void thawOrKillEnded(Turn t, Step step, StepOutcome outcome) {
        if (step == Step.THAW && outcome == StepOutcome.DONE) {
            t.s.freeze.end();
            // The databases take writes again, whatever becomes of the following steps.
            t.s.ledger.leaveInSync(Set.of(t.self()));
            t.tell(EventCode.INSTANCE_RESUMED);
        } else if (step == Step.THAW) {
            t.execute(Step.KILL);
        } else if (outcome != StepOutcome.DONE) {
            t.executeAgain(Step.KILL);
        }
    }
}
