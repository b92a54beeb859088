package io.understudy.core.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.casting.Arbiter;
import io.understudy.core.casting.CastingMutant;
import io.understudy.core.casting.CastingRole;
import io.understudy.core.casting.Transition.Cause;
import io.understudy.core.simulation.PairSimulation.Scenario;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Two nodes without a witness under fault schedules. {@code -Dunderstudy.pair-seeds=N} sets how
 * many per arbiter; {@code -Dunderstudy.seed=S} replays one and prints the events of a failing run.
 */
@Tag("simulator")
class PairSimulationTest {

    private static final int MUTANT_SEEDS = 2_000;

    @ParameterizedTest
    @EnumSource
    void everyScheduleIsSafeAndEndsRedundant(Scenario scenario) {
        Long replay = Long.getLong("understudy.seed");
        long count = Long.getLong("understudy.pair-seeds", 200);
        LongStream seeds =
                replay == null ? LongStream.rangeClosed(1, count) : LongStream.of(replay);
        Set<Cause> seen = ConcurrentHashMap.newKeySet();
        List<String> violations =
                seeds.parallel()
                        .boxed()
                        .flatMap(
                                seed -> {
                                    PairSimulation sim =
                                            new PairSimulation(
                                                    seed,
                                                    scenario,
                                                    CastingMutant.NONE,
                                                    replay != null);
                                    Optional<String> violation = violation(sim::run);
                                    seen.addAll(sim.causes);
                                    return violation
                                            .map(
                                                    why ->
                                                            "seed "
                                                                    + seed
                                                                    + ": "
                                                                    + why
                                                                    + "\n"
                                                                    + String.join(
                                                                            "\n",
                                                                            sim.world.story()))
                                            .stream();
                                })
                        .toList();

        assertEquals(
                List.of(),
                violations.stream().limit(3).toList(),
                violations.size() + " violations");
        Set<Cause> expected =
                scenario == Scenario.SPLIT
                        ? Set.of(Cause.ORDERED, Cause.SPLIT_WON, Cause.SPLIT_SETTLED)
                        : Set.of(Cause.WON, Cause.RECEIVED);
        // A short run may miss a rare transition, which later schedules must then reach.
        for (long seed = count + 1; replay == null && !seen.containsAll(expected); seed++) {
            assertTrue(seed <= MUTANT_SEEDS, seen::toString);
            PairSimulation sim = new PairSimulation(seed, scenario, CastingMutant.NONE, false);
            assertEquals(Optional.empty(), violation(sim::run), "seed " + seed);
            seen.addAll(sim.causes);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "BOTH_DISKS, SHARE",
        "ONE_WINNER, SHARE",
        "ONE_WINNER, OPERATOR",
        "OWN_VOTE, SHARE",
        "OUT_FIRST, SHARE",
        "HOLDER_KEEPS, SHARE",
        "OF_THIS_TERM, SHARE",
        "CROSSED_GIFTS, SHARE",
        "KEEPER_ACCEPTS, SHARE",
        "COPY_LAST, SHARE",
        "UNBROKEN, FENCE",
        "LOSER_STOPS, SPLIT"
    })
    void aBrokenRuleDoesHarm(CastingMutant mutant, Scenario scenario) {
        for (long seed = 1; seed <= MUTANT_SEEDS; seed++) {
            Optional<String> harm =
                    violation(new PairSimulation(seed, scenario, mutant, false)::run);
            if (harm.isPresent()) {
                System.out.printf(
                        "mutant %s, %s: seed %d: %.60s%n", mutant, scenario, seed, harm.get());
                return;
            }
        }
        throw new AssertionError(mutant + " did no harm in " + MUTANT_SEEDS + " schedules");
    }

