package io.understudy.backup.cold;

import io.understudy.backup.api.CopyRequest;
import io.understudy.backup.run.Run;
import io.understudy.core.config.database.ColdDatabase;
import io.understudy.core.config.database.CopyPlan;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.copy.CopyAge;
import io.understudy.core.copy.Due;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import io.understudy.core.time.DurationText;
import io.understudy.core.time.Schedule;
import io.understudy.core.view.CopiesView;
import io.understudy.core.view.CopyRunView;
import io.understudy.core.view.TasksView.TaskKind;
import io.understudy.core.view.TasksView.TaskOutcome;
import io.understudy.core.view.TasksView.TaskResult;
import io.understudy.node.access.NodeAccess;
import io.understudy.node.face.RefusedException;
import io.understudy.node.task.ScheduledTask;
import io.understudy.node.task.ScheduledTask.Timing;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The backup tasks of the instances that this node serves. Also reports a late backup, and a
 * takeover with old data.
 */
final class ColdSchedule {

    private static final System.Logger LOG = System.getLogger(ColdSchedule.class.getName());
    private static final Duration AGES_EVERY = Duration.ofMinutes(1);
    private static final Duration AGES_WHILE_LATE = Duration.ofSeconds(10);

    /**
     * Since when this node serves, and from when the newest set was that it had then: the other
     * node's runs are known by what came of them.
     */
    private record Duty(Instant since, Optional<Instant> came) {}

    private final NodeAccess node;
    private final Places places;
    private final RunScheduler scheduler;
    private final CopyViews views;
    private final LastCopyReceiver lastCopies;
    private final Map<InstanceName, Long> tenures = new ConcurrentHashMap<>();
    private final Map<InstanceName, Duty> duties = new ConcurrentHashMap<>();
    private final Map<InstanceName, ZonedDateTime> missed = new ConcurrentHashMap<>();
    private final Map<String, Duration> late = new ConcurrentHashMap<>();
    private Instant agesSeen = Instant.MIN;

    ColdSchedule(
            NodeAccess node,
            Places places,
            RunScheduler scheduler,
            CopyViews views,
            LastCopyReceiver lastCopies) {
        this.lastCopies = lastCopies;
        this.node = node;
        this.places = places;
        this.scheduler = scheduler;
        this.views = views;
    }

    /** To be called every second. */
    void look() {
        Instant now = node.wall().instant();
        Duration interval = late.isEmpty() ? AGES_EVERY : AGES_WHILE_LATE;
        boolean ages = agesSeen.isBefore(now.minus(interval)) || agesSeen.isAfter(now);
        agesSeen = ages ? now : agesSeen;
        Set<String> scheduled = new HashSet<>();
        for (InstanceConfiguration instance : places.instances()) {
            if (!node.serves(instance.name())) {
                duties.remove(instance.name());
                continue;
            }
            if (!duties.containsKey(instance.name()) && !onRecord(instance)) {
                continue;
            }
            CopyPlan plan = instance.copies().orElseThrow();
            Duty duty = duty(instance, now);
            if (plan.mode() != CopyPlan.Mode.OFF) {
                Cold.all(instance).forEach(cold -> scheduled.add(key(cold)));

                if (ages) {
                    ages(instance, plan, duty, now);
                }
            }
        }
        late.keySet().retainAll(scheduled);
    }

