package io.understudy.node.task;

import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.core.time.Schedule;
import io.understudy.core.view.TasksView.TaskOutcome;
import io.understudy.core.view.TasksView.TaskResult;
import io.understudy.core.view.TasksView.TaskView;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Starts the tasks of this node when they are due. Thread-safe. */
public final class TaskScheduler {
    private static final Duration OVERDUE = Duration.ofHours(1);

    private final String node;
    private final Supplier<Instant> wall;
    private final LongSupplier nanos;
    private final List<Source> sources = new CopyOnWriteArrayList<>();
    private final AtomicBoolean ticking = new AtomicBoolean();

    private record Source(Supplier<List<ScheduledTask>> tasks, Map<String, TaskState> states) {}

    private record Planned(ScheduledTask task, TaskState state, Optional<ZonedDateTime> next) {}

    public TaskScheduler(String node, Supplier<Instant> wall, LongSupplier nanos) {
        this.node = node;
        this.wall = wall;
        this.nanos = nanos;
    }

    /**
     * Adds a feature, which lists without blocking the tasks that this node is responsible for at
     * present.
     */
    public void register(Supplier<List<ScheduledTask>> tasks) {
        sources.add(new Source(tasks, new HashMap<>()));
    }

    /** Starts what is due. Returns at once while an earlier call is running. */
    public void tick() {
        if (ticking.compareAndSet(false, true)) {
            try {
                sources.forEach(this::startDue);
            } finally {
                ticking.set(false);
            }
        }
    }

    private void startDue(Source source) {
        try {
            for (Planned one : plan(source)) {
                one.next()
                        .filter(time -> !time.toInstant().isAfter(wall.get()))
                        .ifPresent(due -> start(one, due));
            }
        } catch (RuntimeException e) {
            // The other features go on. faults() throws the same, which raises an alarm.
            System.getLogger(TaskScheduler.class.getName())
                    .log(System.Logger.Level.DEBUG, "cannot list tasks", e);
        }
    }

    private void start(Planned one, ZonedDateTime due) {
        try {
            one.task().starter().start(due, one.state().waited(nanos.getAsLong()));
            one.state().started(wall.get());
        } catch (RefusedException e) {
            one.state().refused(e.message());
        } catch (IOException | RuntimeException e) {
            one.state().refused(Phrase.cause(e));
        }
    }

    private List<Planned> plan(Source source) {
        synchronized (source.states()) {
            Instant now = wall.get();
            List<ScheduledTask> tasks = source.tasks().get();
            source.states()
                    .keySet()
                    .retainAll(tasks.stream().map(ScheduledTask::id).collect(Collectors.toSet()));
            List<Planned> planned = new ArrayList<>();
            for (ScheduledTask task : tasks) {
                TaskState state =
                        source.states()
                                .computeIfAbsent(
                                        task.id(), id -> new TaskState(task.timing(), now));
                planned.add(
                        new Planned(
                                task, state, state.next(task.timing(), now, nanos.getAsLong())));
            }
            return planned;
        }
    }

    private Stream<Planned> all() {
        return sources.stream().flatMap(source -> plan(source).stream());
    }

    /** Returns the tasks of this node that have run or will run. */
    public List<TaskView> views() {
        return all().filter(one -> one.next().isPresent() || one.task().last().isPresent())
                .map(this::view)
                .toList();
    }

    private TaskView view(Planned one) {
        ScheduledTask task = one.task();
        Schedule schedule = task.timing().schedule();
        return new TaskView(
                task.kind(),
                task.instance(),
                node,
                schedule.isOff() ? null : schedule.toString(),
                task.timing().zone().getId(),
                one.next()
                        .map(time -> time.toInstant().truncatedTo(ChronoUnit.SECONDS).toString())
                        .orElse(null),
                one.state().waitingFor().orElse(null),
                task.last().orElse(null));
    }

    /** Returns the overdue and the skipped tasks, even if nobody calls {@link #tick}. */
    public List<Fault> faults() {
        return all().flatMap(one -> whyLate(one).map(why -> fault(one.task(), why)).stream())
                .toList();
    }

    private Optional<Phrase> whyLate(Planned one) {
        if (one.state().waited(nanos.getAsLong()).compareTo(OVERDUE) > 0) {
            return Optional.of(one.state().waitingFor().orElse(Phrase.of("task.no-timer")));
        }
        return one.task()
                .last()
                .filter(last -> last.outcome() == TaskOutcome.SKIPPED && one.next().isPresent())
                .map(TaskResult::problem);
    }

    /** Not an alarm of the instance, which would keep its rehearsal from being made up. */
    private Fault fault(ScheduledTask task, Phrase why) {
        return Fault.of(
                        "TASK_OVERDUE",
                        Severity.WARNING,
                        Phrase.of("task.kind." + task.kind()),
                        Objects.requireNonNullElse(task.instance(), node),
                        why.asSentence())
                .about(task.id());
    }
}
