package io.understudy.core.recovery;

import io.understudy.core.peer.Contact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * What each phase does with each kind of event: one row for every pair, "ignored" written out. The
 * duties of the phase (what is due by time or became possible) follow every row.
 */
final class TransitionTable {

    /**
     * One row.
     *
     * @param does what happens, in words, for the docs
     */
    record Row(Phase phase, EventKind kind, String does, Reaction reaction) {}

    /** What a row does to the decision in the making. */
    @FunctionalInterface
    interface Reaction extends BiConsumer<Turn, Event> {}

    private static final Map<Phase, Map<EventKind, Row>> ROWS = new EnumMap<>(Phase.class);

    private static final EnumSet<Phase> ALL = EnumSet.allOf(Phase.class);
    private static final EnumSet<Phase> HOLDING =
            EnumSet.of(Phase.ACTIVATING, Phase.ACTIVE, Phase.DEACTIVATING);

    private TransitionTable() {}

    static {
        rows(ALL, EventKind.START, "ignored: duties follow", TransitionTable::nothing);
        rows(
                ALL,
                EventKind.WAKE,
                "duties follow; a nudge makes the next read due now",
                TransitionTable::wake);
        rows(ALL, EventKind.PEER_CONTACT, "noted", TransitionTable::contact);
        rows(ALL, EventKind.PEER_REPORT, "noted", (t, e) -> t.s.facts.take((Event.PeerReport) e));
        rows(
                ALL,
                EventKind.PEER_AWAY,
                "noted: a peer that is away is not waited for after a start",
                (t, e) -> t.s.facts.take((Event.PeerAway) e));
        rows(ALL, EventKind.SERVICES, "noted", (t, e) -> t.s.facts.take((Event.Services) e));
        rows(
                ALL,
                EventKind.DATABASES,
                "noted",
                (t, e) -> t.s.facts.take((Event.Databases) e, t.stepIdle()));
        rows(
                ALL,
                EventKind.VOTERS,
                "noted, and since when a voting member is missing",
                (t, e) -> t.s.facts.take((Event.Voters) e, t.now));
        lease();
        freezing();
        ledger();
        steps();
        operators();
    }

    private static void lease() {
        EnumSet<Phase> watching = EnumSet.of(Phase.STANDBY, Phase.KILLING, Phase.STOPPED);
        rows(
                watching,
                EventKind.LEASE_READ,
                "noted; read again when it would expire",
                (t, e) -> LeaseKeeping.read(t, ((Event.LeaseRead) e).lease()));
        rows(
                EnumSet.complementOf(watching),
                EventKind.LEASE_READ,
                "ignored: no claim begins while a read is open",
                TransitionTable::nothing);
        rows(
                watching,
                EventKind.LEASE_ANSWERED,
                "ignored: that tenure is over",
                (t, e) -> t.s.lease.dropCall());
        rows(
                EnumSet.of(Phase.CLAIMING),
                EventKind.LEASE_ANSWERED,
                "given: ask the ledger; else give the claim up",
                (t, e) -> Claiming.answered(t, ((Event.LeaseAnswered) e).outcome()));
        rows(
                HOLDING,
                EventKind.LEASE_ANSWERED,
                "given: the lease is timed from before the request; refused: kill; else ask again",
                (t, e) -> LeaseKeeping.renewed(t, ((Event.LeaseAnswered) e).outcome()));
    }

    private static void freezing() {
        rows(
                ALL,
                EventKind.GUARD_RENEWED,
                "a lease that is held lasts until then; taken before its end is checked",
                TransitionTable::nothing);
        rows(
                ALL,
                EventKind.GUARD_FROZE,
                "a lease that is held in that epoch has run out",
                (t, e) -> Freezing.reported(t, (Event.GuardFroze) e));
        rows(
                ALL,
                EventKind.HOST_RESUMED,
                "the suspend counts against the lease and an open request; ask the voters again",
                (t, e) -> LeaseKeeping.resumed(t));
        rows(
                ALL,
                EventKind.HISTORY_LOST,
                "frozen processes must be killed",
                (t, e) -> Freezing.historyLost(t));
        rows(
                ALL,
                EventKind.CASTING_VOTE,
                "noted: a peer that is lost gets no head start",
                (t, e) -> t.s.freeze.take((Event.CastingVote) e));
    }

