package io.understudy.backup.transfer;

import java.util.Optional;

/**
 * Spreads bytes evenly over time. What was not used is not saved up, so a link is never filled for
 * longer than one {@link #SLICE} takes. For one thread.
 */
final class Pace {

    /** Slices of this many bytes are sent without a pause in between. */
    static final int SLICE = 32 << 10;

    private final long bytesPerSecond;
    private long free;
    private boolean begun;

    /**
     * @param megabits per second (10^6 bits); empty: as fast as it goes
     */
    Pace(Optional<Integer> megabits) {
        this.bytesPerSecond = megabits.map(m -> m * 125_000L).orElse(0L);
    }

    /** Returns how many of {@code left} bytes to send at once. */
    int slice(int left) {
        return bytesPerSecond == 0 ? left : Math.min(left, SLICE);
    }

    /**
     * Returns how many nanoseconds to wait before sending.
     *
     * @param bytes how many will be sent then
     * @param now monotonic
     */
    long pause(int bytes, long now) {
        if (bytesPerSecond == 0) {
            return 0;
        }
        if (!begun || free - now < 0) {
            free = now;
            begun = true;
        }
        long pause = free - now;
        free += bytes * 1_000_000_000L / bytesPerSecond;
        return pause;
    }
}
