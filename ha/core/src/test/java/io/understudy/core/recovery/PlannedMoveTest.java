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
import org.junit.jupiter.params.provider.EnumSource;

/** Planned moves of an instance with cold databases. */
class PlannedMoveTest {

    private static final Duration MOMENT = Duration.ofMillis(300);
    private static final List<Step> WHOLE_MOVE =
            List.of(Step.LAST_COPY_CHECK, Step.SERVICES_STOP, Step.LAST_COPY);

    private static Bench cold(NodeName self, Settings.Data data, boolean automaticFailback) {
        Bench b = new Bench(self, Timers.FAST, true, automaticFailback);
        b.recovery =
                new Recovery(
                        new Settings(
                                self,
                                Bench.DEMO,
                                ALPHA,
                                BETA,
                                Timers.FAST,
                                true,
                                automaticFailback,
                                data,
                                false,
                                true,
                                false));
        return b;
    }

    private static Bench serving(NodeName self, Settings.Data data, boolean automaticFailback) {
        Bench b = cold(self, data, automaticFailback);
        b.ledger = Optional.of(Bench.entry(self, Reason.PEER_DOWN, Set.of()));
        b.start();
        b.advance(Duration.ofSeconds(5));
        assertEquals(Phase.ACTIVE, b.situation.phase());
        b.effects.clear();
        return b;
    }

    private static Bench serving() {
        return serving(ALPHA, Settings.Data.NONE, false);
    }

    private static List<Step> steps(Bench b) {
        return b.effects.stream()
                .filter(Effect.Execute.class::isInstance)
                .map(e -> ((Effect.Execute) e).step())
                .toList();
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
        assertEquals(b.self, b.turn().assigned());
        assertFalse(b.effects.contains(new Effect.ReleaseLease()));
    }

    @ParameterizedTest
    @EnumSource(names = {"SWITCHOVER", "FAILOVER", "FALLBACK"})
    void theInstanceIsGivenAwayOnlyAfterTheCopyHoweverLongItTakes(OperatorAction action) {
        Bench b =
                serving(
                        action == OperatorAction.FALLBACK ? BETA : ALPHA,
                        Settings.Data.NONE,
                        false);
        b.slow = Optional.of(Step.LAST_COPY);
        b.ask(action);
        b.advance(Duration.ofMinutes(20));
        assertEquals(WHOLE_MOVE, steps(b));
        assertEquals(b.self, b.turn().assigned());
        assertTrue(b.situation.held());

        b.endSlowStep();
        b.advance(MOMENT);
        assertEquals(WHOLE_MOVE, steps(b));
        assertEquals(b.other(), b.turn().assigned());
        assertEquals(Phase.STANDBY, b.situation.phase());
        assertEquals(List.of(), answers(b), "it is done when the peer serves");
    }

    @Test
    void acceptingTheLossSkipsTheCopy() {
        Bench b = serving();
        b.post(new Event.Operator("id", OperatorAction.SWITCHOVER, true));
        b.advance(MOMENT);
        assertEquals(List.of(Step.SERVICES_STOP), steps(b));
        assertEquals(BETA, b.turn().assigned());
    }

    @Test
    void aFailedCheckLeavesTheServicesRunning() {
        Bench b = serving();
        b.failing.add(Step.LAST_COPY_CHECK);
        b.ask(OperatorAction.SWITCHOVER);
        b.advance(MOMENT);
        assertEquals(List.of(Step.LAST_COPY_CHECK), steps(b));
        assertEquals(List.of("LAST_COPY_FAILED"), answers(b));
        assertServesOn(b);
    }

    @Test
    void aFailedCopyStartsTheServicesAgainBeforeItIsReported() {
        Bench b = serving();
        b.failing.add(Step.LAST_COPY);
        b.slow = Optional.of(Step.SERVICES_START);
        b.ask(OperatorAction.SWITCHOVER);
        b.advance(MOMENT);
        assertEquals(List.of(), answers(b));
        b.endSlowStep();
        b.advance(MOMENT);
        assertEquals(List.of("LAST_COPY_FAILED"), answers(b));
        assertEquals(0, b.told(EventCode.FALLBACK_COMPLETE));
        assertServesOn(b);
    }

