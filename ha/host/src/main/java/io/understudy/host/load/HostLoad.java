package io.understudy.host.load;

import io.understudy.os.process.SessionWeight;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * Extends the limits of health checks while this host is overloaded, because a slow answer then
 * says nothing about a service or a disk. Lease deadlines must never use it. There is one for the
 * process; until a node calls {@link #sample}, it changes nothing.
 */
public final class HostLoad {
    public static final HostLoad THIS_HOST = new HostLoad();
    public static final Duration SAMPLE_INTERVAL = Duration.ofMillis(500);

    /** Services get this long to work off their backlog. */
    private static final Duration RECOVERY = Duration.ofSeconds(5);

    /** Longer than the start of a large application. */
    private static final Duration LASTING = Duration.ofSeconds(30);

    private static final int SEVERE_FACTOR = 5;
    private static final int STARVING_FACTOR = 3;

    private final SessionWeight weight = new SessionWeight();
    private LoadCounters last;
    private long seenAt;
    private long calmAt;
    private volatile Optional<Overload> overload = Optional.empty();
    private volatile Optional<Overload> lasting = Optional.empty();

    HostLoad() {}

    /** Reads the kernel's counters, and adjusts this node's CPU weight. */
    public synchronized void sample() {
        try {
            add(LoadCounters.read(Path.of("/proc"), System.nanoTime()));
            weight.set(factor(overload) >= STARVING_FACTOR);
        } catch (IOException | RuntimeException e) {
            reset();
            System.getLogger(HostLoad.class.getName())
                    .log(System.Logger.Level.DEBUG, "the host's load is unknown", e);
        }
    }

    /** Returns to the usual limits and CPU weight. */
    public synchronized void reset() {
        overload = Optional.empty();
        lasting = Optional.empty();
        last = null;
        weight.set(false);
    }

    /** Returns whether threads queue for the CPU at this moment. Needs no samples. */
    public static boolean isCpuContended() {
        try {
            return LoadCounters.read(Path.of("/proc"), 0).runnablePerCore()
                    >= STARVING_FACTOR * LoadCounters.TOLERATED_QUEUE;
        } catch (IOException | RuntimeException unknown) {
            return false;
        }
    }

    synchronized void add(LoadCounters now) {
        Optional<Overload> found = Optional.ofNullable(last).flatMap(now::overloadSince);
        last = now;
        if (factor(found) >= factor(overload) || now.nanos() - seenAt > RECOVERY.toNanos()) {
            overload = found;
            seenAt = now.nanos();
        }
        if (factor(overload) < SEVERE_FACTOR) {
            calmAt = now.nanos();
        }
        lasting = overload.filter(any -> now.nanos() - calmAt > LASTING.toNanos());
    }

    private static int factor(Optional<Overload> overload) {
        return overload.map(Overload::factor).orElse(1);
    }

    /** Returns a health check's limit for the present load. */
    public Duration extend(Duration limit) {
        return limit.multipliedBy(factor(overload));
    }

    /** Returns an overload that is severe and has lasted. */
    public Optional<Overload> lasting() {
        return lasting;
    }
}
