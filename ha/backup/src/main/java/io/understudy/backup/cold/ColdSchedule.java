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
import io.understudy.node.access.NodeAccess;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The clockwork of the node that serves an instance: begins runs, and raises an alarm where a copy
 * is late, a run was missed, or service began with old data.
 */
final class ColdSchedule {

    private static final System.Logger LOG = System.getLogger(ColdSchedule.class.getName());
    private static final Duration AGES_EVERY = Duration.ofMinutes(1);
    private static final Duration AGES_WHILE_LATE = Duration.ofSeconds(10);

    /**
     * Since when this node serves, with which schedule, and from when the newest set was that it
     * had then: the other node's runs are known by what came of them.
     */
    private record Duty(
            Instant since,
            String schedule,
            Optional<Instant> scheduledSince,
            Optional<Instant> came) {}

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
    private volatile Instant configured = Instant.MAX;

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

    /** A changed schedule counts from now on, however late the next look is. */
    void configured() {
        configured = node.wall().instant();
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
            Duty duty = duty(instance, plan, now);
            if (plan.mode() != CopyPlan.Mode.OFF) {
                Cold.all(instance).forEach(cold -> scheduled.add(key(cold)));
                schedule(instance, plan, duty, now);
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

    private Duty duty(InstanceConfiguration instance, CopyPlan plan, Instant now) {
        Duty before = duties.get(instance.name());
        if (before == null) {
            tookOver(instance, now);
            Optional<Instant> came = views.newestHere(instance.name());
            before = new Duty(now, plan.schedule(), Optional.empty(), came);
        } else if (!before.schedule().equals(plan.schedule())) {
            Instant changed = configured.isBefore(now) ? configured : now;
            before = new Duty(before.since(), plan.schedule(), Optional.of(changed), before.came());
        }
        duties.put(instance.name(), before);
        return before;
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

    private void schedule(InstanceConfiguration instance, CopyPlan plan, Duty duty, Instant now) {
        ZonedDateTime here = now.atZone(zone(plan));
        Schedule schedule = Schedule.of(plan.schedule());
        Optional<Instant> begun = begun(instance.name(), duty);
        Due due = Due.of(schedule, begun, duty.since(), plan.makeUp(), here);
        Optional<ZonedDateTime> time = due.missed();
        if (time.isPresent() && !time.get().equals(missed.put(instance.name(), time.get()))) {
            String missedAt = time.get().toOffsetDateTime().toString();
            Map<String, String> details =
                    Map.of("node", node.node().name().value(), "time", missedAt);
            node.tell(Optional.of(instance.name()), "WARNING", "COPY_MISSED", details);
        }
        if (due.now() && !scheduler.busy(instance.name())) {
            begin(instance, plan);
        }
    }

    private Optional<Instant> begun(InstanceName instance, Duty duty) {
        Optional<Instant> run =
                scheduler.runs().of(instance).stream()
                        .filter(r -> r.request().kind() == CopyRequest.Kind.BACKUP)
                        .map(Run::begun)
                        .findFirst();
        return Stream.of(run, duty.came(), duty.scheduledSince())
                .flatMap(Optional::stream)
                .max(Instant::compareTo);
    }

    private void begin(InstanceConfiguration instance, CopyPlan plan) {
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
        try {
            scheduler.begin(Run.begin(node, request, wanted));
        } catch (IOException e) {
            LOG.log(System.Logger.Level.ERROR, "the run by schedule cannot be kept", e);
        }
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
