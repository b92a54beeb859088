package io.understudy.core.copy;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * How old the newest good copy of a database is: what a failover now would lose.
 *
 * @param level whether that is as it should be
 * @param age never negative; empty: there is no copy
 */
public record CopyAge(Level level, Optional<Duration> age) {

    /** How the age is to be taken. */
    public enum Level {
        /** Young enough. */
        GOOD,
        /** Older than allowed. */
        LATE,
        /** There is no good copy yet. */
        NONE,
        /** The database is not copied, by choice. */
        OFF
    }

    /**
     * Looks at the newest good copy.
     *
     * @param copied whether the database is to be copied at all
     * @param newest the moment whose data it holds; empty: there is none. One ahead of {@code now},
     *     by another node's clock, is as new as can be
     * @param lateAfter the age from which there is an alarm
     * @param now the time
     */
    public static CopyAge of(
            boolean copied, Optional<Instant> newest, Duration lateAfter, Instant now) {
        Optional<Duration> age =
                newest.map(n -> n.isAfter(now) ? Duration.ZERO : Duration.between(n, now));
        if (!copied) {
            return new CopyAge(Level.OFF, age);
        }
        Level level =
                age.map(a -> a.compareTo(lateAfter) < 0 ? Level.GOOD : Level.LATE)
                        .orElse(Level.NONE);
        return new CopyAge(level, age);
    }
}
