package io.understudy.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.function.ObjLongConsumer;
import org.junit.jupiter.api.Test;

class StartupProgressTest {

    private static long nanos(long second) {
        return Duration.ofSeconds(second).toNanos();
    }

    /** Returns the second in which a start is given up that does {@code step} every second. */
    private static long givenUpAt(ObjLongConsumer<StartupProgress> step) {
        StartupProgress progress = new StartupProgress(0);
        long second = 0;
        while (second < 10_000 && !progress.hasStalled(nanos(second))) {
            step.accept(progress, second++);
        }
        return second;
    }

    @Test
    void aStarvedServerIsWaitedForUntilItStopsUsingCpu() {
        // 2 % of a core, for the twelve seconds that a start takes.
        assertEquals(
                600 + 181,
                givenUpAt(
                        (progress, second) ->
                                progress.booting(
                                        "alpha",
                                        Duration.ofSeconds(Math.min(second / 50, 12)),
                                        nanos(second))));
    }

    @Test
    void aLoopingServerIsGivenUp() {
        assertEquals(
                120 + 181,
                givenUpAt(
                        (progress, second) ->
                                progress.booting(
                                        "alpha", Duration.ofSeconds(second), nanos(second))));
    }

    @Test
    void statesThatRepeatAreNoProgress() {
        assertEquals(
                1 + 181,
                givenUpAt(
                        (progress, second) ->
                                progress.reached(second % 2 == 0 ? "up" : "down", nanos(second))));
    }

    @Test
    void endlessProgressEndsAtTheTotalLimit() {
        assertEquals(
                1801,
                givenUpAt((progress, second) -> progress.reached("step " + second, nanos(second))));
    }
}
