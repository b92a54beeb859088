package io.understudy.backup.cluster;

import io.understudy.backup.api.CopyRequest;
import io.understudy.backup.archive.BackupException;
import io.understudy.backup.archive.Passphrase;
import io.understudy.backup.repository.ArchiveName;
import io.understudy.backup.run.Job;
import io.understudy.backup.run.JobKey;
import io.understudy.backup.run.JobPlatform;
import io.understudy.backup.run.JobRunner;
import io.understudy.backup.run.Run;
import io.understudy.backup.run.RunRepository;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.view.ClusterBackupView.BackupArchive;
import io.understudy.core.view.ClusterBackupView.BackupRun;
import io.understudy.core.view.ClusterBackupView.BackupRunKind;
import io.understudy.core.view.ClusterBackupView.BackupRunState;
import io.understudy.node.access.NodeAccess;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.node.task.JobHandle;
import io.understudy.node.task.RunningJob;
import io.understudy.text.Failure;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Starts the cluster backup jobs of this node under the cluster's lock, and records how they end.
 */
public final class ArchiveJobs {
    private static final System.Logger LOG = System.getLogger(ArchiveJobs.class.getName());
    private static final String LOCK = "cluster-backup";
    private static final String CREATE = "create";

    /** So many recent runs are told to the other nodes. */
    private static final int TOLD = 10;

    private static final Duration STALL_LIMIT = Duration.ofMinutes(15);

    /** These runs have a repository of their own, so this cannot be mistaken for an instance. */
    private static final InstanceName CLUSTER = InstanceName.of(RunSummary.CLUSTER);

    /** A method of a task. */
    public interface Step<T extends ClusterTask> {
        void run(T task) throws IOException, RefusedException;
    }

    private record Active(ClusterTask task, JobHandle lock) {}

    private final ClusterTask.Context context;
    private final NodeAccess node;
    private final JobRunner jobs;
    private final RunRepository runs;
    private final Map<String, Active> active = new ConcurrentHashMap<>();

    /** Reports the backup that was running when this node last ended. */
    ArchiveJobs(ClusterTask.Context context, JobPlatform jobs) {
        this.context = context;
        this.node = context.node();
        runs = new RunRepository(node.data().resolve("cluster-backup-runs"), node.nanos());
        this.jobs = new JobRunner(node, jobs, runs);
        for (Run run : runs.all().stream().filter(one -> !one.ended()).toList()) {
            report(run, Optional.of(interrupted()), Optional.empty());
            try {
                new ArchiveDirectory(node, context.plans().plan().local()).discardPartials();
            } catch (IOException e) {
                LOG.log(System.Logger.Level.WARNING, "cannot clean up after backup " + run.id(), e);
            }
        }
    }

    private static Failure interrupted() {
        return new Failure(
                Phrase.of("heard.backup-interrupted"), Phrase.of("backup.fix-and-repeat"));
    }

    /**
     * @param local whether the archive is for a command that fetches it
     */
    RunSummary create(Passphrase passphrase, boolean local, String by) throws RefusedException {
        BackupPlan plan = context.plans().plan();
        ArchiveDirectory target = new ArchiveDirectory(node, local ? plan.local() : plan);
        Instant now = node.wall().instant();
        Run run =
                newRun(
                        CopyRequest.Kind.BACKUP,
                        RunSummary.CLUSTER,
                        Optional.of(target.nameFor(now, nextNumber(), by.equals(Run.SCHEDULE))),
                        by,
                        now);
        return start(
                Job.CLUSTER_BACKUP,
                CREATE,
                new ArchiveTask(context, run, passphrase, target, local));
    }

    /**
     * The plan may lack a result that the other node has not stored yet, or that a restore has
     * lost.
     */
    private long nextNumber() {
        return 1
                + Stream.concat(
                                context
                                        .repositories()
                                        .inventory()
                                        .index()
                                        .archives()
                                        .keySet()
                                        .stream(),
                                context.catalog().namesHere().stream())
                        .mapToLong(ArchiveName::number)
                        .reduce(context.plans().plan().lastNumber(), Math::max);
    }

    /**
     * Repeats the upload of a backup. The run keeps the time of the data, and counts as the newer
     * one.
     */
    RunSummary upload(RunSummary failed) throws RefusedException {
        Run run =
                newRun(
                        CopyRequest.Kind.BACKUP,
                        RunSummary.CLUSTER,
                        Optional.of(failed.archive()),
                        failed.scheduled() ? Run.SCHEDULE : failed.by(),
                        failed.started().plusMillis(1));
        run.warnings(failed.warnings());
        run.stores(failed.stores());
        return start(
                Job.CLUSTER_BACKUP_UPLOAD,
                CREATE,
                new ArchiveTask(
                        context,
                        run,
                        null,
                        new ArchiveDirectory(node, context.plans().plan()),
                        false));
    }

