package io.understudy.host.guard;

import io.understudy.core.instance.InstanceName;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Until when each instance's lease holds. Used under the guard's lock. */
public final class LeaseEnds {

    /** With less left the kernel is told of a renewal at once. */
    private static final long ENOUGH_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Map<InstanceName, Long> leases = new HashMap<>();

    /**
     * Sets a lease.
     *
     * @param validUntilNanos 0: none
     * @return whether something is to be done about it at once: not if a lease goes on that was far
     *     from its end, as hundreds do several times a second
     */
    boolean set(InstanceName instance, long validUntilNanos, long now) {
        if (validUntilNanos == 0) {
            return leases.remove(instance) != null;
        }
        Long before = leases.put(instance, validUntilNanos);
        return before == null || validUntilNanos - before < 0 || before - now < ENOUGH_NANOS;
    }

    void clear() {
        leases.clear();
    }

    boolean isEmpty() {
        return leases.isEmpty();
    }

    OptionalLong validUntil(InstanceName instance) {
        Long until = leases.get(instance);
        return until == null ? OptionalLong.empty() : OptionalLong.of(until);
    }

    boolean isValid(InstanceName instance, long now) {
        Long until = leases.get(instance);
        return until != null && until - now > 0;
    }

    /** Returns whether a lease has run out that was neither renewed nor given up. */
    boolean anyOver(long now) {
        return leases.values().stream().anyMatch(until -> until - now <= 0);
    }

    /** Returns how long until the first of the valid leases of {@code instances} ends. */
    long untilNextEnd(Stream<InstanceName> instances, long now) {
        return instances
                .filter(instance -> isValid(instance, now))
                .mapToLong(instance -> leases.get(instance) - now)
                .min()
                .orElse(Long.MAX_VALUE);
    }
}
