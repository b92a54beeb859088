package io.understudy.core.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.understudy.core.lease.LeaseMutant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Leases by votes under schedules by seed. {@code -Dunderstudy.seeds=N} sets how many, {@code
 * -Dunderstudy.votes.seed=S} replays one and tells its story.
 */
@Tag("simulator")
class VoteSimulationTest {

    @Test
    void no_schedule_gives_a_lease_to_two_nodes_or_to_nobody_for_long() {
        Long one = Long.getLong("understudy.votes.seed");
        if (one != null) {
            replay(one, LeaseMutant.NONE);
            return;
        }
        long seeds = Long.getLong("understudy.seeds", 500);
        long began = System.nanoTime();
        AtomicLong steps = new AtomicLong();
        List<String> broken = new ArrayList<>();
        LongStream.rangeClosed(1, seeds)
                .parallel()
                .forEach(
                        seed -> {
                            VoteSimulation schedule =
                                    new VoteSimulation(seed, LeaseMutant.NONE, false);
                            try {
                                schedule.disturb();
                                schedule.settle();
                            } catch (RuntimeException e) {
                                synchronized (broken) {
                                    broken.add("seed " + seed + ": " + e);
                                }
                            }
                            steps.addAndGet(schedule.steps());
                        });
        System.out.printf(
                "votes: %d schedules, %d events, %d violations, %.1f s%n",
                seeds, steps.get(), broken.size(), (System.nanoTime() - began) / 1e9);
        assertTrue(
                broken.isEmpty(),
                () ->
                        broken.size()
                                + " violations; replay one with -Dunderstudy.votes.seed=SEED\n"
                                + String.join(
                                        "\n", broken.subList(0, Math.min(12, broken.size()))));
    }

    @ParameterizedTest
    @EnumSource(value = LeaseMutant.class, mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void a_broken_rule_is_found(LeaseMutant mutant) {
        Long one = Long.getLong("understudy.votes.mutant.seed");
        if (one != null) {
            replay(one, mutant);
            return;
        }
        long seeds = Long.getLong("understudy.votes.mutant.seeds", 20_000);
        for (long seed = 1; seed <= seeds; seed++) {
            try {
                VoteSimulation schedule = new VoteSimulation(seed, mutant, false);
                schedule.disturb();
                if (mutant == LeaseMutant.UNEQUAL_RESTS) {
                    schedule.settle();
                }
            } catch (RuntimeException e) {
                System.out.printf("votes without %s: seed %d: %s%n", mutant, seed, e.getMessage());
                return;
            }
        }
        fail("without " + mutant + " nothing was found in " + seeds + " schedules");
    }

    private static void replay(long seed, LeaseMutant mutant) {
        VoteSimulation schedule = new VoteSimulation(seed, mutant, true);
        try {
            schedule.disturb();
            schedule.settle();
        } finally {
            schedule.world.story().forEach(System.out::println);
        }
    }
}