    RunSummary verify(BackupArchive archive, Passphrase passphrase, String by)
            throws RefusedException {
        Run run =
                newRun(
                        CopyRequest.Kind.DRILL,
                        RunSummary.CLUSTER,
                        Optional.of(archive.name()),
                        by,
                        node.wall().instant());
        return start(
                Job.CLUSTER_BACKUP_VERIFY,
                "verify",
                new ArchiveTask(
                        context,
                        run,
                        passphrase,
                        new ArchiveDirectory(node, context.plans().plan()),
                        false));
    }

    /**
     * Starts a job that is no backup or verification.
     *
     * @param subject what it locks
     */
    RunSummary start(
            Job job,
            BackupRunKind kind,
            String subject,
            String by,
            BiFunction<ClusterTask.Context, Run, ClusterTask> task)
            throws RefusedException {
        return start(
                job,
                subject,
                task.apply(
                        context,
                        newRun(
                                CopyRequest.Kind.RESTORE,
                                kind.name(),
                                Optional.empty(),
                                by,
                                node.wall().instant())));
    }

    /** Records a scheduled backup that cannot even start. */
    void failScheduled(Failure why) {
        Instant now = node.wall().instant();
        String name =
                new ArchiveDirectory(node, context.plans().plan()).nameFor(now, nextNumber(), true);
        report(
                newRun(
                        CopyRequest.Kind.BACKUP,
                        RunSummary.CLUSTER,
                        Optional.of(name),
                        Run.SCHEDULE,
                        now),
                Optional.of(why),
                Optional.empty());
    }

    private Run newRun(
            CopyRequest.Kind kind,
            String part,
            Optional<String> archive,
            String by,
            Instant begun) {
        List<String> parts = List.of(part);
        return new Run(
                UUID.randomUUID().toString(),
                new CopyRequest(kind, CLUSTER, parts, archive, false, by),
                parts,
                node.node().name(),
                begun,
                node.nanos());
    }

    private RunSummary start(Job job, String subject, ClusterTask task) throws RefusedException {
        Run run = task.run();
        JobHandle lock =
                jobs.tryLock(LOCK, subject, task.part())
                        .orElseThrow(
                                () ->
                                        new RefusedException(
                                                ErrorCode.OPERATION_UNDER_WAY,
                                                Phrase.of("backup.running"),
                                                Phrase.of("backup.wait")));
        active.put(run.id(), new Active(task, lock));
        try {
            runs.keep(run);
            jobs.start(job, run, task.part());
        } catch (IOException | RuntimeException e) {
            end(run.id(), Optional.of(BackupException.of(e).failure()));
        }
        return RunSummary.of(run);
    }

    Optional<RunSummary> find(String id) {
        return runs.run(id).map(RunSummary::of);
    }

    /** Returns the newest restores, drills and content checks of this node. */
    List<RunSummary> recent() {
        return runs.of(CLUSTER).stream()
                .filter(run -> run.request().kind() == CopyRequest.Kind.RESTORE)
                .limit(TOLD)
                .map(RunSummary::of)
                .toList();
    }

    /** Completes when a run has ended and its lock is free. */
    Optional<CompletionStage<RunSummary>> completion(String id) {
        return Optional.ofNullable(active.get(id))
                .<CompletionStage<RunSummary>>map(one -> one.task().completion())
                .or(() -> find(id).map(CompletableFuture::completedFuture));
    }

    Optional<RunSummary> last(BackupRunKind kind) {
        return runs.of(CLUSTER).stream()
                .filter(
                        run ->
                                RunSummary.kind(run) == kind
                                        && !run.begun().isAfter(node.wall().instant()))
                .findFirst()
                .map(RunSummary::of);
    }

    /** Returns the backup that is being written on any node. */
    Optional<BackupRun> running(Locale locale) {
        return active.values().stream()
                .map(one -> RunSummary.of(one.task().run()))
                .filter(run -> run.ended() == null && run.kind() == BackupRunKind.CREATE)
                .map(run -> run.view(locale))
                .findFirst()
                .or(() -> jobs.platform().locks().holder(LOCK, CREATE).map(ArchiveJobs::view));
    }

