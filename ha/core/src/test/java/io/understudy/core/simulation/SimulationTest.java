package io.understudy.core.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.understudy.core.explain.NodeWord;
import io.understudy.core.explain.Observed;
import io.understudy.core.recovery.Mutant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Fault schedules by seed: a thousand by default, ten thousand in the full tier. {@code
 * -Dunderstudy.seeds=N} sets how many, {@code -Dunderstudy.seed=S} replays one and tells its story.
 */
@Tag("simulator")
class SimulationTest {

    private static final long FIRST_SEED = 1;

    @Test
    void every_schedule_keeps_the_invariants_and_settles_within_the_bound() {
        Long one = Long.getLong("understudy.seed");
        if (one != null) {
            replay(one, Mutant.NONE);
            return;
        }
        long seeds = Long.getLong("understudy.seeds", 1_000);
        long began = System.nanoTime();
        List<String> broken = new ArrayList<>();
        long[] longest = new long[1];
        AtomicInteger followedWhileHeld = new AtomicInteger();
        AtomicInteger wentOn = new AtomicInteger();
        AtomicInteger resumed = new AtomicInteger();
        LongStream.range(FIRST_SEED, FIRST_SEED + seeds)
                .parallel()
                .forEach(
                        seed -> {
                            try {
                                Simulation.Result r = run(new Simulation(seed, Mutant.NONE, false));
                                followedWhileHeld.addAndGet(r.followedWhileHeld());
                                wentOn.addAndGet(r.wentOn());
                                resumed.addAndGet(r.resumed());
                                synchronized (longest) {
                                    longest[0] = Math.max(longest[0], r.settleMillis());
                                }
                            } catch (RuntimeException e) {
                                synchronized (broken) {
                                    broken.add("seed " + seed + ": " + e);
                                }
                            }
                        });
        System.out.printf(
                "simulator: %d schedules, %d violations, %.1f s; longest settling %.1f s of %.1f s;"
                        + " went on without a majority %d times; resumed %d times%n",
                seeds,
                broken.size(),
                (System.nanoTime() - began) / 1e9,
                longest[0] / 1e3,
                Simulation.SETTLE_BOUND.toMillis() / 1e3,
                wentOn.get(),
                resumed.get());
        assertTrue(seeds < 500 || resumed.get() > 0, "no frozen instance resumed");
        assertTrue(seeds < 500 || followedWhileHeld.get() > 0, "no copy followed while held");
        assertTrue(seeds < 500 || wentOn.get() > 0, "nobody went on without a majority");
        assertTrue(
                broken.isEmpty(),
                () ->
                        broken.size()
                                + " violations; replay one with mvn -pl ha/core test"
                                + " -Dtest=SimulationTest -Dunderstudy.seed=SEED\n"
                                + String.join(
                                        "\n", broken.subList(0, Math.min(12, broken.size()))));
    }

    @ParameterizedTest
    @EnumSource(
            value = Mutant.class,
            mode = EnumSource.Mode.EXCLUDE,
            // AcceptedLossTest and HiccupTest have the schedules that these need.
            names = {
                "NONE",
                "FORGETS_AN_ACCEPTED_LOSS",
                "IGNORES_LOST_HISTORY",
                "STAYS_FROZEN",
                "WAITS_FOR_EVER",
                "DELEGATES_FOR_EVER"
            })
    void a_broken_rule_is_noticed(Mutant mutant) {
        long seeds = Long.getLong("understudy.mutant.seeds", 3_000);
        for (long seed = FIRST_SEED; seed < FIRST_SEED + seeds; seed++) {
            try {
                new Simulation(seed, mutant, false).run();
            } catch (RuntimeException e) {
                System.out.printf(
                        "mutant %s: noticed at seed %d: %s%n", mutant, seed, e.getMessage());
                return;
            }
        }
        fail(mutant + " was not noticed in " + seeds + " schedules");
    }

    @Test
    void a_headline_that_takes_the_standbys_silence_for_being_in_sync_is_noticed() {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + 100; seed++) {
            Simulation simulation = new Simulation(seed, Mutant.NONE, false);
            simulation.headlines.distortion = SimulationTest::byTheStandbyAlone;
            try {
                simulation.run();
            } catch (Checks.Violation e) {
                assertTrue(e.getMessage().contains("promises more than the ledger"), e::getMessage);
                if (e.getMessage().contains("alpha is in sync and ready for failback")) {
                    return;
                }
            }
        }
        fail("the false promise after a failover was not noticed");
    }

    /** Hides everything about the replica except the standby's own complaint. */
    private static Observed byTheStandbyAlone(Observed seen) {
        List<NodeWord> words = new ArrayList<>();
        for (NodeWord word : seen.words()) {
            List<String> stops =
                    word.stops().stream().filter("TAKE_OVER NOT_IN_SYNC"::equals).toList();
            words.add(new NodeWord(word.node(), word.phase(), stops, null));
        }
        return SimulatedView.observed(
                seen.view().node(), seen.instance().active(), List.of("alpha", "beta"), words);
    }

    @Test
    void the_same_seed_gives_the_same_run() {
        Simulation.Result first = new Simulation(42, Mutant.NONE, false).run();
        assertEquals(first, new Simulation(42, Mutant.NONE, false).run());
    }

    private static Simulation.Result run(Simulation simulation) {
        Simulation.Result result = simulation.run();
        if (simulation.seed % 3 == 0) {
            simulation.loseAMemberForGood();
        }
        return result;
    }

    private static void replay(long seed, Mutant mutant) {
        Simulation simulation = new Simulation(seed, mutant, true);
        try {
            run(simulation);
        } finally {
            simulation.world.story().forEach(System.out::println);
        }
    }
}
