package io.understudy.host.volume;

import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;

/**
 * What is known of a volume.
 *
 * @param known whether a check has ever ended, or hung for long enough to say so
 * @param problem one sentence if it cannot be written
 * @param refused whether the problem is an error of the write, which no overload explains
 * @param badSince since when, on the monotonic clock in ns; of use only with a problem
 * @param usedPercent of what others than root may fill; empty while unknown
 * @param latencyNanos how long the last check took, its process's start included; 0 while unknown
 */
public record VolumeState(
        boolean known,
        Optional<Phrase> problem,
        boolean refused,
        long badSince,
        OptionalInt usedPercent,
        long latencyNanos) {

    static final VolumeState UNKNOWN =
            new VolumeState(false, Optional.empty(), false, 0, OptionalInt.empty(), 0);

    /**
     * Returns for how long a problem must still last until the volume counts as failed.
     *
     * @param delay how long a problem may last
     * @param underLoad extends that for a write that is only slow
     * @param now on the monotonic clock in ns
     * @return empty without a problem; zero once it has lasted long enough
     */
    Optional<Duration> failsIn(Duration delay, UnaryOperator<Duration> underLoad, long now) {
        long allowed = (refused ? delay : underLoad.apply(delay)).toNanos();
        return problem.map(bad -> Duration.ofNanos(Math.max(0, badSince + allowed - now)));
    }
}
