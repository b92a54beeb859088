package io.understudy.backup.cold;

import io.understudy.backup.preflight.Preflight;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.view.PreflightView;
import io.understudy.core.view.TasksView.TaskKind;
import io.understudy.core.view.TasksView.TaskOutcome;
import io.understudy.core.view.TasksView.TaskResult;
import io.understudy.node.access.NodeAccess;
import io.understudy.node.task.ScheduledTask;
import io.understudy.node.task.ScheduledTask.Timing;
import io.understudy.os.threads.Threads;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;

/** The preflight checks of both nodes, which the active node repeats daily. */
final class Comparisons implements AutoCloseable {
    private static final long INTERVAL = Duration.ofDays(1).toNanos();

    /**
     * The checks load both hosts, and open an H2 file that the starting service is about to open.
     */
    private static final long DELAY_AFTER_TAKEOVER = Duration.ofMinutes(5).toNanos();

    private final NodeAccess node;
    private final ExecutorService thread = Threads.blocking("understudy-preflight", 1);
    private final Map<InstanceName, Long> activeSince = new ConcurrentHashMap<>();
    private final Map<InstanceName, Long> dueAt = new ConcurrentHashMap<>();

    private final Preflight preflight;
    private final Map<InstanceName, PreflightView> seen = new ConcurrentHashMap<>();

    Comparisons(NodeAccess node, Preflight preflight) {
        this.node = node;
        this.preflight = preflight;
    }

    Optional<PreflightView> of(InstanceName instance) {
        return Optional.ofNullable(seen.get(instance));
    }

    /** Looks now; one at a time, as two would measure each other. */
    synchronized PreflightView look(InstanceConfiguration instance) {
        PreflightView view = preflight.look(instance);
        seen.put(instance.name(), view);
        return view;
    }

    List<ScheduledTask> tasks(List<InstanceConfiguration> instances) {
        activeSince.keySet().removeIf(instance -> !node.serves(instance));
        return instances.stream().filter(one -> node.serves(one.name())).map(this::task).toList();
    }

    private ScheduledTask task(InstanceConfiguration instance) {
        InstanceName name = instance.name();
        long now = node.nanos().getAsLong();
        long wait =
                Math.max(
                        activeSince.computeIfAbsent(name, any -> now) + DELAY_AFTER_TAKEOVER - now,
                        dueAt.getOrDefault(name, now) - now);
        return new ScheduledTask(
                TaskKind.PREFLIGHT,
                name.value(),
                Timing.unscheduled(node.wall().getZone()).alsoIn(Duration.ofNanos(wait)),
                of(name).map(
                                view ->
                                        new TaskResult(
                                                view.passed()
                                                        ? TaskOutcome.DONE
                                                        : TaskOutcome.FAILED,
                                                view.time(),
                                                null)),
                (due, waited) -> {
                    thread.execute(() -> look(instance));
                    dueAt.put(name, now + INTERVAL);
                });
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
