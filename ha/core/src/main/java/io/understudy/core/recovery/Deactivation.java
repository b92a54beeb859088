package io.understudy.core.recovery;

import io.understudy.core.ledger.Ledger;
import io.understudy.core.ledger.LedgerEntry;
import io.understudy.core.ledger.Reason;
import io.understudy.core.node.NodeName;
import io.understudy.text.Phrase;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Stopping in order: record the intent, stop services, stop databases, give the lease back. */
final class Deactivation {

    /** Why a home node takes its instance back. */
    private static final Set<Reason> BACK =
            EnumSet.of(
                    Reason.ON_ADMIN_REQUEST,
                    Reason.AUTOMATIC_FALLBACK,
                    Reason.AUTO_RECOVERY_DATABASE_FAILURE,
                    Reason.AUTO_RECOVERY_CRITICAL_SERVICE_DOWN,
                    Reason.PEER_REBOOT);

    private Deactivation() {}

    /** Begins to move the instance, or to stop it on purpose where {@code to} is this node. */
    static void begin(Turn t, NodeName to, Reason reason, boolean park) {
        t.s.phase = Phase.DEACTIVATING;
        t.s.move.begin(move(t, to, reason, park), Stage.RECORD);
        t.s.move.endWait();
        Map<String, String> details =
                Map.of("node", t.self().value(), "to", to.value(), "reason", reason.name());
        if (park) {
            t.tell(EventCode.PARKED, details);
        } else if (to.equals(t.settings.home())) {
            t.tell(EventCode.FALLBACK_INVOKED, details);
        } else {
            t.tell(EventCode.FAILOVER_INVOKED, details);
        }
    }

    static MoveState.Move move(Turn t, NodeName to, Reason reason, boolean park) {
        boolean failed = reason != Reason.ON_ADMIN_REQUEST && t.s.degraded.isPresent();
        return new MoveState.Move(to, reason, park, failed);
    }

    /** The node is to stop: hand over if asked and possible, else park. */
    static void asked(Turn t, Event.Stop stop) {
        t.s.move.requestStop(stop.handOver());
        CatchUp.abandon(t);
        if (t.stepIdle() && t.ledgerIdle()) {
            handOverIfPossible(t);
        }
    }

    /** Begins the stop of an active instance. No step and no ledger call may be open. */
    static void stop(Turn t) {
        if (!handOverIfPossible(t)) {
            begin(t, t.self(), Reason.GRACEFUL_SHUTDOWN, true);
        }
    }

    private static boolean handOverIfPossible(Turn t) {
        if (!t.s.move.handsOverAtStop() || Holding.handsOff(t) || Active.refusal(t).isPresent()) {
            return false;
        }
        t.s.lease.askBy(t.now);
        if (t.settings.lastCopy()) {
            PlannedMove.stopServices(t, Reason.PEER_REBOOT);
        } else {
            begin(t, t.peer(), Reason.PEER_REBOOT, false);
        }
        return true;
    }

    /** The database did not start: give the turn away. */
    static void giveUp(Turn t, boolean nothingAcknowledged) {
        t.s.phase = Phase.DEACTIVATING;
        t.s.move.begin(
                new MoveState.Move(t.peer(), whyNotTaken(t, Reason.DATABASE_FAILURE), false, true),
                Stage.SETTLE);
        if (!nothingAcknowledged) {
            t.s.ledger.leaveInSync(Set.of(t.self()));
        }
        t.execute(Step.KILL);
        Fulfilment.givenUpHere(t);
    }

    /** What failed is taking over, taking back, or plainly starting. */
    static Reason whyNotTaken(Turn t, Reason starting) {
        if (t.self().equals(t.settings.backup())) {
            return Reason.TAKE_OVER_USERS_FAILED;
        }
        boolean back = t.s.ledger.entry().filter(e -> BACK.contains(e.reason())).isPresent();
        return back ? Reason.TAKE_BACK_USERS_FAILED : starting;
    }

