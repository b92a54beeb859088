package io.understudy.core.recovery;

import static io.understudy.core.recovery.Bench.ALPHA;
import static io.understudy.core.recovery.Bench.BETA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.lease.Epoch;
import io.understudy.core.ledger.Reason;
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

/** An operator's request is done when the instance serves, and not before. */
class FulfilmentTest {

    private static final Duration BLINK = Duration.ofSeconds(1);
    private static final List<String> NO_ANSWER = List.of();
    private static final List<String> DONE = List.of("done");
    private static final List<String> IN_VAIN = List.of("DID_NOT_SUCCEED");

    /** The answers to operators so far. */
    private static List<String> answers(Bench b) {
        return b.effects.stream()
                .filter(Effect.Conclude.class::isInstance)
                .map(e -> ((Effect.Conclude) e).refusal().map(Enum::name).orElse("done"))
                .toList();
    }

    private static void peerIs(Bench b, Phase phase, boolean able, boolean failed) {
        b.peer = Optional.of(new Event.PeerReport(phase, able, phase.holdsLease(), failed));
        b.advance(BLINK);
    }

    /** Alpha was asked to give the instance away, has done so, and beta has the lease. */
    private static Bench givenAway() {
        Bench b = Bench.serving(ALPHA, Timers.FAST, false, Reason.NORMAL);
        assertEquals(Optional.empty(), b.ask(OperatorAction.SWITCHOVER));
        b.advance(Duration.ofMillis(100));
        assertEquals(Phase.STANDBY, b.situation.phase());
        b.peerHolds(new Epoch(9));
        b.post(new Event.Wake(true));
        return b;
    }

    @Test
    void a_switchover_is_done_when_the_other_node_serves() {
        Bench b = givenAway();
        peerIs(b, Phase.ACTIVATING, false, false);
        assertEquals(NO_ANSWER, answers(b));
        peerIs(b, Phase.ACTIVE, false, false);
        assertEquals(DONE, answers(b));
    }

    @Test
    void a_switchover_to_a_node_whose_services_do_not_start_did_not_succeed() {
        Bench b = givenAway();
        peerIs(b, Phase.ACTIVE, false, true);
        assertEquals(IN_VAIN, answers(b));
    }

    @Test
    void a_switchover_that_comes_back_did_not_succeed() {
        Bench failed = givenAway();
        failed.released(new Epoch(9));
        failed.post(new Event.Wake(true));
        peerIs(failed, Phase.STANDBY, false, true);
        assertEquals(IN_VAIN, answers(failed));

        Bench idle = Bench.serving(ALPHA, Timers.FAST, false, Reason.NORMAL);
        idle.ask(OperatorAction.SWITCHOVER);
        idle.advance(Timers.FAST.handOverLimit().plusSeconds(2));
        assertEquals(Phase.ACTIVE, idle.situation.phase(), "the peer never took its turn");
        assertEquals(IN_VAIN, answers(idle));
    }

    /** Beta stands by, alpha is off, and its lease is over. */
    private static Bench left(Timers timers) {
        Bench b = new Bench(BETA, timers, false, false);
        b.ledger = Optional.of(Bench.entry(ALPHA, Reason.NORMAL, Set.of()));
        b.peer = Optional.empty();
        b.peerHolds();
        b.peerRenewsLast(timers.lease());
        b.post(new Event.Start());
        b.advance(timers.lease().plusSeconds(5));
        assertEquals(Phase.STANDBY, b.situation.phase());
        return b;
    }

    @ParameterizedTest
    @EnumSource(names = {"FAILOVER", "RECOVER"})
    void a_start_here_is_done_when_it_serves_and_not_when_services_or_databases_fail(
            OperatorAction action) {
        Bench well = left(Timers.FAST);
        well.ask(action);
        well.advance(BLINK);
        assertEquals(DONE, answers(well));

        for (Step broken : List.of(Step.SERVICES_START, Step.DATABASE_PRIMARY)) {
            Bench b = left(Timers.FAST);
            b.failing.add(broken);
            b.ask(action);
            b.advance(BLINK);
            assertEquals(IN_VAIN, answers(b), broken::name);
        }
    }

    /** Alpha serves, its service has failed, and beta cannot take it. */
    private static Bench degraded() {
        Bench b = Bench.serving(ALPHA, Timers.FAST, false, Reason.NORMAL);
        peerIs(b, Phase.STANDBY, false, true);
        b.failing.add(Step.SERVICES_START);
        b.service = ServiceCondition.FAILED;
        b.advance(BLINK);
        assertTrue(b.situation.failed());
        return b;
    }

    @Test
    void a_recovery_is_done_when_what_failed_runs_again() {
        Bench mended = degraded();
        mended.failing.clear();
        mended.ask(OperatorAction.RECOVER);
        mended.advance(BLINK);
        assertFalse(mended.situation.failed());
        peerIs(mended, Phase.STANDBY, true, false);
        assertEquals(DONE, answers(mended));

        Bench broken = degraded();
        broken.ask(OperatorAction.RECOVER);
        broken.advance(Duration.ofSeconds(6));
        assertEquals(IN_VAIN, answers(broken));
    }

