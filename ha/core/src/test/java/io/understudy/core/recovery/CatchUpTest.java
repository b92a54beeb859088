package io.understudy.core.recovery;

import static io.understudy.core.recovery.Bench.ALPHA;
import static io.understudy.core.recovery.Bench.BETA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.ledger.Reason;
import io.understudy.core.node.NodeName;
import io.understudy.core.peer.Contact;
import io.understudy.core.service.ServiceCondition;
import io.understudy.core.timing.Timers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Planned moves while the standby has a backlog. */
class CatchUpTest {

    private static final Duration MOMENT = Duration.ofSeconds(2);
    private static final Timers TIMERS = Timers.FAST;

    private static Bench serving(
            NodeName self, Settings.Data data, boolean automatic, boolean cold) {
        Bench b = new Bench(self, TIMERS, automatic, automatic);
        b.recovery =
                new Recovery(
                        new Settings(
                                self,
                                Bench.DEMO,
                                ALPHA,
                                BETA,
                                TIMERS,
                                automatic,
                                automatic,
                                data,
                                false,
                                cold,
                                true));
        b.ledger = Optional.of(Bench.entry(self, Reason.PEER_DOWN, Set.of()));
        b.start();
        b.advance(Duration.ofSeconds(5));
        assertEquals(Phase.ACTIVE, b.situation.phase());
        b.effects.clear();
        return b;
    }

    private static Bench serving(NodeName self, boolean automatic) {
        return serving(self, Settings.Data.CONTINUE, automatic, false);
    }

    /** Alpha has been asked to switch over, and waits. */
    private static Bench waiting() {
        Bench b = serving(ALPHA, false);
        b.failing.add(Step.CATCH_UP);
        b.ask(OperatorAction.SWITCHOVER);
        b.advance(MOMENT);
        return b;
    }

    private static List<String> answers(Bench b) {
        return b.effects.stream()
                .filter(Effect.Conclude.class::isInstance)
                .map(e -> ((Effect.Conclude) e).refusal().map(Enum::name).orElse("done"))
                .toList();
    }

    private static void assertServesOn(Bench b) {
        assertEquals(Phase.ACTIVE, b.situation.phase());
        assertEquals(ServiceCondition.RUNNING, b.service);
        assertTrue(b.databaseRuns);
        assertEquals(b.self, b.turn().assigned());
        assertEquals(Reason.PEER_DOWN, b.turn().reason());
        assertFalse(b.effects.contains(new Effect.ReleaseLease()));
    }

    private static void assertMoved(Bench b) {
        assertEquals(Phase.STANDBY, b.situation.phase());
        assertEquals(b.other(), b.turn().assigned());
        assertEquals(Set.of(ALPHA, BETA), b.turn().inSync());
    }

    @ParameterizedTest
    @EnumSource(names = {"SWITCHOVER", "FAILOVER", "FALLBACK"})
    void aMoveWaitsWhileServingUntilTheStandbyHasCaughtUp(OperatorAction action) {
        Bench b = serving(action == OperatorAction.FALLBACK ? BETA : ALPHA, false);
        b.failing.add(Step.CATCH_UP);
        b.ask(action);
        b.advance(TIMERS.startLimit().dividedBy(2));

        assertServesOn(b);
        assertFalse(b.did(Step.SERVICES_STOP));
        assertEquals(1, b.told(EventCode.MOVE_WAITING));

        b.failing.clear();
        b.advance(MOMENT);
        assertMoved(b);
    }

    @Test
    void aMoveIsRefusedIfTheStandbyDoesNotCatchUp() {
        Bench b = waiting();
        b.advance(TIMERS.startLimit());

        assertEquals(List.of("STANDBY_BEHIND"), answers(b));
        assertFalse(b.did(Step.SERVICES_STOP));
        assertServesOn(b);
    }

    @Test
    void commitsDoNotWaitForAStandbyThatDiesWhileTheMoveWaits() {
        Bench b = waiting();
        b.peer = Optional.empty();
        b.standbyAttached = false;
        b.post(new Event.PeerContact(Contact.GONE));

        assertTrue(b.did(Step.REPLICATE_ASYNC));
        assertEquals(List.of("PEER_NOT_HEARD"), answers(b));
    }

    @Test
    void aFailureOfTheActiveNodeEndsTheWaitWithTheMove() {
        Bench b = waiting();
        b.service = ServiceCondition.FAILED;
        b.advance(MOMENT);

        assertMoved(b);
    }

    @Test
    void aNodeThatMustStopHandsOverWithoutWaitingForACheck() {
        Bench b = serving(ALPHA, false);
        b.slow = Optional.of(Step.CATCH_UP);
        b.ask(OperatorAction.SWITCHOVER);
        b.post(new Event.Stop(true));
        b.advance(MOMENT);

        assertEquals(Phase.STOPPED, b.situation.phase());
        assertEquals(BETA, b.turn().assigned());
    }

    @ParameterizedTest
    @CsvSource({"true, beta", "false, alpha"})
    void aStopThatMeetsARunningStepEndsAsItWasLastAsked(boolean handOver, String assigned) {
        Bench b = serving(ALPHA, Settings.Data.CONTINUE, false, true);
        b.slow = Optional.of(Step.LAST_COPY_CHECK);
        b.ask(OperatorAction.SWITCHOVER);
        b.advance(MOMENT);
        b.post(new Event.Stop(true));
        b.post(new Event.Stop(handOver));
        assertEquals(Phase.ACTIVE, b.situation.phase());

        b.endSlowStep();
        b.advance(MOMENT);

        assertEquals(Phase.STOPPED, b.situation.phase());
        assertEquals(assigned, b.turn().assigned().value());
    }

