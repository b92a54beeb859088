package io.understudy.host.guard;

import io.understudy.core.instance.InstanceName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Until when each instance's lease holds. Used under the guard's lock. */
public final class LeaseEnds {

    /** With less left the kernel is told of a renewal at once. */
    private static final long ENOUGH_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Map<InstanceName, Long> leases = new HashMap<>();

    /** The deadlines that the guard has obtained itself, while they are the later ones. */
    private final Map<InstanceName, Long> renewed = new HashMap<>();

    /** The leases whose end {@link #takeExpired} has reported. */
    private final Set<InstanceName> expired = new HashSet<>();

    /**
     * Sets a lease.
     *
     * @param validUntilNanos 0: none
     * @return whether something is to be done about it at once: not if a lease goes on that was far
     *     from its end, as hundreds do several times a second
     */
    boolean set(InstanceName instance, long validUntilNanos, long now) {
        expired.remove(instance);
        if (validUntilNanos == 0) {
            renewed.remove(instance);
            return leases.remove(instance) != null;
        }
        renewed.computeIfPresent(instance, (name, own) -> own - validUntilNanos > 0 ? own : null);
        long until = renewed.getOrDefault(instance, validUntilNanos);
        Long before = leases.put(instance, until);
        return before == null || until - before < 0 || before - now < ENOUGH_NANOS;
    }

    /** Extends a lease by the guard's own renewal, unless it has run out. */
    void renew(InstanceName instance, long validUntilNanos, long now) {
        if (isValid(instance, now) && validUntilNanos - leases.get(instance) > 0) {
            leases.put(instance, validUntilNanos);
            renewed.put(instance, validUntilNanos);
        }
    }

    /** Has a lease run out now, without a report by {@link #takeExpired}. */
    void end(InstanceName instance, long now) {
        leases.put(instance, now);
        renewed.remove(instance);
        expired.add(instance);
    }

    /** Makes every deadline earlier by time that the clock has not counted. */
    void shorten(long nanos) {
        leases.replaceAll((instance, until) -> until - nanos);
        renewed.replaceAll((instance, until) -> until - nanos);
    }

    Map<InstanceName, Long> renewed() {
        return Map.copyOf(renewed);
    }

    /** Returns whether the lease has run out, once for each time that it does. */
    boolean takeExpired(InstanceName instance, long now) {
        return leases.containsKey(instance) && !isValid(instance, now) && expired.add(instance);
    }

    List<InstanceName> takeExpired(long now) {
        List<InstanceName> over = new ArrayList<>(leases.keySet());
        over.removeIf(instance -> !takeExpired(instance, now));
        return over;
    }

    void clear() {
        leases.clear();
        renewed.clear();
        expired.clear();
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
