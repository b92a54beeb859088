package io.understudy.backup.cold;

import io.understudy.core.instance.InstanceName;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Decides when the active node runs the daily preflight checks. They wait after a takeover: they
 * load both hosts, and they open an H2 file that the starting service is about to open.
 */
final class PreflightSchedule {

    private static final long INTERVAL = Duration.ofDays(1).toNanos();
    private static final long DELAY_AFTER_TAKEOVER = Duration.ofMinutes(5).toNanos();

    private final LongSupplier nanos;
    private final Map<InstanceName, Long> activeSince = new HashMap<>();
    private final Map<InstanceName, Long> lastStart = new HashMap<>();

    PreflightSchedule(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Returns true once for each run that is due. Call it periodically, also on the standby. */
    synchronized boolean claimRun(InstanceName instance, boolean active) {
        if (!active) {
            activeSince.remove(instance);
            return false;
        }
        long now = nanos.getAsLong();
        Long last = lastStart.get(instance);
        boolean due =
                now - activeSince.computeIfAbsent(instance, any -> now) >= DELAY_AFTER_TAKEOVER
                        && (last == null || now - last > INTERVAL);
        if (due) {
            lastStart.put(instance, now);
        }
        return due;
    }
}