    @ParameterizedTest
    @CsvSource({
        "CONTINUE, false, AWAIT_APPLIED, FAILED",
        "CONTINUE, true, AWAIT_APPLIED, FAILED",
        "WAIT, false, AWAIT_APPLIED, UNKNOWN",
        "ASYNCHRONOUS, false, AWAIT_APPLIED, FAILED",
        "ASYNCHRONOUS, false, DATABASE_STOP, FAILED",
        "CONTINUE, false, DATABASE_STOP, FILES_NOT_COPIED"
    })
    void aBacklogThatShowsAfterTheStopTurnsTheMoveBackAndALaterMoveIsComplete(
            Settings.Data data, boolean cold, Step step, StepOutcome outcome) {
        Bench b = serving(ALPHA, data, false, cold);
        b.failing.add(step);
        b.failure = outcome;
        b.ask(OperatorAction.SWITCHOVER);
        b.advance(MOMENT);

        assertTrue(b.did(Step.DATABASE_STOP));
        assertEquals(List.of("STANDBY_BEHIND"), answers(b));
        assertServesOn(b);

        b.failing.clear();
        b.ask(OperatorAction.SWITCHOVER);
        b.advance(MOMENT);
        assertMoved(b);
        assertEquals(ServiceCondition.STOPPED, b.service);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMoveThatHadToKillAServiceTurnsBackAndALaterMoveIsComplete(boolean cold) {
        Bench b = serving(ALPHA, Settings.Data.CONTINUE, false, cold);
        b.failing.add(Step.SERVICES_STOP);
        b.failure = StepOutcome.SERVICE_KILLED;

        b.ask(OperatorAction.SWITCHOVER);
        b.advance(MOMENT);

        assertEquals(List.of("SERVICE_KILLED"), answers(b));
        assertEquals(1, b.told(EventCode.SERVICE_KILLED));
        assertServesOn(b);

        b.failing.clear();
        b.ask(OperatorAction.SWITCHOVER);
        b.advance(MOMENT);
        assertMoved(b);
    }

    @Test
    void aNodeThatMustStopHandsOverAfterAKillAndSaysSo() {
        Bench b = serving(ALPHA, false);
        b.failing.add(Step.SERVICES_STOP);
        b.failure = StepOutcome.SERVICE_KILLED;

        b.post(new Event.Stop(true));
        b.advance(MOMENT);

        assertEquals(BETA, b.turn().assigned());
        assertEquals(1, b.told(EventCode.SERVICE_KILLED));
    }

    @Test
    void aSwitchoverOutlastsAUnitThatTakesMinutesToStop() {
        Bench b = serving(ALPHA, false);
        b.slow = Optional.of(Step.SERVICES_STOP);

        b.ask(OperatorAction.SWITCHOVER);
        b.advance(Duration.ofMinutes(5));
        b.endSlowStep();
        b.advance(MOMENT);

        assertFalse(answers(b).contains("TIMED_OUT"));
        assertMoved(b);
    }

    @Test
    void aStandbyThatLacksFilesIsNotInSyncIfTheDatabaseDoesNotStartAgain() {
        Bench b = serving(ALPHA, false);
        b.slow = Optional.of(Step.DATABASE_PRIMARY);
        b.failing.addAll(List.of(Step.DATABASE_STOP, Step.DATABASE_PRIMARY));
        b.failure = StepOutcome.FILES_NOT_COPIED;
        b.ask(OperatorAction.SWITCHOVER);
        b.failure = StepOutcome.FAILED;
        b.endSlowStep();

        assertEquals(Set.of(ALPHA), b.turn().inSync());
    }

    @Test
    void anAutomaticFailbackRepeatsItsWaitButNotAMoveThatTurnedBack() {
        Bench b = serving(BETA, true);
        b.failing.addAll(List.of(Step.CATCH_UP, Step.AWAIT_APPLIED));
        b.advance(Duration.ofMinutes(5));
        assertEquals(1, b.told(EventCode.STANDBY_BEHIND));
        assertFalse(b.did(Step.SERVICES_STOP));

        b.failing.remove(Step.CATCH_UP);
        b.advance(Duration.ofMinutes(5));

        assertEquals(1, b.told(EventCode.FALLBACK_INVOKED));
        assertTrue(Evidence.of(b.recovery.settings(), b.situation, b.now).standbyBehind());
        assertServesOn(b);
    }

    @Test
    void anAcceptedLossSkipsTheChecks() {
        Bench b = serving(ALPHA, false);
        b.failing.addAll(List.of(Step.CATCH_UP, Step.AWAIT_APPLIED));
        b.post(new Event.Operator("id", OperatorAction.SWITCHOVER, true));

        assertMoved(b);
    }

    @Test
    void aServiceThatWritesAsItStopsDoesNotWaitForALostStandby() {
        Bench b = serving(ALPHA, false);
        b.slow = Optional.of(Step.SERVICES_STOP);
        b.ask(OperatorAction.SWITCHOVER);
        b.advance(MOMENT);
        b.ledgerAnswers = false;
        b.standbyAttached = false;
        b.advance(Duration.ofSeconds(10));
        assertFalse(b.effects.stream().anyMatch(Effect.Relax.class::isInstance));

        b.ledgerAnswers = true;
        b.advance(Duration.ofSeconds(10));
        assertTrue(b.effects.stream().anyMatch(Effect.Relax.class::isInstance));
        assertEquals(Set.of(ALPHA), b.turn().inSync());
        b.failing.add(Step.AWAIT_APPLIED);
        b.endSlowStep();
        b.advance(MOMENT);
        assertServesOn(b);
    }
}
