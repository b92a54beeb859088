package io.understudy.node.service;

import java.time.Duration;

/** When a service is looked at next, in nanoseconds of the monotonic clock. */
final class ProbePace {

    private static final long FIRST_NANOS = Duration.ofMillis(10).toNanos();
    private static final long START_NANOS = Duration.ofMillis(50).toNanos();
    private static final long SELDOM_NANOS = Duration.ofSeconds(5).toNanos();
    private static final long SHARED_NANOS = Duration.ofMillis(500).toNanos();

    private ProbePace() {}

    /** Often at first, then less and less: most work within a moment, or take their time. */
    static long whileStarting(long now, long launched) {
        return now + Math.min(START_NANOS, Math.max(FIRST_NANOS, (now - launched) / 2));
    }

    /** For a service that says why it does not work, which may last. */
    static long whileWaiting(long now, long launched) {
        return now + Math.min(SHARED_NANOS, Math.max(START_NANOS, (now - launched) / 10));
    }

    /** Services that are seldom probed are so together, never later than each would be alone. */
    static long whileRunning(long now, long interval) {
        long next = now + interval;
        return interval < SELDOM_NANOS ? next : next - Math.floorMod(next, SHARED_NANOS);
    }
}
