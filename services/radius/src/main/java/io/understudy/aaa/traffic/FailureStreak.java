package io.understudy.aaa.traffic;

import java.util.concurrent.TimeUnit;

/** The continuing failures of one address in one protocol. Times are monotonic nanoseconds. */
final class FailureStreak {

    /** More than one request with its usual retransmissions. */
    private static final int MIN_FAILURES = 4;

    private static final long MIN_SPAN = TimeUnit.SECONDS.toNanos(8);
    private static final long SILENCE = TimeUnit.MINUTES.toNanos(10);

    /**
     * A success ends the streak only if the failures stop: some requests get through an overload.
     */
    private static final long RECOVERY = TimeUnit.SECONDS.toNanos(5);

    /** Longer than a client takes to retransmit twice, or to fail at the other node. */
    private static final long RETRY_TIME = TimeUnit.SECONDS.toNanos(20);

    private final long first;
    private long last;
    private long endsAt;
    private long failures;
    private long successes;
    private FailureCause cause;

    FailureStreak(long now) {
        first = now;
    }

    void failed(FailureCause why, long now) {
        cause = why;
        last = now;
        endsAt = now + SILENCE;
        failures++;
    }

    void succeeded() {
        successes++;
        endBy(last + (cause == FailureCause.RESPONSES_IGNORED ? RETRY_TIME : RECOVERY));
    }

    /** Ends the streak soon, unless it continues. */
    void expireSoon(long now) {
        endBy(now + RETRY_TIME);
    }

    private void endBy(long time) {
        if (time - endsAt < 0) {
            endsAt = time;
        }
    }

    boolean hasEnded(long now) {
        return now - endsAt >= 0;
    }

    /** Returns whether it is a fault. A few retransmissions among many requests are packet loss. */
    boolean isFault() {
        return failures >= MIN_FAILURES
                && last - first >= MIN_SPAN
                && (cause != FailureCause.RESPONSES_IGNORED || 2 * failures >= successes);
    }

    long failures() {
        return failures;
    }

    FailureCause cause() {
        return cause;
    }
}
