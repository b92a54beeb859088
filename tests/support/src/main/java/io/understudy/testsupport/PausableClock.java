package io.understudy.testsupport;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * A monotonic clock in nanoseconds that a test can pause. No deadline passes while it is paused,
 * however late the test is scheduled.
 */
public final class PausableClock implements LongSupplier {

    private final long maxStep;
    private long now = System.nanoTime();
    private long readAt = now;
    private boolean paused;

    public PausableClock() {
        this(Duration.ofDays(1));
    }

    /** Advances by at most {@code maxStep} between two readings, and so hides a stalled host. */
    public PausableClock(Duration maxStep) {
        this.maxStep = maxStep.toNanos();
    }

    @Override
    public synchronized long getAsLong() {
        long real = System.nanoTime();
        now += paused ? 0 : Math.min(real - readAt, maxStep);
        readAt = real;
        return now;
    }

    public synchronized void pause() {
        getAsLong();
        paused = true;
    }

    /** Continues from the time that it shows. */
    public synchronized void resume() {
        getAsLong();
        paused = false;
    }

    public synchronized void advance(Duration time) {
        now += time.toNanos();
    }
}
