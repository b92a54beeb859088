package io.understudy.host.volume;

import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.core.config.service.Probe;
import io.understudy.host.child.Children;
import io.understudy.host.load.HostLoad;
import io.understudy.host.thread.CommonBeat;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.function.LongSupplier;

/**
 * The volumes that this node watches. What several instances ask about is checked once. It owns no
 * thread. Safe for use by several threads.
 */
public final class Volumes implements AutoCloseable {

    private static final Duration TICK = Duration.ofMillis(100);

    private static final Duration PATIENCE = Duration.ofSeconds(1);

    /** One slow write, as during a backup, is no alarm. */
    private static final Duration ALARM_AFTER = Duration.ofSeconds(5);

    private final Children children;
    private final Executor workers;
    private final LongSupplier nanos;
    private final VolumeListener listener;
    private final String mark;
    private final Map<String, Handle> watched = new LinkedHashMap<>();
    private final ScheduledExecutorService timer;
    private ScheduledFuture<?> ticking;
    private boolean closed;

    /**
     * Watches nothing yet, and does not tick before it does.
     *
     * @param mark keeps the files of several nodes on one volume apart
     * @param timer its tasks here never block
     * @param workers its tasks here take milliseconds
     * @param listener hears of space and of failures, on the timer's thread
     */
    public Volumes(
            Children children,
            String mark,
            ScheduledExecutorService timer,
            Executor workers,
            LongSupplier nanos,
            VolumeListener listener) {
        this.children = children;
        this.mark = mark;
        this.workers = workers;
        this.nanos = nanos;
        this.listener = listener;
        this.timer = timer;
    }

    /** A watched volume, for all who use it: the watching ends when the last has closed it. */
    public final class Handle implements AutoCloseable {
        private final String key;
        private final VolumeCheck check;
        private final SpaceLevel.Watch level;
        private final FailureNews failure = new FailureNews();
        private int users;
        private volatile int usedPercent;
        private volatile Optional<Phrase> lastingProblem = Optional.empty();

        private Handle(String key, Probe.Volume volume, Duration interval) {
            this.key = key;
            this.level = new SpaceLevel.Watch(volume);
            this.check =
                    new VolumeCheck(
                            volume.directory(), mark, interval, PATIENCE, children, workers, nanos);
        }

        /** Returns what is known of the volume. */
        public VolumeState state() {
            return check.state();
        }

        @Override
        public void close() {
            synchronized (watched) {
                if (--users == 0) {
                    watched.remove(key);
                    check.close();
                    beat();
                }
            }
        }
    }

    /**
     * Watches a volume as an operator configured it.
     *
     * @param interval from one check to the next
     */
    public Handle watch(Probe.Volume volume, Duration interval) {
        return hold(volume + " " + interval, volume, interval);
    }

    /**
     * Watches the volume that holds {@code directory}; one check for all who ask about it. It
     * writes to the parent if that is on the same volume, since the directory may go with its user.
     */
    public Handle watchDevice(Path directory) {
        Path parent = existing(directory.toAbsolutePath().getParent());
        Path own = existing(directory);
        Path there = device(parent).equals(device(own)) ? parent : own;
        return hold(
                "device " + device(there),
                Probe.Volume.of(there.toString()),
                Probe.Volume.SHORTEST);
    }

    private Handle hold(String key, Probe.Volume volume, Duration interval) {
        synchronized (watched) {
            Handle one = watched.computeIfAbsent(key, k -> new Handle(k, volume, interval));
            one.users++;
            beat();
            return one;
        }
    }

    /** Ticks while something is watched; under the lock of what is. */
    private void beat() {
        boolean wanted = !closed && !watched.isEmpty();
        if (wanted && ticking == null) {
            ticking = CommonBeat.every(timer, TICK, this::tick);
        } else if (!wanted && ticking != null) {
            ticking.cancel(false);
            ticking = null;
        }
    }

    private static Path existing(Path directory) {
        Path there = directory.toAbsolutePath();
        while (there.getParent() != null && !Files.isDirectory(there)) {
            there = there.getParent();
        }
        return there;
    }

    private static String device(Path directory) {
        try {
            return String.valueOf(Files.getAttribute(directory, "unix:dev"));
        } catch (IOException | UnsupportedOperationException e) {
            return directory.toString();
        }
    }

    /** Returns the volumes that are failing or filling up, without touching a disk. */
    public List<Fault> faults(String node) {
        List<Fault> faults = new ArrayList<>();
        for (Handle one : handles()) {
            String directory = one.check.directory();
            one.lastingProblem
                    .map(
                            why ->
                                    Fault.of(
                                            "VOLUME_FAILED",
                                            Severity.ALARM,
                                            node,
                                            directory,
                                            why.asClause()))
                    .ifPresent(fault -> faults.add(fault.onNode(node).about(directory)));
            SpaceLevel level = one.level.current();
            if (level != SpaceLevel.NORMAL) {
                Severity severity =
                        level == SpaceLevel.CRITICAL ? Severity.ALARM : Severity.WARNING;
                faults.add(
                        Fault.of(
                                        "VOLUME_" + level,
                                        severity,
                                        node,
                                        directory,
                                        one.usedPercent,
                                        one.level.normalBelow())
                                .onNode(node)
                                .about(directory));
            }
        }
        return faults;
    }

    private List<Handle> handles() {
        synchronized (watched) {
            return List.copyOf(watched.values());
        }
    }

    private void tick() {
        for (Handle one : handles()) {
            one.check.tick();
            tell(one);
        }
    }

    private void tell(Handle one) {
        VolumeState state = one.check.state();
        if (one.failure.isNews(state.problem().isPresent(), nanos.getAsLong())) {
            listener.writable(one.check.directory(), state.problem());
        }
        if (state.failsIn(ALARM_AFTER, HostLoad.THIS_HOST::extend, nanos.getAsLong())
                .filter(Duration::isZero)
                .isPresent()) {
            one.lastingProblem = state.problem();
        } else if (!one.failure.isFailing()) {
            one.lastingProblem = Optional.empty();
        }
        if (state.usedPercent().isPresent()) {
            int used = state.usedPercent().getAsInt();
            one.usedPercent = used;
            String directory = one.check.directory();
            one.level.at(used).ifPresent(level -> listener.space(directory, level, used));
        }
    }

    /** Ends the watching; a check that hangs is left to the kernel. */
    @Override
    public void close() {
        synchronized (watched) {
            closed = true;
            watched.values().forEach(one -> one.check.close());
            beat();
        }
    }
}