    private static void ledger() {
        rows(
                EnumSet.of(Phase.STANDBY),
                EventKind.LEDGER_READ,
                "noted",
                (t, e) -> {
                    t.s.ledger.endCall();
                    t.s.ledger.read(((Event.LedgerRead) e).newest());
                });
        rows(
                EnumSet.complementOf(EnumSet.of(Phase.STANDBY)),
                EventKind.LEDGER_READ,
                "ignored: a claimant or holder has newer information",
                TransitionTable::ledgerAnswered);
        rows(
                EnumSet.of(Phase.CLAIMING),
                EventKind.LEDGER_CLAIMED,
                "granted and fit: record the tenure; else give the lease back",
                (t, e) -> {
                    Optional<LedgerState.Call> call = t.s.ledger.call();
                    t.s.ledger.endCall();
                    boolean mine =
                            call.flatMap(LedgerState.Call::claim)
                                    .filter(t.s.lease.epoch()::equals)
                                    .isPresent();
                    if (mine && t.s.lease.held()) {
                        Claiming.claimed(t, ((Event.LedgerClaimed) e).claim());
                    }
                });
        rows(
                EnumSet.complementOf(EnumSet.of(Phase.CLAIMING)),
                EventKind.LEDGER_CLAIMED,
                "ignored: that claim was given up",
                TransitionTable::ledgerAnswered);
        rows(
                EnumSet.of(Phase.CLAIMING),
                EventKind.LEDGER_WRITTEN,
                "stored: the tenure begins",
                (t, e) ->
                        own(
                                t,
                                (Event.LedgerWritten) e,
                                () ->
                                        Claiming.recorded(
                                                t,
                                                ((Event.LedgerWritten) e).entry(),
                                                ((Event.LedgerWritten) e).written())));
        rows(
                EnumSet.of(Phase.ACTIVE),
                EventKind.LEDGER_WRITTEN,
                "stored: replication goes on to the next setting",
                (t, e) ->
                        own(
                                t,
                                (Event.LedgerWritten) e,
                                () ->
                                        Active.recorded(
                                                t,
                                                ((Event.LedgerWritten) e).entry(),
                                                ((Event.LedgerWritten) e).written())));
        rows(
                EnumSet.of(Phase.DEACTIVATING),
                EventKind.LEDGER_WRITTEN,
                "stored: go on with stopping",
                (t, e) ->
                        own(
                                t,
                                (Event.LedgerWritten) e,
                                () ->
                                        Deactivation.recorded(
                                                t,
                                                ((Event.LedgerWritten) e).entry(),
                                                ((Event.LedgerWritten) e).written())));
        rows(
                EnumSet.of(Phase.STANDBY, Phase.ACTIVATING, Phase.KILLING, Phase.STOPPED),
                EventKind.LEDGER_WRITTEN,
                "ignored: that tenure is over, or the entry was written before",
                TransitionTable::ledgerAnswered);
        rows(
                ALL,
                EventKind.LEDGER_UNKNOWN,
                "asked again soon, where still wanted",
                (t, e) -> {
                    t.s.ledger.endCall();
                    t.s.ledger.askAt(t.now.plus(Duration.ofMillis(100)));
                });
    }

    private static void steps() {
        rows(
                EnumSet.of(Phase.STANDBY),
                EventKind.STEP_ENDED,
                "the replica follows the primary, or is retried",
                (t, e) ->
                        ended(
                                t,
                                (Event.StepEnded) e,
                                (was, end) ->
                                        Standby.stepEnded(
                                                t,
                                                was.step(),
                                                end.outcome(),
                                                was.epoch(),
                                                end.problem())));
        rows(
                EnumSet.of(Phase.ACTIVATING),
                EventKind.STEP_ENDED,
                "next step; a database that does not start hands the instance over",
                (t, e) ->
                        ended(
                                t,
                                (Event.StepEnded) e,
                                (was, end) ->
                                        Activation.stepEnded(
                                                t, was.step(), end.outcome(), end.problem())));
        rows(
                EnumSet.of(Phase.ACTIVE),
                EventKind.STEP_ENDED,
                "replication or recovery continues",
                (t, e) ->
                        ended(
                                t,
                                (Event.StepEnded) e,
                                (was, end) ->
                                        Active.stepEnded(
                                                t, was.step(), end.outcome(), end.problem())));
        rows(
                EnumSet.of(Phase.DEACTIVATING),
                EventKind.STEP_ENDED,
                "next step; what does not stop is killed",
                (t, e) ->
                        ended(
                                t,
                                (Event.StepEnded) e,
                                (was, end) ->
                                        Deactivation.stepEnded(
                                                t, was.step(), end.outcome(), end.problem())));
        rows(
                EnumSet.of(Phase.KILLING),
                EventKind.STEP_ENDED,
                "frozen or killed: stand by; otherwise kill",
                (t, e) ->
                        ended(
                                t,
                                (Event.StepEnded) e,
                                (was, end) -> LeaseKeeping.killed(t, was.step(), end.outcome())));
        rows(
                EnumSet.of(Phase.CLAIMING, Phase.STOPPED),
                EventKind.STEP_ENDED,
                "ignored: a step of an earlier phase",
                (t, e) -> ended(t, (Event.StepEnded) e, (was, end) -> {}));
    }

