package io.understudy.cli.compare;

import java.util.concurrent.TimeUnit;

/** Spaces packets evenly. Time that went unused does not allow a burst later. */
final class Pacer {

    private final long intervalNanos;
    private long nextNanos;

    Pacer(int perSecond, long nowNanos) {
        this.intervalNanos = TimeUnit.SECONDS.toNanos(1) / perSecond;
        this.nextNanos = nowNanos;
    }

    /** Reserves the next slot, and returns how many nanoseconds away it is. */
    long reserve(long nowNanos) {
        long wait = Math.max(0, nextNanos - nowNanos);
        nextNanos = nowNanos + wait + intervalNanos;
        return wait;
    }
}
