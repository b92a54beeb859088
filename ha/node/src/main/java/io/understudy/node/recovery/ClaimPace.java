package io.understudy.node.recovery;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * The pace at which a node learns of free leases, and so claims them. Hundreds of instances that
 * begin in the same moment would leave no processor for the renewals of the first ones. Safe for
 * several threads.
 */
final class ClaimPace {

    private static final long APART = Duration.ofMillis(25).toNanos();

    /** So many go without waiting. */
    private static final int AT_ONCE = 8;

    private final LongSupplier nanos;
    private long freeAt;

    ClaimPace(LongSupplier nanos) {
        this.nanos = nanos;
        this.freeAt = nanos.getAsLong();
    }

    /** Returns how long the next one waits. */
    synchronized Duration next() {
        long now = nanos.getAsLong();
        freeAt = (freeAt - now > 0 ? freeAt : now) + APART;
        return Duration.ofNanos(Math.max(0, freeAt - now - AT_ONCE * APART));
    }
}
