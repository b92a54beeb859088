package io.understudy.core.recovery;

import static io.understudy.core.recovery.Bench.ALPHA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.lease.Epoch;
import io.understudy.core.ledger.Reason;
import io.understudy.core.timing.Timers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Rule STOP_FIRST: the votes are given back once nothing serves here, and never before. */
class ReleaseTest {

    private static final Effect RELEASE = new Effect.ReleaseLease();
    private static final Duration MOMENT = Duration.ofMillis(400);

    private static Bench serving() {
        Bench b = Bench.serving(ALPHA, Timers.FAST, false, Reason.NORMAL);
        assertEquals(Phase.ACTIVE, b.situation.phase());
        assertFalse(b.effects.contains(RELEASE));
        return b;
    }

    @ParameterizedTest
    @EnumSource(names = {"SERVICES_STOP", "DATABASE_STOP"})
    void a_holder_that_moves_keeps_and_renews_its_lease_until_all_has_stopped(Step slow) {
        Bench b = serving();
        b.slow = Optional.of(slow);
        b.ask(OperatorAction.SWITCHOVER);
        b.advance(Timers.FAST.lease().multipliedBy(2));
        assertEquals(Phase.DEACTIVATING, b.situation.phase());
        assertFalse(b.effects.contains(RELEASE));
        b.endSlowStep();
        assertTrue(b.effects.contains(RELEASE));
        assertEquals(0, b.told(EventCode.LEASE_LOST));
    }

    @Test
    void a_holder_that_is_not_renewed_releases_when_the_kill_has_ended() {
        Bench b = serving();
        b.slow = Optional.of(Step.KILL);
        b.votersAnswer = false;
        b.advance(Timers.FAST.right());
        assertEquals(Phase.KILLING, b.situation.phase());
        b.advance(MOMENT);
        assertFalse(b.effects.contains(RELEASE));
        b.endSlowStep();
        assertTrue(b.effects.contains(RELEASE), "or a deaf holder keeps the standby waiting");
    }

    @Test
    void a_first_tenure_that_ends_before_its_database_is_made_leaves_that_to_the_next() {
        Bench b = new Bench(ALPHA, Timers.FAST, true, false);
        b.slow = Optional.of(Step.DATABASE_CREATE);
        b.start();
        b.advance(MOMENT);
        assertEquals(Phase.ACTIVATING, b.situation.phase());
        b.slow = Optional.empty();
        b.votersAnswer = false;
        b.advance(Timers.FAST.lease());
        assertEquals(Phase.STANDBY, b.situation.phase());

        b.votersAnswer = true;
        b.advance(Timers.FAST.lease());

        assertEquals(Phase.ACTIVE, b.situation.phase());
        assertFalse(b.did(Step.DATABASE_PRIMARY), "there is no copy to promote");
    }

    @Test
    void a_kill_that_fails_releases_nothing() {
        Bench b = serving();
        b.failing.add(Step.KILL);
        b.votersAnswer = false;
        b.advance(Timers.FAST.lease().multipliedBy(3));
        assertEquals(Phase.KILLING, b.situation.phase());
        assertFalse(b.effects.contains(RELEASE));
        b.failing.clear();
        b.advance(MOMENT);
        assertTrue(b.effects.contains(RELEASE));
    }

    @Test
    void a_holder_that_is_killing_asks_for_no_votes() {
        Bench b = serving();
        b.slow = Optional.of(Step.KILL);
        b.votersAnswer = false;
        b.advance(Timers.FAST.right());
        b.effects.clear();
        b.votersAnswer = true;
        b.advance(Timers.FAST.lease().multipliedBy(3));
        assertEquals(List.of(), b.holds());
    }

    @Test
    void a_refused_renewal_ends_the_tenure_before_its_right_does() {
        Bench b = serving();
        b.slow = Optional.of(Step.KILL);
        b.peerHolds(new Epoch(9));
        b.advance(Timers.FAST.renewEvery());
        assertEquals(Phase.KILLING, b.situation.phase());
        assertEquals(1, b.told(EventCode.LEASE_LOST));
        assertTrue(b.effects.contains(new Effect.Guard(b.situation.epoch(), Optional.empty())));
        assertFalse(b.effects.contains(RELEASE));
        b.endSlowStep();
        assertEquals(Phase.STANDBY, b.situation.phase());
    }

    @Test
    void a_claim_in_vain_is_released_and_its_epoch_not_used_again() {
        Bench b = new Bench(ALPHA, Timers.FAST, true, false);
        b.ledger = Optional.of(Bench.entry(ALPHA, Reason.NORMAL, Set.of()));
        b.peerIsFirst = true;
        b.start();
        b.advance(MOMENT);
        assertEquals(1, b.holds().size());
        Effect.HoldLease inVain = b.holds().get(0);
        assertTrue(b.effects.indexOf(RELEASE) > b.effects.indexOf(inVain));
        assertEquals(List.of(), b.entries);
        assertFalse(b.did(Step.DATABASE_PRIMARY));
        b.released(Epoch.NONE);
        b.post(new Event.Wake(true));
        b.advance(MOMENT);
        assertEquals(Phase.ACTIVE, b.situation.phase());
        assertTrue(inVain.epoch().isBefore(b.situation.epoch()));
    }
}
