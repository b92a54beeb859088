package io.understudy.core.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.casting.CastingMutant;
import io.understudy.core.casting.CastingRecord;
import io.understudy.core.lease.Epoch;
import io.understudy.core.recovery.Mutant;
import io.understudy.core.recovery.Phase;
import io.understudy.core.simulation.PairSimulation.Scenario;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Short outages and pauses keep the processes, and every wait that this needs has an end. */
@Tag("simulator")
class HiccupTest {

    private static final int RUNS = 20;

    private static List<Simulation> withWitness(Mutant mutant) {
        return LongStream.iterate(1, seed -> seed + 1)
                .mapToObj(seed -> new Simulation(seed, mutant, false))
                .filter(Simulation::isUsual)
                .limit(RUNS)
                .map(HiccupTest::started)
                .toList();
    }

    private static Simulation started(Simulation sim) {
        sim.boot();
        sim.client();
        sim.pass(sim.world.between(7_000, 8_000));
        assertEquals(Phase.ACTIVE, sim.alpha.situation.phase());
        return sim;
    }

    private static List<PairSimulation> pairs(Scenario scenario, Mutant mutant) {
        return LongStream.iterate(1, seed -> seed + 1)
                .mapToObj(
                        seed ->
                                new PairSimulation(
                                        seed, scenario, CastingMutant.NONE, mutant, false))
                .filter(sim -> !sim.alpha.oldRelease && !sim.beta.oldRelease && !sim.directLink)
                .limit(RUNS)
                .map(HiccupTest::started)
                .toList();
    }

    private static PairSimulation started(PairSimulation sim) {
        sim.start();
        sim.pass(sim.world.between(2_000, 3_000));
        return sim;
    }

    private static boolean serves(SimNode node) {
        return node.servicesUp && node.childrenAlive();
    }