    private static void operators() {
        rows(
                EnumSet.of(Phase.ACTIVE),
                EventKind.OPERATOR,
                "begun, or refused with the reason",
                (t, e) -> OperatorRequests.whileActive(t, (Event.Operator) e));
        rows(
                EnumSet.of(Phase.STANDBY),
                EventKind.OPERATOR,
                "claims as soon as it is safe, or refused with the reason",
                (t, e) -> OperatorRequests.whileStandby(t, (Event.Operator) e));
        rows(
                EnumSet.of(Phase.CLAIMING, Phase.ACTIVATING, Phase.DEACTIVATING, Phase.KILLING),
                EventKind.OPERATOR,
                "refused: busy",
                (t, e) -> OperatorRequests.refuse(t, (Event.Operator) e, Refusal.BUSY));
        rows(
                EnumSet.of(Phase.STOPPED),
                EventKind.OPERATOR,
                "refused: stopping",
                (t, e) -> OperatorRequests.refuse(t, (Event.Operator) e, Refusal.STOPPING));
        rows(
                ALL,
                EventKind.HOLD,
                "noted: until it ends nothing is moved, started, recovered or rebuilt automatically",
                (t, e) -> Holding.set(t, ((Event.Hold) e).time()));
        rows(
                ALL,
                EventKind.TRY_AGAIN,
                "a failed start here no longer counts; recovery is due now, with new processes",
                (t, e) -> {
                    t.s.freeze.forbidResuming();
                    t.s.failedHere = Optional.empty();
                    t.s.mendDue = t.now;
                    t.s.move.allowRetry();
                });
        rows(
                EnumSet.of(Phase.ACTIVE),
                EventKind.STOP,
                "hand over if asked and possible, else park",
                (t, e) -> Deactivation.asked(t, (Event.Stop) e));
        rows(
                EnumSet.complementOf(EnumSet.of(Phase.ACTIVE, Phase.STOPPED)),
                EventKind.STOP,
                "stop when the current operation has finished",
                (t, e) -> {
                    t.s.move.requestStop(((Event.Stop) e).handOver());
                    if (!t.s.move.handsOverAtStop()) {
                        PlannedMove.abandon(t);
                    }
                });
        rows(
                EnumSet.of(Phase.STOPPED),
                EventKind.STOP,
                "it is stopped",
                (t, e) -> t.add(new Effect.Stopped()));
    }

    /** Returns the row of a pair; there is one for every pair. */
    static Row row(Phase phase, EventKind kind) {
        return ROWS.get(phase).get(kind);
    }

    /** Returns all rows, by phase, then kind. */
    public static List<Row> rows() {
        List<Row> all = new ArrayList<>();
        ROWS.values().forEach(byKind -> all.addAll(byKind.values()));
        return all;
    }

    private static void rows(
            EnumSet<Phase> phases, EventKind kind, String does, Reaction reaction) {
        for (Phase phase : phases) {
            Row before =
                    ROWS.computeIfAbsent(phase, p -> new EnumMap<>(EventKind.class))
                            .put(kind, new Row(phase, kind, does, reaction));
            if (before != null) {
                throw new IllegalStateException("two rows for " + phase + ", " + kind);
            }
        }
    }

    private static void nothing(Turn t, Event event) {}

    private static void wake(Turn t, Event event) {
        if (((Event.Wake) event).nudged() && !t.s.lease.held()) {
            t.s.lease.askAt(t.now);
            t.s.ledger.invalidate();
        }
    }

    private static void contact(Turn t, Event event) {
        Event.PeerContact contact = (Event.PeerContact) event;
        if (contact.contact() == Contact.HEARD && !t.s.facts.everHeard()) {
            t.s.lease.peerAppeared(t.now);
        }
        t.s.facts.take(contact, t.now);
        if (!t.s.facts.heardByMain()) {
            LeaseKeeping.doubt(t);
        }
    }

    private static void ledgerAnswered(Turn t, Event event) {
        t.s.ledger.endCall();
    }

    private static void own(Turn t, Event.LedgerWritten event, Runnable then) {
        t.s.ledger.endCall();
        if (event.entry().epoch().equals(t.s.lease.epoch())) {
            then.run();
        }
    }

    private static void ended(
            Turn t, Event.StepEnded event, BiConsumer<Situation.Running, Event.StepEnded> then) {
        if (t.s.running.filter(r -> r.ticket() == event.ticket()).isEmpty()) {
            return;
        }
        Situation.Running was = t.s.running.get();
        t.s.running = Optional.empty();
        t.s.facts.stepEnded();
        if (was.step() == Step.KILL && event.outcome() == StepOutcome.DONE) {
            t.s.freeze.end();
        }
        then.accept(was, event);
    }
}
