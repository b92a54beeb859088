package io.understudy.backup.cluster;

import io.understudy.backup.archive.Passphrase;
import io.understudy.backup.archive.Store;
import io.understudy.backup.run.Run;
import io.understudy.core.alarm.Fault;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.time.Schedule;
import io.understudy.core.view.ClusterBackupView.BackupRunKind;
import io.understudy.core.view.ClusterBackupView.BackupState;
import io.understudy.core.view.TasksView.TaskKind;
import io.understudy.node.access.NodeAccess;
import io.understudy.node.access.StandbyContents;
import io.understudy.node.face.RefusedException;
import io.understudy.node.task.ScheduledTask;
import io.understudy.node.task.ScheduledTask.Timing;
import io.understudy.text.Failure;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The scheduled tasks of cluster backups: backups, repeated uploads, drills and content checks. */
final class BackupTasks {

    /** After a start, the other nodes and the newest plan must be known first. */
    private static final Duration START_DELAY = Duration.ofMinutes(1);

    /** A due backup waits this long for an instance that is starting or moving. */
    private static final Duration AVAILABLE_WITHIN = Duration.ofMinutes(30);

    private static final Duration UPLOAD_AGAIN = Duration.ofMinutes(30);

    /**
     * Each backup for a log pushes an older archive out, so one that did not help is seldom
     * repeated.
     */
    private static final Duration BASE_AGAIN = Duration.ofHours(6);

    private final ClusterTask.Context context;
    private final NodeAccess node;
    private final ArchiveJobs jobs;
    private final RecoveryRequests requests;
    private final PeerStates states;
    private final ContentChecks checks;
    private final long started;
    private final Instant startedAt;

    private volatile Set<String> basedChains = Set.of();
    private volatile long basedAt;
    private volatile List<Fault> repaired = List.of();
    private volatile String uploaded = "";
    private volatile long uploadedAt;
    private volatile boolean archiveIsHere = true;

    BackupTasks(
            ClusterTask.Context context,
            ArchiveJobs jobs,
            RecoveryRequests requests,
            PeerStates states,
            ContentChecks checks) {
        this.checks = checks;
        this.context = context;
        this.node = context.node();
        this.jobs = jobs;
        this.requests = requests;
        this.states = states;
        startedAt = node.wall().instant();
        started = nanos();
    }

    private long nanos() {
        return node.nanos().getAsLong();
    }

    List<ScheduledTask> list() {
        BackupPlan plan = context.plans().plan();
        List<ScheduledTask> tasks = new ArrayList<>();
        if (isScheduler()) {
            tasks.add(backup(plan));
            if (plan.lastSuccess() != null) {
                tasks.add(drill(plan));
            }
        }
        notUploaded(plan).ifPresent(failed -> tasks.add(upload(plan, failed)));
        List<Store> served = served();
        if (!served.isEmpty()) {
            tasks.add(compare(plan, served));
        }
        return tasks;
    }

    private ScheduledTask task(
            TaskKind kind,
            Timing timing,
            Optional<RunSummary> last,
            ScheduledTask.Starter starter) {
        return new ScheduledTask(
                kind,
                null,
                timing,
                last.map(RunSummary::result),
                (due, waited) -> {
                    if (nanos() - started < START_DELAY.toNanos()) {
                        throw ScheduledTask.waiting("task.node-starting");
                    }
                    starter.start(due, waited);
                });
    }

    private Timing timing(String schedule, Optional<Instant> handled, Instant since) {
        return Timing.of(schedule, node.wall().getZone(), handled, since);
    }

    /** Returns the newest of this node's own runs and those that other nodes have reported. */
    private Optional<RunSummary> last(BackupRunKind kind, Stream<RunSummary> reported) {
        return Stream.concat(jobs.last(kind).stream(), reported)
                .filter(run -> run != null && run.kind() == kind)
                .max(Comparator.comparing(RunSummary::started));
    }

    private void requireNoBackup() throws RefusedException {
        if (jobs.running(Locale.ROOT).isPresent()) {
            throw ScheduledTask.waiting("backup.running");
        }
    }

    /** Of the nodes that reach each other, the first by name runs the schedule. */
    private boolean isScheduler() {
        return new Peers(node)
                .all().entrySet().stream()
                        .filter(Map.Entry::getValue)
                        .allMatch(peer -> node.node().name().compareTo(peer.getKey()) < 0);
    }

    private List<DatabaseLog.State> logs() {
        return new Stores(node)
                .all().stream()
                        .flatMap(store -> states.log(store).stream())
                        .filter(log -> log.marker() != null)
                        .toList();
    }

