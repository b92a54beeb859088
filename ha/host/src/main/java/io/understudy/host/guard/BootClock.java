package io.understudy.host.guard;

import com.sun.jna.Library;
import com.sun.jna.Native;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Measures for how long this host has been suspended. {@code CLOCK_BOOTTIME} goes on during a
 * suspend, and {@link System#nanoTime()} does not: clock_gettime(2). Thread-safe.
 */
public final class BootClock {

    private static final System.Logger LOG = System.getLogger(BootClock.class.getName());
    private static final int CLOCK_BOOTTIME = 7;
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    /** A smaller difference may come from reading the two clocks one after the other. */
    private static final long NOISE = TimeUnit.MILLISECONDS.toNanos(2);

    private static final int READINGS = 5;

    /** Null where the C library cannot be called. */
    private final Clocks clocks = load();

    private long suspended;

    /** A {@code timespec} is two longs on the supported platforms. */
    interface Clocks extends Library {
        int clock_gettime(int clock, long[] time);

        int clock_nanosleep(int clock, int flags, long[] time, long[] left);
    }

    /** Loads the C library and reads once, so that no lease waits for that. */
    public BootClock() {
        suspendedNanos();
    }

    private static Clocks load() {
        try {
            return Native.load("c", Clocks.class);
        } catch (LinkageError e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "a suspend of this host cannot be noticed ({0}); disable suspend on it",
                    e.getMessage());
            return null;
        }
    }

    /** Returns the total time of all suspends since the boot. It never falls. */
    public long suspendedNanos() {
        long measured = clocks == null ? 0 : measure();
        synchronized (this) {
            if (measured - suspended > NOISE) {
                suspended = measured;
            }
            return suspended;
        }
    }

    /** A delay between the two readings only lowers the result, so it never feigns a suspend. */
    private long measure() {
        long[] boot = new long[2];
        long most = 0;
        for (int i = 0; i < READINGS; i++) {
            long before = System.nanoTime();
            clocks.clock_gettime(CLOCK_BOOTTIME, boot);
            long after = System.nanoTime();
            most = Math.max(most, boot[0] * SECOND + boot[1] - after);
            if (after - before < NOISE / 2) {
                break;
            }
        }
        return most;
    }

    /** Sleeps for at most {@code time}, of which a suspend is a part. Not interruptible. */
    void sleep(Duration time) {
        if (clocks == null) {
            LockSupport.parkNanos(time.toNanos());
        } else {
            long[] span = {time.getSeconds(), time.getNano()};
            clocks.clock_nanosleep(CLOCK_BOOTTIME, 0, span, new long[2]);
        }
    }
}
