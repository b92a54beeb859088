package io.understudy.core.capacity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;

/** Properties of the forecast, on random histories with a sample every half hour. */
class DiskForecastTest {

    private static final int SEEDS = 200;
    private static final int DAY = 48;
    private static final long STEP = Duration.ofMinutes(30).toMillis();

    /** Returns the forecast after each sample. */
    private static List<Optional<Duration>> forecasts(int samples, IntToDoubleFunction usage) {
        NavigableMap<Long, Double> history = new TreeMap<>();
        List<Optional<Duration>> all = new ArrayList<>();
        for (int i = 0; i < samples; i++) {
            double used = usage.applyAsDouble(i);
            history.put(i * STEP, used);
            all.add(DiskForecast.timeLeft(history, i * STEP, used));
        }
        return all;
    }

    private static boolean warns(Optional<Duration> left) {
        return left.isPresent() && left.get().toDays() < 5;
    }

    @Test
    void steadyGrowthIsForecastAfterSixHoursAndAJumpDoesNotChangeItsRate() {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            double rate = 0.001 + random.nextDouble(0.004);
            int jumpAt = random.nextInt(2 * DAY);
            IntToDoubleFunction usage = i -> 0.1 + i * rate + (i >= jumpAt ? 0.3 : 0);
            List<Optional<Duration>> all = forecasts(2 * DAY, usage);
            assertTrue(all.subList(0, 12).stream().allMatch(Optional::isEmpty), "seed " + seed);
            for (int i = 12; i < all.size(); i++) {
                assertEquals(
                        (1 - usage.applyAsDouble(i)) / rate,
                        (double) all.get(i).orElseThrow().toMillis() / STEP,
                        0.1,
                        "seed " + seed);
            }
        }
    }

    @Test
    void aResyncOfUpToTwoHoursANightlyBackupAndNoiseGiveNoWarning() {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            int resyncAt = random.nextInt(7 * DAY);
            double length = 1 + random.nextInt(4);
            int backupAt = random.nextInt(DAY);
            IntToDoubleFunction usage =
                    i ->
                            0.3
                                    + 0.3 * Math.max(0, Math.min(1, (i - resyncAt) / length))
                                    + (i % DAY == backupAt ? 0.2 : 0)
                                    + random.nextDouble(0.001);
            assertTrue(
                    forecasts(7 * DAY, usage).stream().noneMatch(DiskForecastTest::warns),
                    "seed " + seed);
        }
    }

    @Test
    void logsThatAreDeletedEachNightGiveNoWarningAfterTheFirstDay() {
        assertTrue(
                forecasts(7 * DAY, i -> 0.6 + (i % DAY) * 0.005).stream()
                        .skip(DAY)
                        .noneMatch(DiskForecastTest::warns));
    }

    @Test
    void nightlyBackupsThatPileUpAreForecast() {
        assertEquals(
                Optional.of(Duration.ofDays(2).toHours()),
                forecasts(7 * DAY, i -> Math.floorDiv(i, DAY) * 0.125)
                        .get(7 * DAY - 1)
                        .map(left -> left.plusSeconds(1).toHours()));
    }
}