    @Test
    void a_recovery_that_moves_the_instance_is_done_when_the_other_node_serves() {
        Bench b = degraded();
        b.ask(OperatorAction.RECOVER);
        assertEquals(NO_ANSWER, answers(b), "the other node may say yet that it can");
        b.post(new Event.PeerReport(Phase.STANDBY, true, false));
        assertEquals(BETA, b.turn().assigned());
        assertEquals(NO_ANSWER, answers(b));
        b.peerHolds(new Epoch(9));
        b.post(new Event.Wake(true));
        peerIs(b, Phase.ACTIVE, false, false);
        assertEquals(DONE, answers(b));
    }

    @Test
    void a_recovery_of_the_standby_is_done_when_it_says_that_it_can_serve() {
        Bench b = Bench.serving(ALPHA, Timers.FAST, false, Reason.NORMAL);
        peerIs(b, Phase.STANDBY, false, true);
        b.ask(OperatorAction.RECOVER);
        b.advance(BLINK);
        assertEquals(NO_ANSWER, answers(b));
        peerIs(b, Phase.STANDBY, true, false);
        assertEquals(DONE, answers(b));

        Bench never = Bench.serving(ALPHA, Timers.FAST, false, Reason.NORMAL);
        peerIs(never, Phase.STANDBY, false, true);
        never.ask(OperatorAction.RECOVER);
        never.advance(Duration.ofSeconds(15));
        assertEquals(IN_VAIN, answers(never));
    }

    /** Beta stands by, and alpha serves and has the primary. */
    private static Bench following() {
        Bench b = new Bench(BETA, Timers.FAST, true, false);
        b.ledger = Optional.of(Bench.entry(ALPHA, Reason.NORMAL, Set.of()));
        b.databaseRuns = true;
        b.peerHolds();
        b.peer = Optional.of(new Event.PeerReport(Phase.ACTIVE, false, true));
        b.start();
        b.advance(BLINK);
        return b;
    }

    @Test
    void a_resync_is_done_when_the_copy_follows() {
        Bench b = following();
        b.ask(OperatorAction.RESYNC);
        b.advance(BLINK);
        assertEquals(DONE, answers(b));

        Bench broken = following();
        broken.failing.add(Step.DATABASE_STANDBY);
        broken.ask(OperatorAction.RESYNC);
        broken.advance(BLINK);
        assertEquals(IN_VAIN, answers(broken));
    }

    @Test
    void aResyncIsNotDoneByAStepThatBeganBeforeIt() {
        Bench b = following();
        b.slow = Optional.of(Step.DATABASE_STANDBY);
        b.peerHolds(new Epoch(9));
        b.post(new Event.Wake(true));
        b.advance(Duration.ofSeconds(2));
        assertEquals(Optional.of(Step.DATABASE_STANDBY), b.situation.runningStep());
        b.ask(OperatorAction.RESYNC);

        long started = b.told(EventCode.RESYNC_STARTED);
        b.endSlowStep();
        b.advance(BLINK);
        assertEquals(started + 1, b.told(EventCode.RESYNC_STARTED));
        assertEquals(DONE, answers(b));
    }

    @Test
    void a_resync_is_refused_where_there_is_nothing_to_copy() {
        Bench nobody = following();
        nobody.ledger =
                Optional.of(nobody.turn().withAssigned(ALPHA, Reason.GRACEFUL_SHUTDOWN, true));
        nobody.released(new Epoch(2));
        nobody.peer = Optional.of(new Event.PeerReport(Phase.STANDBY, true, false));
        nobody.post(new Event.Wake(true));
        nobody.ask(OperatorAction.RESYNC);
        assertEquals(List.of("NOBODY_SERVES"), answers(nobody));

        Bench unheard = Bench.serving(ALPHA, Timers.FAST, false, Reason.NORMAL);
        unheard.post(new Event.PeerContact(Contact.SILENT));
        unheard.ask(OperatorAction.RESYNC);
        assertEquals(List.of("PEER_NOT_HEARD"), answers(unheard));
    }

    @Test
    void a_slow_start_within_its_limit_is_waited_for() {
        Bench b = Bench.serving(ALPHA, Timers.CLASSIC, false, Reason.NORMAL);
        b.ask(OperatorAction.SWITCHOVER);
        b.advance(BLINK);
        b.peerHolds(new Epoch(9));
        b.post(new Event.Wake(true));
        b.peer = Optional.of(new Event.PeerReport(Phase.ACTIVATING, false, true));
        b.advance(Duration.ofSeconds(95));
        assertEquals(NO_ANSWER, answers(b), "a database and services may take two minutes each");
        peerIs(b, Phase.ACTIVE, false, false);
        assertEquals(DONE, answers(b));
    }
}
