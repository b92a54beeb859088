package io.understudy.core.recovery;

import io.understudy.core.ledger.LedgerEntry;
import io.understudy.core.ledger.Reason;
import io.understudy.core.time.Moment;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps a planned move from stopping the instance for a standby that cannot take over in time.
 *
 * <ol>
 *   <li>The move waits, up to the start limit, until the standby lags by no more than the stop
 *       limit. The instance serves meanwhile, and the checks are short, so that failures are
 *       handled between them as usual.
 *   <li>After the stop the lease is kept until the standby has applied everything. If it has not
 *       within the stop limit, the move is withdrawn from the ledger and the instance resumes here.
 * </ol>
 */
final class CatchUp {

    /** Long enough for the observations that find a failed database. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /**
     * A move that waits.
     *
     * @param next when the standby is checked again
     * @param why what the last check found; empty before the first has ended
     */
    record Wait(Reason reason, Moment until, Moment next, Optional<Phrase> why) {}

    private CatchUp() {}

    /** Begins with the first check. No step may be open. */
    static void begin(Turn t, Reason reason) {
        Moment until = t.now.plus(t.timers().startLimit());
        t.s.move.waitForStandby(new Wait(reason, until, t.now, Optional.empty()));
        t.execute(Step.CATCH_UP);
    }

    /** Checks again when that is due, or ends the wait. Returns whether the move has gone on. */
    static boolean duties(Turn t) {
        if (t.s.move.catchUp().isEmpty() || !t.stepIdle() || !t.ledgerIdle()) {
            return false;
        }
        Wait wait = t.s.move.catchUp().get();
        Optional<Refusal> refusal = PlannedMove.refusal(t);
        if (refusal.equals(Optional.of(Refusal.PEER_NOT_IN_SYNC)) && wait.why().isPresent()) {
            // A standby that falls far enough behind is no longer waited for by commits.
            giveUp(t, wait.why().get());
        } else if (refusal.isPresent() || (t.s.degraded.isPresent() && t.s.request.isEmpty())) {
            t.s.move.endWait();
            t.conclude(refusal);
        } else if (t.s.degraded.isPresent()) {
            // Clients are not served here any more, so waiting would only prolong the outage.
            t.s.move.endWait();
            PlannedMove.proceed(t, wait.reason());
            return true;
        } else if (t.reached(wait.next())) {
            t.execute(Step.CATCH_UP);
        }
        return false;
    }

    /** A check has ended; the instance still serves. */
    static void checked(Turn t, StepOutcome outcome, Optional<Phrase> problem) {
        if (t.s.move.catchUp().isEmpty()) {
            return;
        }
        Wait wait = t.s.move.catchUp().get();
        if (outcome == StepOutcome.DONE) {
            t.s.move.endWait();
            // The time limit of a request does not include the wait.
            t.s.request = t.s.request.map(request -> request.askedAt(t.now));
            PlannedMove.caughtUp(t, wait.reason());
            return;
        }
        Phrase why = Problems.of(t, Step.CATCH_UP, outcome, problem);
        if (!t.now.isBefore(wait.until())) {
            giveUp(t, why);
            return;
        }
        if (wait.why().isEmpty() && PlannedMove.isNews(t)) {
            tell(t, EventCode.MOVE_WAITING, why);
        }
        t.s.move.waitForStandby(
                new Wait(wait.reason(), wait.until(), t.now.plus(PAUSE), Optional.of(why)));
    }

    private static void giveUp(Turn t, Phrase why) {
        t.s.move.endWait();
        if (PlannedMove.isNews(t)) {
            tell(t, EventCode.STANDBY_BEHIND, why);
        }
        t.s.move.failed(true);
        PlannedMove.postpone(t, Refusal.STANDBY_BEHIND);
    }

    /** This node is to stop: a check that runs changes nothing, so its result is not awaited. */
    static void abandon(Turn t) {
        t.s.move.endWait();
        t.s.running = t.s.running.filter(running -> running.step() != Step.CATCH_UP);
    }

    /** Returns whether the move under way may still turn back. */
    static boolean mayTurnBack(Turn t) {
        return t.s.move.reasonBefore().isPresent() && !t.s.move.stopping() && t.rules.turnsBack();
    }

    /** Everything has stopped here, and the standby cannot take over in time. */
    static void turnBack(Turn t, Phrase why) {
        tell(t, EventCode.STANDBY_BEHIND, why);
        t.s.move.turnBack();
    }

    /** The entry that withdraws the move. A restarted database does not wait for its standby. */
    static LedgerEntry withdrawal(Turn t) {
        return t.s.ledger
                .entry()
                .orElseThrow()
                .withAssigned(t.self(), t.s.move.reasonBefore().orElseThrow(), false)
                .withInSync(Set.of(t.self()));
    }

    private static void tell(Turn t, EventCode code, Phrase why) {
        t.tell(code, Map.of("node", t.self().value(), "to", t.peer().value(), "why", why));
    }
}
