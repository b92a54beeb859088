package io.understudy.core.recovery;

import io.understudy.core.database.DatabaseFacts;
import io.understudy.core.ledger.LedgerEntry;
import io.understudy.core.ledger.Reason;
import io.understudy.text.Phrase;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A planned move. It first waits for the standby's backlog ({@link CatchUp}). With cold databases
 * it then checks the standby, stops the services, restores a last copy on the standby, and only
 * then gives the instance away.
 *
 * <ol>
 *   <li>The ledger names this node until the copy is restored, so losing this node at any earlier
 *       point is an ordinary failover.
 *   <li>This node keeps its lease throughout, so a failed copy ends with the services running here.
 * </ol>
 */
final class PlannedMove {

    /** Whether a move that nobody asked for may be tried. */
    enum Retry {
        /** Nothing has failed. */
        FREE,
        /** The check failed. It costs clients nothing, so it is repeated. */
        AFTER_PAUSE,
        /**
         * The move turned back. Each attempt is an outage, so the next one is up to an operator.
         */
        NEVER
    }

    private PlannedMove() {}

    /** Moves the instance to the peer; an accepted loss skips the checks and the last copy. */
    static void begin(Turn t, Reason reason, boolean acceptLoss) {
        if (acceptLoss) {
            Deactivation.begin(t, t.peer(), reason, false);
        } else if (t.settings.catchUp() && t.s.degraded.isEmpty()) {
            CatchUp.begin(t, reason);
        } else {
            proceed(t, reason);
        }
    }

    /** Moves without a look at the standby's backlog. No step and no ledger call may be open. */
    static void proceed(Turn t, Reason reason) {
        if (t.settings.lastCopy()) {
            t.s.move.plan(reason);
            t.execute(Step.LAST_COPY_CHECK);
        } else {
            Deactivation.begin(t, t.peer(), reason, false);
        }
    }

    /** The standby has caught up: the move goes on, and may turn back after the stop. */
    static void caughtUp(Turn t, Reason reason) {
        t.s.move.allowTurningBack(t.s.ledger.entry().orElseThrow().reason());
        t.s.move.plan(reason);
        if (t.settings.lastCopy()) {
            t.execute(Step.LAST_COPY_CHECK);
        }
    }

    /** Says why a move that has been accepted cannot go on. */
    static Optional<Refusal> refusal(Turn t) {
        return Holding.handsOff(t) ? Optional.of(Refusal.HELD) : Active.refusal(t);
    }

    /** Returns whether a failed check is worth an event: automatic repetitions are not. */
    static boolean isNews(Turn t) {
        return t.s.request.isPresent() || t.s.move.retry() == Retry.FREE;
    }

    /** A check has failed while the instance served. */
    static void postpone(Turn t, Refusal why) {
        t.s.move.postpone(t.now.plus(t.timers().failedRetry()));
        t.conclude(Optional.of(why));
    }

    /** Returns whether a move that nobody asked for may begin now. */
    static boolean mayRetry(Turn t) {
        if (t.s.move.catchUp().isPresent()) {
            return false;
        }
        return switch (t.s.move.retry()) {
            case FREE -> true;
            case AFTER_PAUSE -> t.reached(t.s.move.retryDue());
            case NEVER -> false;
        };
    }

    /** The check has ended; the services still run. */
    static void checked(Turn t, StepOutcome outcome, Optional<Phrase> problem) {
        if (outcome == StepOutcome.DONE) {
            return;
        }
        t.s.move.cancelPlan();
        if (isNews(t)) {
            tellFailure(t, Problems.of(t, Step.LAST_COPY_CHECK, outcome, problem));
        }
        postpone(t, Refusal.LAST_COPY_FAILED);
    }

    /** Continues a move whose check has passed. Returns whether a move is still under way. */
    static boolean whileActive(Turn t) {
        if (t.s.move.planned().isEmpty()) {
            return false;
        }
        if (!t.stepIdle() || !t.ledgerIdle()) {
            return true;
        }
        Reason reason = t.s.move.planned().get();
        t.s.move.endPlan();
        Optional<Refusal> refusal = refusal(t);
        if (refusal.isPresent()) {
            t.s.move.cancelPlan();
            t.conclude(refusal);
            return false;
        }
        if (t.settings.lastCopy()) {
            stopServices(t, reason);
        } else {
            Deactivation.begin(t, t.peer(), reason, false);
        }
        return true;
    }

    /** Begins the outage. No step and no ledger call may be open. */
    static void stopServices(Turn t, Reason reason) {
        t.s.phase = Phase.DEACTIVATING;
        t.s.move.begin(Deactivation.move(t, t.peer(), reason, false), Stage.QUIESCE);
        t.tell(
                EventCode.LAST_COPY_STARTED,
                Map.of("node", t.self().value(), "to", t.peer().value()));
        t.execute(Step.SERVICES_STOP);
    }

