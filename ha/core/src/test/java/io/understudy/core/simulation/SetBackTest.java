package io.understudy.core.simulation;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.recovery.Mutant;
import io.understudy.core.recovery.Settings;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Both nodes lose power, and one returns with the disk of a snapshot. */
@Tag("simulator")
class SetBackTest {
    private static Stream<Simulation> pairs() {
        return LongStream.range(1, 1000)
                .mapToObj(seed -> new Simulation(seed, Mutant.NONE, false))
                .filter(one -> one.isUsual() && one.data == Settings.Data.CONTINUE)
                .limit(40);
    }

    private static void setBack(Simulation sim, SimNode node) {
        sim.boot();
        sim.client();
        sim.pass(sim.world.between(8_000, 10_000));
        Runnable revert = node.copy.snapshot();
        sim.pass(sim.world.between(2_000, 6_000));
        sim.alpha.powerOff();
        sim.beta.powerOff();
        revert.run();
        sim.pass(sim.world.between(100, 5_000));
        node.peerNode().boot();
        sim.pass(sim.world.between(0, 300));
        node.boot();
        sim.pass(Simulation.SETTLE_BOUND);
        assertTrue(sim.checks.settled(), "seed " + sim.seed);
        sim.checks.finalContent();
    }

    @Test
    void thePairSettlesWithEveryAcknowledgedWrite() {
        pairs().forEach(sim -> setBack(sim, sim.world.chance(0.7) ? sim.alpha : sim.beta));
    }

    @Test
    void withoutTheComparisonWritesAreLost() {
        assertThrows(
                Checks.Violation.class,
                () ->
                        pairs().forEach(
                                        sim -> {
                                            sim.comparesHistories = false;
                                            setBack(sim, sim.alpha);
                                        }));
    }
}
