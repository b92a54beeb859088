package io.understudy.core.capacity;

import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;

/**
 * Estimates when a disk will be full. Only sustained growth counts: the lowest usage must have
 * risen in four of the last five steps from hour to hour, or from day to day. A backup or a resync
 * affects fewer steps, however large it is.
 */
public final class DiskForecast {

    private static final int PERIODS = 6;
    private static final long HOUR = Duration.ofHours(1).toMillis();
    private static final long DAY = Duration.ofDays(1).toMillis();

    private DiskForecast() {}

    /**
     * Returns the time left; empty without sustained growth, or with less than six hours of data.
     *
     * @param history the used share from 0 to 1, by time in milliseconds; at least hourly
     * @param used the share now
     */
    public static Optional<Duration> timeLeft(
            NavigableMap<Long, Double> history, long now, double used) {
        if (history.floorKey(now - PERIODS * HOUR) == null) {
            return Optional.empty();
        }
        double hourly = growthPerMilli(history, now, HOUR);
        Map.Entry<Long, Double> yesterday = history.floorEntry(now - DAY);
        if (yesterday != null) {
            // What grows by day and is deleted at night does not fill the disk.
            hourly = Math.min(hourly, (used - yesterday.getValue()) / DAY);
        }
        double growth = Math.max(hourly, growthPerMilli(history, now, DAY));
        return growth > 0
                ? Optional.of(Duration.ofMillis((long) ((1 - used) / growth)))
                : Optional.empty();
    }

    /** Returns the second smallest step, so that one cleanup does not hide a trend. */
    private static double growthPerMilli(
            NavigableMap<Long, Double> history, long now, long period) {
        double[] lowest = new double[PERIODS];
        for (int age = 0; age < PERIODS; age++) {
            long end = now - age * period;
            Collection<Double> samples = history.subMap(end - period, false, end, true).values();
            if (samples.isEmpty()) {
                return 0;
            }
            lowest[age] = Collections.min(samples);
        }
        double[] steps = new double[PERIODS - 1];
        Arrays.setAll(steps, age -> lowest[age] - lowest[age + 1]);
        Arrays.sort(steps);
        return steps[1] / period;
    }
}
