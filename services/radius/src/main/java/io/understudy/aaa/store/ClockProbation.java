package io.understudy.aaa.store;

import java.time.Duration;
import java.time.Instant;

/**
 * Tells whether a wall clock has run evenly for long enough that somebody would have corrected it.
 */
final class ClockProbation {
    private static final Duration LENGTH = Duration.ofDays(3);
    private static final Duration JUMP = Duration.ofHours(1);

    private Instant since = Instant.EPOCH;
    private long sinceNanos;

    /** Returns whether the clock has jumped, which begins the probation again. */
    boolean hasJumped(Instant now, long nanos) {
        boolean jumped =
                Duration.between(since.plusNanos(nanos - sinceNanos), now).abs().compareTo(JUMP)
                        > 0;
        if (jumped) {
            since = now;
            sinceNanos = nanos;
        }
        return jumped;
    }

    boolean isOver(long nanos) {
        return nanos - sinceNanos > LENGTH.toNanos();
    }
}