    @ParameterizedTest
    @EnumSource(names = {"GATEWAY", "SHARE", "FENCE"})
    void aLostActiveHostIsReplacedWithinASecondOfItsLease(Scenario scenario) {
        for (long seed = 1; seed <= 50; seed++) {
            PairSimulation sim = settled(seed, scenario);
            sim.alpha.kill(true);
            sim.faults.keepOff();
            sim.pass(sim.timers.lease().plusSeconds(1));
            assertTrue(
                    sim.beta.instances.stream().allMatch(instance -> instance.serving),
                    "seed " + seed + ": " + sim.beta);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"GATEWAY", "SHARE", "OPERATOR", "FENCE"})
    void theActiveNodeKeepsItsLeaseWhenTheStandbyIsLost(Scenario scenario) {
        for (long seed = 1; seed <= 50; seed++) {
            PairSimulation sim = settled(seed, scenario);
            sim.beta.kill(true);
            sim.faults.keepOff();
            for (long millis = 0; millis < 2 * sim.timers.lease().toMillis(); millis += 10) {
                sim.pass(Duration.ofMillis(10));
                assertTrue(sim.alpha.instances.get(0).mayServe(), "seed " + seed);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"false, 100, 700", "true, 100, 700", "false, 0, 90000", "true, 0, 90000"})
    void aSurvivorThatPausesTakesTheGatewayVote(boolean wasActive, int afterMillis, int millis) {
        for (long seed = 1; seed <= 20; seed++) {
            PairSimulation sim = settled(seed, Scenario.GATEWAY);
            PairNode survivor = wasActive ? sim.alpha : sim.beta;
            survivor.peer().kill(true);
            sim.pass(Duration.ofMillis(afterMillis));
            survivor.hung = true;
            sim.pass(Duration.ofMillis(millis));
            survivor.resume();
            sim.pass(sim.timers.lease().multipliedBy(2).plusSeconds(3));
            assertTrue(
                    survivor.instances.stream().allMatch(PairInstance::acknowledgesWrites),
                    "seed " + seed + ": " + survivor);
            survivor.instances.forEach(PairInstance::checkComplete);
        }
    }

    /** A device that was silent may be another one, which has a copy of the table. */
    @ParameterizedTest
    @CsvSource({"NONE, TOGETHER", "UNBROKEN, ALONE"})
    void aNodeDoesNotVoteOnADeviceThatWasSilent(CastingMutant mutant, CastingRole role) {
        for (long seed = 1; seed <= 10; seed++) {
            PairSimulation sim = new PairSimulation(seed, Scenario.GATEWAY, mutant, false);
            sim.start();
            sim.alpha.kill(true);
            sim.beta.gatewayLost = true;
            sim.pass(Duration.ofSeconds(2));
            sim.beta.gatewayLost = false;
            sim.pass(Duration.ofSeconds(3));
            assertEquals(role, sim.beta.casting.record.role(), "seed " + seed);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theNodeWithoutAFirewallWinsTheGatewayVote(boolean atKeeper) {
        for (long seed = 1; seed <= 50; seed++) {
            PairSimulation sim = settled(seed, Scenario.GATEWAY);
            PairNode blocked = atKeeper ? sim.alpha : sim.beta;
            blocked.firewalled = true;
            sim.pass(sim.timers.lease().plusSeconds(3));
            assertTrue(
                    blocked.peer().instances.stream().allMatch(PairInstance::acknowledgesWrites),
                    "seed " + seed + ": " + blocked.peer());
        }
    }

    @Test
    void whileTheTokensDoNotWorkOnlyTheKeeperGoesOnAlone() {
        for (long seed = 1; seed <= 10; seed++) {
            PairSimulation sim = settled(seed, Scenario.GATEWAY);
            List<PairNode> nodes = List.of(sim.alpha, sim.beta);
            nodes.forEach(node -> node.casting.arbiterLost = true);
            sim.pass(Duration.ofSeconds(8));
            sim.beta.kill(true);
            sim.pass(Duration.ofSeconds(2));
            assertEquals(Arbiter.OPERATOR, sim.alpha.casting.record.arbiter(), "seed " + seed);
            assertEquals(CastingRole.ALONE, sim.alpha.casting.record.role(), "seed " + seed);
            nodes.forEach(node -> node.casting.arbiterLost = false);
            sim.beta.start();
            sim.settle();
            assertEquals(Arbiter.GATEWAY, sim.alpha.casting.record.arbiter(), "seed " + seed);
        }
    }

    @ParameterizedTest
    @CsvSource({"GATEWAY, false", "GATEWAY, true", "SHARE, false", "SHARE, true", "FENCE, true"})
    void anActiveNodeWhoseDiskFailsForGoodIsReplaced(Scenario scenario, boolean hangs) {
        for (long seed = 1; seed <= 30; seed++) {
            PairSimulation sim = settled(seed, scenario);
            sim.faults.keepOff();
            sim.alpha.casting.diskFull = !hangs;
            sim.alpha.casting.diskHangs = hangs;

            sim.pass(sim.timers.lease().plusSeconds(scenario == Scenario.FENCE ? 12 : 3));

            assertTrue(
                    sim.beta.instances.stream().allMatch(instance -> instance.serving),
                    "seed " + seed + ": " + sim.alpha + "; " + sim.beta);
            sim.beta.instances.forEach(PairInstance::checkComplete);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "SHARE, true, 0",
        "SHARE, false, 0",
        "SHARE, true, 1",
        "FENCE, true, 1",
        "FENCE, false, 1"
    })
    void theSurvivorServesAlthoughItLosesItsGatewayToo(
            Scenario scenario, boolean wasActive, int gapSeconds) {
        for (long seed = 1; seed <= 20; seed++) {
            PairSimulation sim = settled(seed, scenario);
            PairNode survivor = wasActive ? sim.alpha : sim.beta;
            sim.faults.keepOff();

            survivor.peer().kill(true);
            survivor.gatewayLost = true;
            if (gapSeconds > 0) {
                sim.pass(Duration.ofSeconds(gapSeconds));
                survivor.gatewayLost = false;
            }
            sim.pass(sim.timers.lease().multipliedBy(2).plusSeconds(4));

            assertTrue(
                    survivor.instances.stream().allMatch(instance -> instance.serving),
                    "seed " + seed + ": " + survivor);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void withAShareTheNodeThatStillHasItsGatewayWins(boolean shareFailsAtFirst) {
        for (long seed = 1; seed <= 50; seed++) {
            PairSimulation sim = settled(seed, Scenario.SHARE);

            sim.alpha.gatewayLost = true;
            sim.world.cut("alpha", "beta");
            sim.world.cut("beta", "alpha");
            sim.alpha.casting.arbiterLost = shareFailsAtFirst;
            sim.beta.casting.arbiterLost = shareFailsAtFirst;
            sim.pass(sim.timers.lease().plus(sim.world.between(5_000, 7_000)));
            sim.alpha.casting.arbiterLost = false;
            sim.beta.casting.arbiterLost = false;
            sim.pass(Duration.ofSeconds(3));

            assertEquals(CastingRole.ALONE, sim.beta.casting.record.role(), "seed " + seed);
        }
    }

    @Test
    void aNodeWhoseDiskFailsKeepsServingIfThePeerCannotGetTheVote() {
        for (long seed = 1; seed <= 30; seed++) {
            PairSimulation sim = settled(seed, Scenario.OPERATOR);
            sim.alpha.casting.diskFull = true;

            sim.pass(Duration.ofSeconds(20));

            PairInstance instance = sim.alpha.instances.get(0);
            assertTrue(instance.serving && instance.mayServe(), "seed " + seed);
        }
    }

    /** The loser of a split is ordered to go on alone again, before it has joined the next term. */
    @Test
    void theWinnerOfASplitKeepsItsRowsThroughASecondWrongOrder() {
        PairSimulation sim = new PairSimulation(8521, Scenario.SPLIT, CastingMutant.NONE, false);
        assertEquals(Optional.empty(), violation(sim::run));
    }

    @Test
    void aNodeWhoseVoterMissedTheKeepersLeasesDoesNotTakeThem() {
        assertOnlyTheMutantDoesHarm(
                CastingMutant.WAIT_AFTER_WELCOME,
                Scenario.SHARE,
                sim -> {
                    sim.beta.casting.diskFull = true;
                    sim.beta.casting.member.registerFailed();
                    sim.alpha.listsLost = true;
                    sim.pass(sim.timers.lease().plusSeconds(2));
                    sim.beta.casting.diskFull = false;
                    sim.passUntil(sim::isTogether, Duration.ofSeconds(5));
                    sim.alpha.unplugged = true;
                });
    }

    /** For rules that only a sequence of faults needs, which random schedules rarely produce. */
    private static void assertOnlyTheMutantDoesHarm(
            CastingMutant mutant, Scenario scenario, Consumer<PairSimulation> faults) {
        Function<CastingMutant, List<String>> harm =
                rules ->
                        LongStream.rangeClosed(1, 40)
                                .mapToObj(seed -> new PairSimulation(seed, scenario, rules, false))
                                .flatMap(
                                        sim ->
                                                violation(
                                                        () -> {
                                                            sim.start();
                                                            faults.accept(sim);
                                                            sim.pass(
                                                                    sim.timers
                                                                            .lease()
                                                                            .plusSeconds(2));
                                                        })
                                                        .stream())
                                .toList();
        assertEquals(List.of(), harm.apply(CastingMutant.NONE));
        assertNotEquals(List.of(), harm.apply(mutant));
    }

    private static PairSimulation settled(long seed, Scenario scenario) {
        PairSimulation sim = new PairSimulation(seed, scenario, CastingMutant.NONE, false);
        sim.start();
        sim.pass(sim.world.between(1_000, 2_000));
        return sim;
    }

    private static Optional<String> violation(Runnable schedule) {
        try {
            schedule.run();
            return Optional.empty();
        } catch (Checks.Violation e) {
            return Optional.of(e.getMessage());
        }
    }
}