    @Test
    void aStandbyThatDiesDuringTheCopyIsNotWaitedForByReplicatedDatabases() {
        Bench b = serving(ALPHA, Settings.Data.CONTINUE, false);
        b.slow = Optional.of(Step.LAST_COPY);
        b.ask(OperatorAction.SWITCHOVER);
        b.peer = Optional.empty();
        b.standbyAttached = false;
        b.post(new Event.PeerContact(Contact.GONE));
        b.effects.clear();
        b.endSlowStep();
        b.advance(MOMENT);
        assertEquals(List.of(Step.DATABASE_PRIMARY, Step.SERVICES_START), steps(b));
        assertEquals(Set.of(ALPHA), b.turn().inSync());
        assertEquals(List.of("LAST_COPY_FAILED"), answers(b));
        assertServesOn(b);
    }

    @Test
    void aLeaseLostDuringTheCopyIsNeverReportedAsADoneMove() {
        Bench b = serving();
        b.slow = Optional.of(Step.LAST_COPY);
        b.ask(OperatorAction.SWITCHOVER);
        b.votersAnswer = false;
        b.advance(Timers.FAST.lease().multipliedBy(2));
        assertTrue(b.did(Step.KILL));
        assertEquals(List.of("DID_NOT_SUCCEED"), answers(b));
    }

    @Test
    void anAutomaticFailbackCopiesFirst() {
        Bench b = serving(BETA, Settings.Data.NONE, true);
        b.slow = Optional.of(Step.LAST_COPY);
        b.advance(Timers.FAST.fallbackHealthy());
        assertEquals(WHOLE_MOVE, steps(b));
        b.endSlowStep();
        assertEquals(Reason.AUTOMATIC_FALLBACK, b.turn().reason());
    }

    @Test
    void anAutomaticFailbackRepeatsAFailedCheckButNotAFailedCopy() {
        Bench b = serving(BETA, Settings.Data.NONE, true);
        b.failing.addAll(List.of(Step.LAST_COPY_CHECK, Step.LAST_COPY));
        b.advance(Timers.FAST.fallbackHealthy().plus(Timers.FAST.failedRetry().multipliedBy(2)));
        assertEquals(3, steps(b).size());
        assertEquals(1, b.told(EventCode.LAST_COPY_FAILED));

        b.failing.remove(Step.LAST_COPY_CHECK);
        b.advance(Timers.FAST.failedRetry().multipliedBy(5));
        assertEquals(1, b.told(EventCode.LAST_COPY_STARTED));
        assertTrue(Evidence.of(b.recovery.settings(), b.situation, b.now).lastCopyFailed());
        assertServesOn(b);
    }

    @Test
    void aStopWithHandOverCopiesFirstAndParksIfThatFails() {
        Bench well = serving();
        well.post(new Event.Stop(true));
        well.advance(MOMENT);
        assertEquals(List.of(Step.SERVICES_STOP, Step.LAST_COPY), steps(well));
        assertEquals(BETA, well.turn().assigned());

        Bench b = serving();
        b.failing.add(Step.LAST_COPY);
        b.post(new Event.Stop(true));
        b.advance(MOMENT);
        assertTrue(b.turn().parked());
        assertEquals(ALPHA, b.turn().assigned());
        assertEquals(Phase.STOPPED, b.situation.phase());
    }

    @ParameterizedTest
    @EnumSource(names = {"LAST_COPY_CHECK", "SERVICES_STOP", "LAST_COPY"})
    void aStopWithoutHandOverParksAtAnyStep(Step step) {
        Bench b = serving();
        b.slow = Optional.of(step);
        b.ask(OperatorAction.SWITCHOVER);
        b.post(new Event.Stop(false));
        if (step != Step.LAST_COPY) {
            b.endSlowStep();
        }
        b.advance(MOMENT);
        assertTrue(b.turn().parked());
        assertEquals(Phase.STOPPED, b.situation.phase());
        assertEquals(List.of("STOPPING"), answers(b));
    }

    @Test
    void aFailbackFromANodeThatIsDownNeedsTheLossAccepted() {
        Bench b = cold(ALPHA, Settings.Data.NONE, false);
        b.ledger =
                Optional.of(
                        Bench.entry(BETA, Reason.NORMAL, Set.of())
                                .withAssigned(BETA, Reason.GRACEFUL_SHUTDOWN, true));
        b.start();
        b.advance(Duration.ofSeconds(5));
        b.ask(OperatorAction.FALLBACK);
        assertEquals(List.of("NO_LAST_COPY"), answers(b));

        b.post(new Event.Operator("again", OperatorAction.FALLBACK, true));
        b.advance(Duration.ofSeconds(2));
        assertEquals(Phase.ACTIVE, b.situation.phase());
    }
}
