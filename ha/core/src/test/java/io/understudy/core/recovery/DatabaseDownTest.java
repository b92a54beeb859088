package io.understudy.core.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.database.DatabaseFacts;
import io.understudy.core.ledger.Reason;
import io.understudy.core.service.ServiceCondition;
import io.understudy.core.timing.Timers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** When a database that is to run counts as failed: two looks in a row since the last step. */
class DatabaseDownTest {

    private static final Event DOWN = new Event.Databases(List.of(DatabaseFacts.stopped("demo")));

    private static Bench alone() {
        Bench bench = new Bench(Bench.ALPHA, Timers.FAST, true, false);
        bench.ledger = Optional.of(Bench.entry(Bench.ALPHA, Reason.NORMAL, Set.of()));
        bench.peer = Optional.empty();
        bench.start();
        bench.advance(Timers.FAST.lease().plusSeconds(5));
        assertEquals(Phase.ACTIVE, bench.situation.phase());
        bench.effects.clear();
        return bench;
    }

    @Test
    void one_look_from_before_it_ran_kills_nothing_however_late_the_next_one_is() {
        Bench b = alone();
        b.post(DOWN);
        for (int i = 0; i < 20; i++) {
            b.now = b.now.plus(Duration.ofMillis(100));
            b.post(new Event.Wake(false));
        }
        assertFalse(b.did(Step.KILL));
    }

    @Test
    void a_database_restarted_in_place_gets_its_addresses_back_without_a_critical_service() {
        Bench b = alone();
        b.watchesService = false;
        b.databaseRuns = false;

        b.advance(Duration.ofSeconds(2));

        assertTrue(b.did(Step.SERVICES_START));
        assertEquals(1, b.told(EventCode.RECOVER));
    }

    @ParameterizedTest
    @EnumSource(names = {"DATABASE_PRIMARY", "SERVICES_START"})
    void a_recovery_with_a_failed_step_is_repeated_and_not_reported_as_done(Step step) {
        Bench b = alone();
        b.watchesService = false;
        b.databaseRuns = false;
        b.failing.add(step);

        b.advance(Duration.ofSeconds(5));
        assertEquals(0, b.told(EventCode.RECOVER));
        assertTrue(b.situation.failed());

        b.failing.clear();
        b.advance(Timers.FAST.failedRetry());
        assertEquals(ServiceCondition.RUNNING, b.service);
        assertEquals(1, b.told(EventCode.RECOVER));
    }

    @Test
    void two_looks_in_a_row_do() {
        Bench b = alone();
        b.databaseRuns = false;
        b.post(DOWN);
        b.post(DOWN);
        assertTrue(b.did(Step.KILL));
    }

    @Test
    void a_look_that_sees_it_run_starts_the_count_anew() {
        Bench b = alone();
        b.post(DOWN);
        b.advance(Duration.ofMillis(300));
        b.post(DOWN);
        assertFalse(b.did(Step.KILL));
    }
}