    private static void isolate(Simulation sim, SimNode node) {
        for (SimHost other : sim.all()) {
            sim.world.cut(node.name, other.name);
            sim.world.cut(other.name, node.name);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {800, 1_300, 2_000, 30_000})
    void withAWitnessTheSameProcessesServeAfterAnOutageOfAllLinks(int millis) {
        for (Simulation sim : withWitness(Mutant.NONE)) {
            sim.schedule.outage(sim.world.now(), Duration.ofMillis(millis));

            sim.pass(Duration.ofMillis(millis + 500));
            assertTrue(serves(sim.alpha), "seed " + sim.seed);

            sim.pass(Duration.ofSeconds(5));
            assertTrue(sim.checks.settled(), "seed " + sim.seed);
            assertEquals(
                    List.of(1, 0), List.of(sim.alpha.starts, sim.beta.starts), "seed " + sim.seed);
            sim.checks.finalContent();
        }
    }

    @ParameterizedTest
    @CsvSource({"GATEWAY, 5", "GATEWAY, 30", "SHARE, 5", "OPERATOR, 5", "FENCE, 40"})
    void inAPairTheSameProcessesServeAfterAnOutageOfAllLinks(Scenario scenario, int seconds) {
        for (PairSimulation sim : pairs(scenario, Mutant.NONE)) {
            List<Integer> before = starts(sim);

            sim.alpha.unplugged = true;
            sim.beta.unplugged = true;
            sim.pass(Duration.ofSeconds(seconds));
            sim.alpha.unplugged = false;
            sim.beta.unplugged = false;
            sim.pass(Duration.ofSeconds(3));
            sim.settle();

            // The keeper needs no arbiter, and takes over what the other node has frozen.
            int compared = scenario == Scenario.OPERATOR ? 1 : before.size();
            assertEquals(
                    before.subList(0, compared),
                    starts(sim).subList(0, compared),
                    sim.alpha + "; " + sim.beta);
        }
    }

    private static List<Integer> starts(PairSimulation sim) {
        return List.of(sim.alpha, sim.beta).stream()
                .flatMap(node -> node.instances.stream())
                .map(instance -> instance.starts)
                .toList();
    }

    @Test
    void withAWitnessAPauseOfTheManagerWithinItsTimeoutChangesNothing() {
        for (Simulation sim : withWitness(Mutant.NONE)) {
            Epoch epoch = sim.alpha.situation.epoch();
            if (sim.seed % 2 == 0) {
                sim.schedule.killVoter(sim.witness);
            }

            sim.alpha.hung = true;
            sim.world.after(Duration.ofMillis(4_500), sim.alpha::resumeIfHung);

            for (int i = 0; i < 700; i++) {
                sim.pass(Duration.ofMillis(10));
                assertTrue(serves(sim.alpha), "seed " + sim.seed);
            }
            assertEquals(epoch, sim.alpha.situation.epoch());
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"GATEWAY", "SHARE", "OPERATOR", "FENCE"})
    void inAPairAPauseOfTheManagerWithinItsTimeoutChangesNothing(Scenario scenario) {
        for (PairSimulation sim : pairs(scenario, Mutant.NONE)) {
            PairInstance instance = sim.alpha.instances.get(0);

            sim.alpha.hung = true;
            sim.world.after(Duration.ofMillis(4_500), sim.alpha::resume);

            for (int i = 0; i < 900; i++) {
                sim.pass(Duration.ofMillis(10));
                assertTrue(instance.serving && instance.mayServe(), sim.alpha::toString);
            }
            sim.settle();
        }
    }

    @Test
    void aManagerThatHangsForGoodIsReplaced() {
        assertOnlyTheMutantFails(
                Mutant.DELEGATES_FOR_EVER,
                sim -> {
                    sim.alpha.hung = true;
                    sim.pass(sim.timers.managerTimeout().plusSeconds(3));
                    return sim.beta.starts > 0;
                });
    }

    @Test
    void frozenProcessesAreKilledAtTheLimit() {
        assertOnlyTheMutantFails(
                Mutant.STAYS_FROZEN,
                sim -> {
                    isolate(sim, sim.alpha);
                    sim.pass(sim.timers.freezeLimit().minusSeconds(2));
                    assertTrue(sim.alpha.hasProcesses());
                    assertFalse(serves(sim.alpha));
                    sim.pass(Duration.ofSeconds(5));
                    return !sim.alpha.hasProcesses();
                });
    }

    @Test
    void theStandbyTakesOverFromAFrozenPeerThatCannotClaim() {
        assertOnlyTheMutantFails(
                Mutant.WAITS_FOR_EVER,
                sim -> {
                    sim.schedule.outage(sim.world.now(), Duration.ofSeconds(2));
                    sim.pass(Duration.ofSeconds(1));
                    sim.alpha.volumeBad = true;
                    sim.pass(Duration.ofSeconds(5));
                    return serves(sim.beta) && !sim.alpha.hasProcesses();
                });
    }

    private static void assertOnlyTheMutantFails(Mutant mutant, Predicate<Simulation> schedule) {
        assertTrue(withWitness(Mutant.NONE).stream().allMatch(schedule));
        assertFalse(withWitness(mutant).stream().allMatch(schedule));
    }

    @Test
    void processesAreKilledIfThePeerHasServedAndLostItsDisk() {
        pairs(Scenario.GATEWAY, Mutant.NONE).forEach(HiccupTest::loseTheDiskOfATenure);

        Checks.Violation harm =
                assertThrows(
                        Checks.Violation.class,
                        () ->
                                pairs(Scenario.GATEWAY, Mutant.IGNORES_LOST_HISTORY)
                                        .forEach(HiccupTest::loseTheDiskOfATenure));
        assertTrue(harm.getMessage().contains("thaws"), harm::getMessage);
    }

    private static void loseTheDiskOfATenure(PairSimulation sim) {
        sim.alpha.unplugged = true;
        sim.pass(sim.timers.lease().plusSeconds(2));
        assertTrue(sim.beta.instances.get(0).serving);
        sim.beta.kill(true);
        sim.beta.casting.record = CastingRecord.initial(sim.alpha.id);
        sim.beta.instances.forEach(PairInstance::loseDisk);
        sim.beta.start();
        sim.alpha.unplugged = false;
        sim.pass(Duration.ofSeconds(15));
        assertEquals(2, sim.alpha.instances.get(0).starts, sim.alpha::toString);
    }
}