    /**
     * Cold databases may be added to an instance whose services run already: what these write is
     * this node's own all the same. Without that on record nothing is done, and it is tried again.
     */
    private boolean onRecord(InstanceConfiguration instance) {
        try {
            node.served().beginning(instance, new Epoch(node.epoch(instance.name())));
            return true;
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.ERROR,
                    "it cannot be put on record that this node serves " + instance.name(),
                    e);
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private Duty duty(InstanceConfiguration instance, Instant now) {
        if (!duties.containsKey(instance.name())) {
            tookOver(instance, now);
            duties.put(instance.name(), new Duty(now, views.newestHere(instance.name())));
        }
        return duties.get(instance.name());
    }

    /** An operator is told how old the data is with which this node takes over. */
    private void tookOver(InstanceConfiguration instance, Instant now) {
        Long epoch = node.epoch(instance.name());
        if (epoch.equals(tenures.put(instance.name(), epoch))) {
            // The services were started again after a failed last copy.
            return;
        }
        for (Cold cold : Cold.all(instance)) {
            Optional<Instant> taken = views.restored(instance.name(), cold.name());
            boolean current = lastCopies.isCurrent(instance.name(), cold.name());
            if (taken.isPresent() && cold.database().engine().replaces() && !current) {
                tellAge(cold, "COPY_BEHIND", Duration.between(taken.get(), now));
            }
        }
        lastCopies.forget(instance.name());
    }

    List<ScheduledTask> tasks() {
        List<ScheduledTask> tasks = new ArrayList<>();
        for (InstanceConfiguration instance : places.instances()) {
            Duty duty = duties.get(instance.name());
            CopyPlan plan = instance.copies().orElseThrow();
            if (duty != null && node.serves(instance.name()) && plan.mode() != CopyPlan.Mode.OFF) {
                tasks.add(task(instance, plan, duty));
            }
        }
        return tasks;
    }

    private ScheduledTask task(InstanceConfiguration instance, CopyPlan plan, Duty duty) {
        Optional<Run> run =
                scheduler.runs().of(instance.name()).stream()
                        .filter(one -> one.request().kind() == CopyRequest.Kind.BACKUP)
                        .findFirst();
        Optional<Instant> begun =
                Stream.concat(run.map(Run::begun).stream(), duty.came().stream())
                        .max(Instant::compareTo);
        Optional<TaskResult> last =
                Optional.ofNullable(missed.get(instance.name()))
                        .map(ZonedDateTime::toInstant)
                        .filter(time -> !plan.makeUp() && time.isAfter(begun.orElse(Instant.MIN)))
                        .map(
                                time ->
                                        TaskResult.of(
                                                TaskOutcome.SKIPPED,
                                                time,
                                                Phrase.of("task.not-made-up")))
                        .or(
                                () ->
                                        run.filter(one -> begun.equals(Optional.of(one.begun())))
                                                .map(ColdSchedule::result))
                        .or(() -> begun.map(time -> TaskResult.of(TaskOutcome.DONE, time, null)));
        return new ScheduledTask(
                TaskKind.DATABASE_BACKUP,
                instance.name().value(),
                Timing.of(plan.schedule(), zone(plan), begun, duty.since()),
                last,
                (due, waited) -> start(instance, plan, due));
    }

    private static TaskResult result(Run run) {
        CopyRunView view = run.view();
        TaskOutcome end = view.state().equals("DONE") ? TaskOutcome.DONE : TaskOutcome.FAILED;
        return TaskResult.of(
                run.ended() ? end : TaskOutcome.RUNNING,
                run.begun(),
                view.parts().stream()
                        .map(CopyRunView.Part::problem)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(null));
    }

    private void start(InstanceConfiguration instance, CopyPlan plan, ZonedDateTime due)
            throws RefusedException, IOException {
        boolean isMissed = due.plus(Due.ON_TIME).toInstant().isBefore(node.wall().instant());
        if (isMissed && !due.equals(missed.put(instance.name(), due))) {
            node.tell(
                    Optional.of(instance.name()),
                    "WARNING",
                    "COPY_MISSED",
                    Map.of(
                            "node",
                            node.node().name().value(),
                            "time",
                            due.toOffsetDateTime().toString()));
        }
        if (isMissed && !plan.makeUp()) {
            return;
        }
        if (scheduler.busy(instance.name())) {
            throw ScheduledTask.waiting("task.busy");
        }
        List<String> wanted =
                plan.databases().stream()
                        .filter(ColdDatabase::backup)
                        .map(ColdDatabase::name)
                        .toList();
        CopyRequest request =
                new CopyRequest(
                        CopyRequest.Kind.BACKUP,
                        instance.name(),
                        wanted,
                        Optional.empty(),
                        false,
                        Run.SCHEDULE);
        scheduler.begin(Run.begin(node, request, wanted));
    }

    private void ages(InstanceConfiguration instance, CopyPlan plan, Duty duty, Instant now) {
        Optional<CopyViews.Answer> there = views.there(instance);
        for (CopiesView.Database database : views.databases(instance, now, there)) {
            Cold cold = new Cold(instance, plan, plan.database(database.name()).orElseThrow());
            if (there.isEmpty()
                    && database.backup()
                    && cold.standbyOf(node.node().name()).isPresent()) {
                // Only the standby knows the age, and its absence is an alarm of its own.
                continue;
            }
            boolean waited = duty.since().plus(plan.lateAfter()).isBefore(now);
            boolean alarm =
                    CopyAge.Level.LATE.name().equals(database.level())
                            || (CopyAge.Level.NONE.name().equals(database.level()) && waited);
            Duration age =
                    database.ageSeconds() == null
                            ? Duration.between(duty.since(), now)
                            : Duration.ofSeconds(database.ageSeconds());
            if (!alarm || standbyBackedUpRecently(cold, now)) {
                late.remove(key(cold));
            } else if (late.put(key(cold), age) == null) {
                tellAge(cold, "COPY_LATE", age);
            }
        }
    }

    /** After a move, the standby's last restore may be old although its data is not. */
    private boolean standbyBackedUpRecently(Cold cold, Instant now) {
        Instant limit = now.minus(cold.plan().lateAfter());
        return views.sets(cold).stream()
                .anyMatch(
                        set ->
                                !set.from().equals(set.node())
                                        && Instant.parse(set.taken()).isAfter(limit));
    }

    private static String key(Cold cold) {
        return cold.instance() + "/" + cold.name();
    }

    /** Returns how long a database that this node serves has had no good backup, if too long. */
    Optional<Duration> overdue(Cold cold) {
        return Optional.ofNullable(late.get(key(cold)));
    }

    private void tellAge(Cold cold, String code, Duration age) {
        Duration shown = (age.isNegative() ? Duration.ZERO : age).truncatedTo(ChronoUnit.SECONDS);
        cold.tell(node, "ALARM", code, Map.of("age", DurationText.format(shown)));
    }

    /** Returns when the next run begins by schedule. */
    Optional<ZonedDateTime> next(CopyPlan plan) {
        return plan.mode() == CopyPlan.Mode.OFF
                ? Optional.empty()
                : Schedule.of(plan.schedule()).next(node.wall().instant().atZone(zone(plan)));
    }

    /** Returns by whose clocks a plan is meant. */
    ZoneId zone(CopyPlan plan) {
        return plan.zone().orElse(node.wall().getZone());
    }
}
