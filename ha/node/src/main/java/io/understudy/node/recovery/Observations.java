package io.understudy.node.recovery;

import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.database.DatabaseFacts;
import io.understudy.core.files.DirectoryFacts;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.recovery.Event;
import io.understudy.core.service.ServiceFacts;
import io.understudy.node.instance.InstanceParts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Looks at databases and services of the instances here, and tells their loops what is new. An
 * instance with databases is looked at all the time, one without only tells by itself.
 */
final class Observations {

    /** What was last observed of an instance here. */
    record Observed(
            List<DatabaseFacts> databases,
            List<ServiceFacts> services,
            List<DirectoryFacts> files) {
        static final Observed NOTHING = new Observed(List.of(), List.of(), List.of());

        /** Returns the databases and directories, as the recovery sees them. */
        List<DatabaseFacts> replicas() {
            return Stream.concat(databases.stream(), files.stream().map(DirectoryFacts::asReplica))
                    .toList();
        }
    }

    /** From one round to the next. */
    static final Duration EVERY = Duration.ofMillis(200);

    private static final System.Logger LOG = System.getLogger(Observations.class.getName());
    private static final int ROUNDS_PER_SECOND = 5;
    private static final long STUCK_NANOS = Duration.ofSeconds(20).toNanos();

    private final Map<InstanceName, InstanceLoop> loops;
    private final ScheduledExecutorService timer;
    private final Executor workers;
    private final LongSupplier nanos;
    private final Runnable changed;
    private final Function<InstanceConfiguration, Optional<NodeName>> holderOf;
    private final Map<InstanceName, Observed> observed = new ConcurrentHashMap<>();
    private final Map<InstanceName, Long> observingSince = new ConcurrentHashMap<>();
    private final Set<InstanceName> telling = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean sweeping = new AtomicBoolean();
    private volatile long lastRound;
    private int rounds;

    /**
     * @param timer must not be held up
     * @param changed told when anything observed is not as it was
     * @param holderOf returns the node that holds an instance of another group
     */
    Observations(
            Map<InstanceName, InstanceLoop> loops,
            ScheduledExecutorService timer,
            Executor workers,
            LongSupplier nanos,
            Runnable changed,
            Function<InstanceConfiguration, Optional<NodeName>> holderOf) {
        this.loops = loops;
        this.timer = timer;
        this.workers = workers;
        this.nanos = nanos;
        this.lastRound = nanos.getAsLong();
        this.changed = changed;
        this.holderOf = holderOf;
    }

    Observed of(InstanceName instance) {
        return observed.getOrDefault(instance, Observed.NOTHING);
    }

    /** Returns false while the timer or an observation is stuck. */
    boolean isCurrent() {
        long now = nanos.getAsLong();
        return now - lastRound < STUCK_NANOS
                && observingSince.values().stream().allMatch(since -> now - since < STUCK_NANOS);
    }

    void forget(InstanceName instance) {
        observed.remove(instance);
    }

    /**
     * Looks at all; those without databases are looked at in one go, and seldom if all that changes
     * is told anyway.
     */
    void all() {
        lastRound = nanos.getAsLong();
        List<InstanceName> quick = new ArrayList<>();
        boolean second = rounds % ROUNDS_PER_SECOND == 0;
        boolean seldom = rounds++ % (ROUNDS_PER_SECOND * secondsApart(loops.size())) == 0;
        for (InstanceLoop loop : loops.values()) {
            InstanceName instance = loop.settings().instance();
            InstanceParts parts = loop.parts();
            if (parts.instance().hasReplicatedData()) {
                // An observation may be waiting for a database that stops or is promoted.
                tell(instance, loop);
                soon(instance);
            } else if (seldom
                    || second && parts.hasOnBoth()
                    || parts.databaseOwner().isPresent()
                    || parts.volumes().watches()
                    || !observed.containsKey(instance)) {
                quick.add(instance);
            }
        }
        if (quick.isEmpty() || !sweeping.compareAndSet(false, true)) {
            return;
        }
        try {
            workers.execute(() -> sweep(quick));
        } catch (RejectedExecutionException full) {
            sweeping.set(false);
        }
    }

    /**
     * Returns after how many seconds all instances are gone through again without a cause: twenty a
     * second, so that this costs an idle node the same however many it has.
     */
    static int secondsApart(int instances) {
        return Math.max(1, instances / 20);
    }

    private void sweep(List<InstanceName> instances) {
        try {
            instances.forEach(this::observe);
        } finally {
            sweeping.set(false);
        }
    }

    /** One observation of an instance at a time: a database that hangs must not use up workers. */
    void soon(InstanceName instance) {
        if (observingSince.putIfAbsent(instance, nanos.getAsLong()) != null) {
            return;
        }
        try {
            workers.execute(
                    () -> {
                        try {
                            observe(instance);
                        } finally {
                            observingSince.remove(instance);
                        }
                    });
        } catch (RejectedExecutionException full) {
            observingSince.remove(instance);
        }
    }

    private void observe(InstanceName instance) {
        InstanceLoop loop = loops.get(instance);
        if (loop == null) {
            return;
        }
        InstanceParts parts = loop.parts();
        tell(instance, loop);
        Observed now = new Observed(parts.databases(), parts.services(), parts.files().facts());
        Observed before = observed.put(instance, now);
        if (!loops.containsKey(instance)) {
            observed.remove(instance);
            return;
        }
        List<DatabaseFacts> replicas =
                Stream.concat(now.replicas().stream(), parts.differences().stream()).toList();
        if (before == null || !replicas.isEmpty() || !before.files().isEmpty()) {
            loop.post(new Event.Databases(replicas));
        }
        if (before == null || !before.services().equals(now.services())) {
            loop.post(new Event.Services(now.services()));
        }
        if (!now.equals(before)) {
            changed.run();
        }
        parts.volumes()
                .failsIn()
                .filter(rest -> rest.compareTo(EVERY) < 0)
                .ifPresent(rest -> again(instance, rest));
    }

    /** Writes the services' state file apart from the observation, which a disk must not block. */
    private void tell(InstanceName instance, InstanceLoop loop) {
        if (!loop.parts().hasOnBoth() || !telling.add(instance)) {
            return;
        }
        try {
            workers.execute(
                    () -> {
                        try {
                            loop.parts().tell(loop.situation().lease().holder(), holderOf);
                        } finally {
                            telling.remove(instance);
                        }
                    });
        } catch (RejectedExecutionException full) {
            telling.remove(instance);
        }
    }

    /** A volume counts as failed sooner than at the next round: the outage has begun long ago. */
    private void again(InstanceName instance, Duration rest) {
        try {
            timer.schedule(() -> soon(instance), rest.toNanos(), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException ended) {
            LOG.log(System.Logger.Level.DEBUG, "volumes are looked at no more: the node stops");
        }
    }
}
