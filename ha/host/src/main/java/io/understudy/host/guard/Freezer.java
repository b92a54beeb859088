package io.understudy.host.guard;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import io.understudy.host.address.AddressKeeper;
import io.understudy.host.load.HostLoad;
import io.understudy.host.process.ControlGroup;
import io.understudy.host.process.Enclosure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Freezes the control groups of instances whose lease has run out, and kills them whenever that
 * cannot be relied on. Used under the guard's lock.
 */
final class Freezer {

    private static final System.Logger LOG = System.getLogger(Freezer.class.getName());

    /** Half of the time that a lease leaves for killing. */
    private static final long FREEZE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /**
     * A thread that waits for the CPU freezes before its next instruction. A kill would act no
     * sooner.
     */
    private static final long CONTENDED_FREEZE_NANOS = TimeUnit.SECONDS.toNanos(3);

    private static final long WHILE_FREEZING_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    /** Somebody else, such as systemd, may thaw a group. */
    private static final long WHILE_FROZEN_NANOS = TimeUnit.MILLISECONDS.toNanos(25);

    private final AddressKeeper addresses;
    private final Map<InstanceName, Duration> limits = new HashMap<>();
    private final Map<InstanceName, Frozen> frozen = new HashMap<>();

    /**
     * @param confirmed whether the kernel has reported all groups as frozen
     */
    private record Frozen(
            Epoch epoch,
            List<ControlGroup> groups,
            Set<Long> pids,
            long since,
            boolean confirmed) {}

    Freezer(AddressKeeper addresses) {
        this.addresses = addresses;
    }

    /** Sets for how long an instance may stay frozen; with zero it is killed instead. */
    void setLimit(InstanceName instance, Duration limit) {
        if (limit.isZero()) {
            limits.remove(instance);
        } else {
            limits.put(instance, limit);
        }
    }

    boolean mayFreeze(InstanceName instance) {
        return limits.containsKey(instance) && !frozen.containsKey(instance);
    }

    /** Freezes these enclosures, unless one of them cannot be frozen. */
    void freeze(InstanceName instance, Epoch epoch, List<Enclosure> populated, long now) {
        List<ControlGroup> groups = new ArrayList<>();
        for (Enclosure enclosure : populated) {
            if (!(enclosure instanceof ControlGroup group && group.freeze())) {
                groups.forEach(Enclosure::signal);
                return;
            }
            groups.add(group);
        }
        if (addresses.suspend(instance) || !groups.isEmpty()) {
            Set<Long> pids = new HashSet<>();
            groups.forEach(group -> pids.addAll(group.processes()));
            frozen.put(instance, new Frozen(epoch, groups, pids, now, false));
        }
    }

    FreezeStatus status(InstanceName instance) {
        Frozen state = frozen.get(instance);
        if (state == null) {
            return FreezeStatus.NOT_FROZEN;
        }
        return state.confirmed() ? FreezeStatus.FROZEN : FreezeStatus.FREEZING;
    }

    /** Returns the epoch in which the instance was frozen; empty if it is not. */
    Optional<Epoch> epoch(InstanceName instance) {
        return Optional.ofNullable(frozen.get(instance)).map(Frozen::epoch);
    }

    boolean holds(InstanceName instance, Enclosure enclosure) {
        Frozen state = frozen.get(instance);
        return state != null && state.groups().contains(enclosure);
    }

    boolean holds(GuardedChild child) {
        Frozen state = frozen.get(child.instance());
        return state != null && state.pids().contains(child.process().pid());
    }

    /** Lets the processes run again; false if they are not frozen. */
    boolean thaw(InstanceName instance) {
        if (status(instance) != FreezeStatus.FROZEN) {
            return false;
        }
        frozen.remove(instance).groups().forEach(ControlGroup::thaw);
        LOG.log(System.Logger.Level.INFO, "instance {0} is thawed", instance);
        return true;
    }

    /** Kills the instance's processes if they are frozen. */
    void kill(InstanceName instance, String why) {
        Frozen state = frozen.remove(instance);
        if (state != null) {
            state.groups().forEach(Enclosure::signal);
            addresses.resume(instance);
            LOG.log(
                    System.Logger.Level.WARNING,
                    "killed the frozen instance {0}: {1}",
                    instance,
                    why);
        }
    }

    /** Kills all that is frozen, and forgets the limits. */
    void abandon(String why) {
        List.copyOf(frozen.keySet()).forEach(instance -> kill(instance, why));
        limits.clear();
    }

    /** Checks every frozen instance, and returns after how many nanoseconds to do so again. */
    long check(long now) {
        Map.copyOf(frozen).forEach((instance, state) -> check(instance, state, now));
        return frozen.values().stream()
                .mapToLong(state -> state.confirmed() ? WHILE_FROZEN_NANOS : WHILE_FREEZING_NANOS)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    private void check(InstanceName instance, Frozen state, long now) {
        long age = now - state.since();
        boolean running =
                state.groups().stream()
                        .anyMatch(
                                state.confirmed()
                                        ? ControlGroup::isThawed
                                        : ControlGroup::isRunning);
        if (running && state.confirmed()) {
            kill(instance, "another program has thawed it");
        } else if (running
                && age > FREEZE_NANOS
                && (age > CONTENDED_FREEZE_NANOS || !HostLoad.isCpuContended())) {
            kill(instance, "it did not freeze within 50 ms");
        } else if (age > limits.getOrDefault(instance, Duration.ZERO).toNanos()) {
            kill(instance, "freeze-limit is over");
        } else if (running && age > FREEZE_NANOS) {
            // Another program may have thawed it meanwhile.
            state.groups().forEach(ControlGroup::freeze);
        } else if (!running && !state.confirmed()) {
            frozen.put(
                    instance,
                    new Frozen(state.epoch(), state.groups(), state.pids(), state.since(), true));
            LOG.log(
                    System.Logger.Level.WARNING,
                    "instance {0} is frozen: the lease is over",
                    instance);
        }
    }
}