    static void duties(Turn t) {
        LeaseKeeping.renew(t);
        if (t.s.running.filter(running -> running.step() == Step.SERVICES_STOP).isPresent()) {
            LedgerEntry entry = t.s.ledger.entry().orElseThrow();
            ReplicationKeeping.whileServicesStop(
                    t,
                    entry.withAssigned(t.self(), entry.reason(), entry.parked())
                            .withInSync(Set.of(t.self())));
        }
        if (!t.stepIdle() || !t.ledgerIdle() || !t.reached(t.s.ledger.due())) {
            return;
        }
        t.s.aloneWhileStopping = false;
        MoveState.Move move = t.s.move.current().orElseThrow();
        switch (t.s.move.stage()) {
            case RECORD -> t.writeLedger(intent(t, move));
            case SERVICES -> t.execute(Step.SERVICES_STOP);
            case DATABASE -> t.execute(Step.DATABASE_STOP);
            case SETTLE -> t.writeLedger(settled(t, move));
            case TURN_BACK -> t.writeLedger(CatchUp.withdrawal(t));
            case RESUME -> PlannedMove.resume(t);
            case QUIESCE, COPY -> {
                // A step runs throughout these stages.
            }
        }
    }

    private static LedgerEntry intent(Turn t, MoveState.Move move) {
        LedgerEntry entry =
                t.s.ledger
                        .entry()
                        .orElseThrow()
                        .withAssigned(move.to(), move.reason(), move.park());
        // Nothing here relies on being the only one any more.
        entry =
                Pinning.forAll(t) && !t.s.lease.beyond()
                        ? entry.withInSync(Pinning.both(t))
                        : entry;
        return move.markFailed() ? entry.withFailed(withSelf(t, entry.failed())) : entry;
    }

    private static LedgerEntry settled(Turn t, MoveState.Move move) {
        LedgerEntry entry = intent(t, move).withInSync(t.s.ledger.inSyncBefore());
        boolean peerHasAll = t.rules.holdsEverything(entry, t.peer());
        return peerHasAll ? entry : entry.withAssigned(t.self(), move.reason(), move.park());
    }

    private static Set<NodeName> withSelf(Turn t, Set<NodeName> nodes) {
        Set<NodeName> all = new HashSet<>(nodes);
        all.add(t.self());
        return all;
    }

    static void recorded(Turn t, LedgerEntry entry, Ledger.Written w) {
        if (w == Ledger.Written.REFUSED) {
            LeaseKeeping.lose(t, Phrase.of("host.later-tenure"));
            return;
        }
        if (t.s.aloneWhileStopping) {
            t.s.ledger.learn(Optional.of(entry));
            t.s.ledger.leaveInSync(entry.inSync());
            t.s.replication = Replication.RELAXING;
            t.tell(EventCode.UNPROTECTED, Map.of("node", t.peer().value()));
            return;
        }
        if (PlannedMove.copying(t)) {
            PlannedMove.recorded(t, entry);
            return;
        }
        t.s.ledger.learn(Optional.of(entry));
        if (t.s.move.stage() == Stage.RECORD && t.s.move.quiesced()) {
            if (t.settings.data().present() && !t.s.move.databasesDown()) {
                t.s.move.advanceTo(Stage.DATABASE);
            } else {
                release(t);
            }
        } else if (t.s.move.stage() == Stage.RECORD) {
            t.s.move.advanceTo(t.rules.stopsBeforeReleasing() ? Stage.SERVICES : Stage.SETTLE);
            if (!t.rules.stopsBeforeReleasing()) {
                release(t);
            }
        } else {
            release(t);
        }
    }

    static void stepEnded(Turn t, Step step, StepOutcome outcome, Optional<Phrase> problem) {
        if (step == Step.SERVICES_STOP) {
            // A unit has its own time limit, which that of a request does not include.
            t.s.request = t.s.request.map(request -> request.askedAt(t.now));
        }
        if (outcome == StepOutcome.SERVICE_KILLED) {
            t.tell(
                    EventCode.SERVICE_KILLED,
                    Map.of(
                            "node",
                            t.self().value(),
                            "why",
                            Problems.of(t, step, outcome, problem)));
            t.s.move.noteKilledService();
            continueAfter(t, step, StepOutcome.DONE, Optional.empty());
        } else {
            continueAfter(t, step, outcome, problem);
        }
    }