    private static BackupRun view(RunningJob job) {
        return new BackupRun(
                null,
                BackupRunKind.CREATE,
                BackupRunState.RUNNING,
                job.node(),
                null,
                false,
                null,
                job.since(),
                null,
                job.done(),
                null,
                null,
                List.of(),
                null,
                null);
    }

    /** Runs a step on the calling thread. A failure ends the run. */
    public <T extends ClusterTask> void execute(JobKey key, Class<T> type, Step<T> step)
            throws BackupException {
        Active one = active.get(key.run());
        if (one == null) {
            throw new BackupException(interrupted().cause(), interrupted().next());
        }
        one.task().workOn(Thread.currentThread());
        try {
            step.run(type.cast(one.task()));
        } catch (IOException | RefusedException | RuntimeException e) {
            BackupException failure = BackupException.of(e);
            try {
                one.task().discard();
            } catch (IOException stays) {
                failure.addSuppressed(stays);
            }
            end(key.run(), Optional.of(failure.failure()));
            throw failure;
        } finally {
            one.task().workOn(null);
        }
    }

    /** Ends a run whose job has completed. */
    public void complete(JobKey key) {
        end(key.run(), Optional.empty());
    }

    /** Fails a run whose job was stopped, or has ended early. */
    public void abort(JobKey key) {
        abort(key.run(), interrupted());
    }

    /** Fails the runs that make no progress, such as on a share that hangs. */
    void abortStalled() {
        active.forEach(
                (id, one) -> {
                    if (one.task().idleTime().compareTo(STALL_LIMIT) > 0) {
                        abort(
                                id,
                                new Failure(
                                        Phrase.of("heard.backup-stalled", STALL_LIMIT.toMinutes()),
                                        Phrase.of("backup.fix-and-repeat")));
                    }
                });
        jobs.cleanUp((run, part) -> abort(run.id(), interrupted()));
    }

    /** Interrupts the running steps, because the node stops. */
    void interruptAll() {
        active.values().forEach(one -> one.task().interrupt());
    }

    private void abort(String id, Failure why) {
        end(id, Optional.of(why)).ifPresent(ClusterTask::interrupt);
    }

    /** Only the first call counts. The result is reported before the lock is free. */
    private Optional<ClusterTask> end(String id, Optional<Failure> failure) {
        Active one = active.get(id);
        if (one == null || !one.task().claimEnd()) {
            return Optional.empty();
        }
        JobHandle lock = one.lock();
        try (lock) {
            report(one.task().run(), failure, one.task().history());
        } finally {
            active.remove(id);
            one.task().completion().complete(RunSummary.of(one.task().run()));
        }
        return Optional.of(one.task());
    }

    private void report(Run run, Optional<Failure> failure, Optional<ArchiveHistory> history) {
        run.parts().forEach(part -> failure.ifPresentOrElse(part::failed, part::done));
        run.end(node.wall().instant());
        RunSummary result = RunSummary.of(run);
        if (result.kind() == BackupRunKind.CREATE) {
            context.plans()
                    .record(
                            RunSummary.of(
                                    run,
                                    history.orElseGet(
                                            () ->
                                                    context.plans()
                                                            .plan()
                                                            .history(
                                                                    context.repositories().prefix())
                                                            .owning(
                                                                    Stream.ofNullable(
                                                                                    result
                                                                                            .archive())
                                                                            .flatMap(
                                                                                    name ->
                                                                                            ArchiveName
                                                                                                    .parse(
                                                                                                            name)
                                                                                                    .stream())
                                                                            .toList()))));
            if (failure.isEmpty()) {
                node.tell(
                        Optional.empty(),
                        "INFO",
                        "CLUSTER_BACKUP_DONE",
                        Map.of("node", result.node(), "archive", result.archive()));
            } else {
                node.tell(
                        Optional.empty(),
                        "WARNING",
                        "CLUSTER_BACKUP_FAILED",
                        Map.of("node", result.node(), "why", result.error()));
            }
        } else if (result.kind() == BackupRunKind.DRILL) {
            context.plans().record(result);
            node.backupVerified(
                    Optional.empty(),
                    Objects.requireNonNullElse(result.archive(), "-"),
                    failure.map(Failure::cause));
            node.tell(
                    Optional.empty(),
                    failure.isEmpty() ? "INFO" : "WARNING",
                    failure.isEmpty() ? "CLUSTER_DRILL_PASSED" : "CLUSTER_DRILL_FAILED",
                    failure.isEmpty()
                            ? Map.of("node", result.node(), "archive", result.archive())
                            : Map.of("node", result.node(), "why", result.error()));
        }
        runs.note(run);
    }
}