    /** Returns whether the services are down and the instance is not being given away. */
    static boolean copying(Turn t) {
        return t.s.phase == Phase.DEACTIVATING
                && (t.s.move.stage() == Stage.QUIESCE
                        || t.s.move.stage() == Stage.COPY
                        || t.s.move.stage() == Stage.TURN_BACK
                        || t.s.move.stage() == Stage.RESUME);
    }

    static void stepEnded(Turn t, Step step, StepOutcome outcome, Optional<Phrase> problem) {
        boolean done = outcome == StepOutcome.DONE;
        if (step == Step.LAST_COPY) {
            // The time limit of a request does not include the copy.
            t.s.request = t.s.request.map(request -> request.askedAt(t.now));
            copied(
                    t,
                    done ? Optional.empty() : Optional.of(Problems.of(t, step, outcome, problem)));
        } else if (done && t.s.move.stage() == Stage.RESUME) {
            t.s.move.servicesStopped(step == Step.KILL);
        } else if (done && t.s.move.serviceKilled() && !t.s.move.stopping()) {
            t.s.move.failed(true);
            t.s.move.resumeAfterCopy();
        } else if (done) {
            t.s.move.servicesStopped(step == Step.KILL);
            t.s.move.advanceTo(Stage.COPY);
            t.execute(Step.LAST_COPY);
        } else if (step == Step.KILL) {
            t.executeAgain(Step.KILL);
        } else {
            t.execute(Step.KILL);
        }
    }

    private static void copied(Turn t, Optional<Phrase> problem) {
        Optional<Phrase> why =
                problem.or(() -> Active.refusal(t).map(refusal -> Problems.peerNotReady(t)));
        if (why.isPresent()) {
            tellFailure(t, why.get());
            t.s.move.resumeAfterCopy();
            return;
        }
        t.tell(EventCode.LAST_COPY_DONE, Map.of("node", t.self().value(), "to", t.peer().value()));
        Deactivation.begin(t, t.peer(), t.s.move.current().orElseThrow().reason(), false);
        t.s.move.skipServiceStop();
    }

    private static void tellFailure(Turn t, Phrase why) {
        t.s.move.failed(false);
        t.tell(
                EventCode.LAST_COPY_FAILED,
                Map.of("node", t.self().value(), "to", t.peer().value(), "why", why));
    }

    /** After a failed move: serves here again, or parks the instance if this node is stopping. */
    static void resume(Turn t) {
        if (t.s.move.stopping()) {
            t.conclude(Optional.of(Refusal.STOPPING));
            Deactivation.begin(t, t.self(), Reason.GRACEFUL_SHUTDOWN, true);
            t.s.move.skipServiceStop();
            return;
        }
        // Services that write while they start must not wait for a standby that is gone.
        boolean standbyGone =
                t.settings.data() == Settings.Data.CONTINUE
                        && !(t.s.facts.heardByMain()
                                && t.s.facts.databases().stream()
                                        .allMatch(DatabaseFacts::standbyAttached));
        boolean restart = t.settings.data().present() && (t.s.move.databasesDown() || standbyGone);
        if (restart && !ReplicationKeeping.recordedAlone(t)) {
            return;
        }
        // If the database does not start again, the standby may lack what this tenure wrote.
        if (restart) {
            t.s.ledger.leaveInSync(Set.of(t.self()));
        }
        t.s.phase = Phase.ACTIVATING;
        t.s.move.beginResuming(restart ? Stage.RECORD : Stage.DATABASE);
    }

    /** The entry that withdraws the move, or that {@link #resume} asked for, was stored. */
    static void recorded(Turn t, LedgerEntry entry) {
        if (t.s.ledger.entry().filter(before -> before.inSync().contains(t.peer())).isPresent()) {
            t.tell(EventCode.UNPROTECTED, Map.of("node", t.peer().value()));
        }
        t.s.ledger.learn(Optional.of(entry));
        if (t.s.move.stage() == Stage.TURN_BACK) {
            t.s.move.advanceTo(Stage.RESUME);
        }
    }

    /** The services were started again after a failed move. */
    static void resumed(Turn t) {
        t.s.move.endResuming();
        t.s.facts.servicesRestarted();
        t.tell(EventCode.MOVE_CANCELLED, Map.of("node", t.self().value()));
        t.conclude(Optional.of(whyResumed(t.s.move)));
    }

    private static Refusal whyResumed(MoveState move) {
        if (move.serviceKilled()) {
            return Refusal.SERVICE_KILLED;
        }
        return move.standbyBehind() ? Refusal.STANDBY_BEHIND : Refusal.LAST_COPY_FAILED;
    }

    /** This node must stop without a hand-over: it does not wait for the copy. */
    static void abandon(Turn t) {
        if (copying(t) && t.s.move.stage() == Stage.COPY) {
            // The next step cancels the copy.
            t.s.running = Optional.empty();
            t.conclude(Optional.of(Refusal.STOPPING));
            Deactivation.begin(t, t.self(), Reason.GRACEFUL_SHUTDOWN, true);
        } else if (copying(t) && t.s.move.stage() != Stage.TURN_BACK) {
            t.s.move.advanceTo(Stage.RESUME);
        }
    }
}
