package io.understudy.core.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.recovery.Mutant;
import io.understudy.core.recovery.OperatorAction;
import io.understudy.core.recovery.Settings;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two simulated nodes whose service that runs on both of them fails for minutes. */
@Tag("simulator")
class ServiceFailoverTest {

    private static final Duration MOVE = Duration.ofSeconds(8);
    private static final Duration LONG = Duration.ofMinutes(3);

    private static Simulation pair(boolean automaticFailback) {
        Simulation sim =
                LongStream.range(1, 2_000)
                        .mapToObj(seed -> new Simulation(seed, Mutant.NONE, false))
                        .filter(one -> one.onBoth && one.automatic && !one.lastCopy)
                        .filter(one -> one.data == Settings.Data.CONTINUE && !one.continues)
                        .filter(one -> one.automaticFallback == automaticFailback)
                        .findFirst()
                        .orElseThrow();
        sim.boot();
        sim.client();
        sim.pass(MOVE);
        return sim;
    }

    private static void assertMoves(Simulation sim, String... to) {
        assertEquals(List.of(to), sim.checks.moved.stream().map(m -> m.to().value()).toList());
        assertTrue(sim.checks.settled());
        sim.checks.finalContent();
    }

    @Test
    void theInstanceMovesOnceAndFailsBackOnlyAfterTheRepair() {
        Simulation sim = pair(true);
        sim.alpha.radiusFails = true;
        sim.pass(MOVE);
        assertMoves(sim, "beta");

        sim.pass(LONG);
        assertMoves(sim, "beta");

        sim.alpha.radiusFails = false;
        sim.pass(MOVE.multipliedBy(2));
        assertMoves(sim, "beta", "alpha");
    }

    @Test
    void aServiceThatFailsWhereverItIsActiveMovesItOnce() {
        Simulation sim = pair(false);
        sim.alpha.radiusFailsWhileActive = true;
        sim.beta.radiusFailsWhileActive = true;
        sim.pass(LONG);

        assertMoves(sim, "beta");
    }

    @Test
    void anAutomaticFailbackThatEndedInTheSameFailureIsNotRepeated() {
        Simulation sim = pair(true);
        sim.alpha.radiusFailsWhileActive = true;
        sim.pass(LONG);

        assertMoves(sim, "beta", "alpha", "beta");
    }

    @Test
    void aSwitchoverToAFailedServiceIsRefused() {
        Simulation sim = pair(false);
        sim.beta.radiusFails = true;
        sim.pass(Duration.ofSeconds(1));
        sim.operator(sim.alpha, OperatorAction.SWITCHOVER, false);
        sim.pass(MOVE);

        assertMoves(sim);
    }
}