    private ScheduledTask backup(BackupPlan plan) {
        List<DatabaseLog.State> logs = logs();
        boolean forLog =
                logs.stream()
                        .filter(DatabaseLog.State::needsBase)
                        .anyMatch(
                                log ->
                                        !basedChains.contains(log.marker().chain())
                                                || (nanos() - basedAt > BASE_AGAIN.toNanos()
                                                        && (notUploaded(plan).isEmpty()
                                                                || !archiveIsHere)));
        boolean forRepair =
                !Schedule.of(plan.schedule()).isOff()
                        && context.repositories().needsRepair()
                        && (!context.repositories().faults().equals(repaired)
                                || nanos() - basedAt > BASE_AGAIN.toNanos());
        Timing timing = timing(plan.schedule(), Optional.of(plan.settledUntil()), startedAt);
        return task(
                TaskKind.CLUSTER_BACKUP,
                forLog || forRepair ? timing.alsoIn(Duration.ZERO) : timing,
                jobs.last(BackupRunKind.CREATE)
                        .filter(run -> run.ended() == null)
                        .or(plan::lastRun),
                (due, waited) -> backUp(logs, waited));
    }

    private void backUp(List<DatabaseLog.State> logs, Duration waited) throws RefusedException {
        requireNoBackup();

        if (!context.source().isAvailable() && waited.compareTo(AVAILABLE_WITHIN) < 0) {
            throw ScheduledTask.waiting("task.not-served");
        }
        repaired = context.repositories().faults();
        Optional<Passphrase> passphrase = context.plans().passphrase();
        if (passphrase.isEmpty()) {
            jobs.failScheduled(
                    new Failure(
                            Phrase.of("heard.backup-passphrase-lost"),
                            Phrase.of("backup.fix-and-repeat")));
        } else {
            jobs.create(passphrase.get(), false, Run.SCHEDULE);
        }
        basedChains = logs.stream().map(log -> log.marker().chain()).collect(Collectors.toSet());
        basedAt = nanos();
    }

    /** Returns the last backup if it has failed on this node and has to go off site. */
    private Optional<RunSummary> notUploaded(BackupPlan plan) {
        return Optional.ofNullable(plan.lastFailure())
                .filter(
                        run ->
                                plan.options().hasOffSite()
                                        && plan.state(node.wall().instant()) == BackupState.FAILED)
                .filter(
                        run ->
                                run.archive() != null
                                        && run.node().equals(node.node().name().value()));
    }

    private ScheduledTask upload(BackupPlan plan, RunSummary failed) {
        // A new backup reuses the packs that the failed one has stored.
        boolean again =
                failed.scheduled()
                        && !Schedule.of(plan.schedule()).isOff()
                        && (plan.keep() == 0 || ArchiveTask.needsNewBackup(failed.error()));
        // A corrected target is tried at once.
        String attempt = (again ? plan.lastSuccess() : failed.archive()) + " " + plan.options();
        Duration wait =
                attempt.equals(uploaded)
                        ? UPLOAD_AGAIN.minusNanos(nanos() - uploadedAt)
                        : Duration.ZERO;
        return task(
                TaskKind.UPLOAD,
                Timing.unscheduled(node.wall().getZone()).alsoIn(wait),
                Optional.of(failed),
                (due, waited) -> {
                    archiveIsHere = context.catalog().isHere(failed.archive());
                    if (again) {
                        backUp(logs(), waited);
                    } else if (archiveIsHere) {
                        jobs.upload(failed);
                    }
                    uploaded = attempt;
                    uploadedAt = nanos();
                });
    }

    /** A drill or content check that has never run counts from the last backup. */
    private Instant lastBackup(BackupPlan plan) {
        return plan.lastSuccess() == null ? node.wall().instant() : plan.lastSuccess().started();
    }

    private ScheduledTask drill(BackupPlan plan) {
        Optional<RunSummary> last = last(BackupRunKind.DRILL, Stream.ofNullable(plan.lastDrill()));
        return task(
                TaskKind.DRILL,
                timing(plan.options().drill(), last.map(RunSummary::started), lastBackup(plan)),
                last,
                (due, waited) -> {
                    requireNoBackup();

                    requests.drill(
                            context.plans()
                                    .passphrase()
                                    .orElseThrow(
                                            () ->
                                                    ScheduledTask.waiting(
                                                            "heard.backup-passphrase-lost")),
                            Run.SCHEDULE);
                });
    }

    private List<Store> served() {
        List<Store> served = new ArrayList<>();
        for (InstanceConfiguration instance : new Stores(node).here()) {
            if (node.serves(instance.name()) && !instance.alone()) {
                instance.replicatedStores()
                        .forEach(name -> served.add(new Store(instance.name().value(), name)));
            }
        }
        return served;
    }

    private ScheduledTask compare(BackupPlan plan, List<Store> served) {
        List<String> names = served.stream().map(Store::toString).toList();
        Optional<RunSummary> last =
                Stream.concat(jobs.recent().stream(), states.runsOfOthers())
                        .filter(
                                run ->
                                        run.kind() == BackupRunKind.COMPARE
                                                && run.stores() != null
                                                && run.stores().containsAll(names))
                        .max(Comparator.comparing(RunSummary::started));
        Instant since =
                checks.results().values().stream()
                        .map(StandbyContents.Checked::time)
                        .min(Comparator.naturalOrder())
                        .orElse(lastBackup(plan));
        return task(
                TaskKind.CONTENT_CHECK,
                timing(plan.options().compare(), last.map(RunSummary::started), since),
                last,
                (due, waited) -> requests.compare(served, Run.SCHEDULE));
    }
}