    private static void continueAfter(
            Turn t, Step step, StepOutcome outcome, Optional<Phrase> problem) {
        if (PlannedMove.copying(t)) {
            PlannedMove.stepEnded(t, step, outcome, problem);
            return;
        }
        switch (step) {
            case SERVICES_STOP -> {
                if (outcome != StepOutcome.DONE) {
                    t.execute(Step.KILL);
                } else if (t.settings.data().present()) {
                    t.s.move.advanceTo(Stage.DATABASE);
                } else {
                    release(t);
                }
            }
            case DATABASE_STOP -> databaseStopped(t, outcome, problem);
            case AWAIT_APPLIED -> {
                if (outcome != StepOutcome.DONE && CatchUp.mayTurnBack(t)) {
                    CatchUp.turnBack(t, Problems.of(t, step, outcome, problem));
                } else {
                    handOver(t, StepOutcome.DONE);
                }
            }
            case KILL -> {
                if (outcome != StepOutcome.DONE) {
                    t.executeAgain(Step.KILL);
                } else if (t.s.move.stage() != Stage.SETTLE) {
                    release(t);
                }
            }
            default -> {
                // A step of the time before: its end only makes room for the next.
            }
        }
    }

    private static void databaseStopped(Turn t, StepOutcome outcome, Optional<Phrase> problem) {
        if (outcome == StepOutcome.UNKNOWN) {
            t.execute(Step.KILL);
            return;
        }
        t.s.facts.databasesStopped();
        boolean incomplete =
                outcome == StepOutcome.FILES_NOT_COPIED
                        || (outcome != StepOutcome.DONE && !t.settings.data().synchronous());
        if (!CatchUp.mayTurnBack(t)) {
            handOver(t, outcome);
        } else if (t.s.move.serviceKilled()) {
            t.s.move.turnBack();
        } else if (incomplete) {
            CatchUp.turnBack(t, Problems.of(t, Step.DATABASE_STOP, outcome, problem));
        } else {
            t.execute(Step.AWAIT_APPLIED);
        }
    }

    /** Records what the stop of the databases has changed, if anything, and releases the lease. */
    private static void handOver(Turn t, StepOutcome outcome) {
        boolean copied = outcome == StepOutcome.DONE && !t.s.move.current().orElseThrow().park();
        if (copied && t.settings.data() == Settings.Data.ASYNCHRONOUS) {
            // An orderly stop waits for the attached standby: now it has everything after all.
            t.s.ledger.leaveInSync(Set.copyOf(List.of(t.self(), t.peer())));
            t.s.move.advanceTo(Stage.SETTLE);
        } else if (outcome == StepOutcome.FILES_NOT_COPIED && mustKeepFiles(t)) {
            t.tell(EventCode.UNPROTECTED, Map.of("node", t.peer().value()));
            t.s.ledger.leaveInSync(Set.of(t.self()));
            t.s.move.advanceTo(Stage.SETTLE);
        } else {
            release(t);
        }
    }

    /** A planned stop loses no file. After a failure here, the standby's recent files will do. */
    private static boolean mustKeepFiles(Turn t) {
        return t.s.degraded.isEmpty()
                && t.s.ledger.entry().orElseThrow().inSync().contains(t.peer());
    }

    /** Nothing serves here any more; give the lease back. */
    static void release(Turn t) {
        boolean moved = t.s.move.current().isPresent();
        LeaseKeeping.endTenure(t);
        LeaseKeeping.standBy(t);
        t.add(new Effect.Nudge());
        // What it has just written itself it need not read while the other node takes over.
        t.s.ledger.trustOwnEntry(moved, t.now.plus(t.timers().renewEvery()));
        if (!moved) {
            t.conclude(Optional.of(Refusal.NOT_IN_SYNC));
        }
    }
}
