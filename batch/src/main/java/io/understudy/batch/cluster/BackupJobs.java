package io.understudy.batch.cluster;

import io.understudy.cluster.backup.ArchiveKey;
import io.understudy.cluster.backup.BackupException;
import io.understudy.cluster.backup.Passphrase;
import io.understudy.cluster.peer.PeerJson;
import io.understudy.core.view.ClusterBackupView.BackupArchive;
import io.understudy.core.view.ClusterBackupView.BackupRun;
import io.understudy.core.view.ClusterBackupView.BackupRunKind;
import io.understudy.core.view.ClusterBackupView.BackupRunState;
import io.understudy.ejb.grid.ClusterJobs;
import io.understudy.ejb.grid.JobHandle;
import io.understudy.ejb.grid.RunningJob;
import io.understudy.node.access.NodeAccess;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.os.files.DurableFile;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Function;

/** Starts the backup jobs of this node under the cluster's lock, and records how they end. */
final class BackupJobs {

    private static final System.Logger LOG = System.getLogger(BackupJobs.class.getName());
    private static final String LOCK = "cluster-backup";
    private static final int REMEMBERED = 20;
    private static final Duration STALL_LIMIT = Duration.ofMinutes(15);

    /** The steps of the jobs {@code cluster-backup} and {@code cluster-backup-verify}. */
    enum Step {
        WRITE,
        CHECK,
        PRUNE,
        VERIFY
    }

    /** Starts a job of the batch runtime by its name, for the run with this ID. */
    interface Launcher {
        void launch(String job, String run);
    }

    private final NodeAccess node;
    private final ClusterJobs locks;
    private final Launcher launcher;
    private final BackupPlanRepository plans;
    private final ArchiveSource source;
    private final ArchiveCatalog catalog;
    private final Function<Passphrase, ArchiveKey> keys;
    private final Deque<BackupJob> jobs = new ConcurrentLinkedDeque<>();

    /** Exists while a backup runs, so that the next start can report it as interrupted. */
    private final Path journal;

    BackupJobs(
            NodeAccess node,
            ClusterJobs locks,
            Launcher launcher,
            BackupPlanRepository plans,
            ArchiveSource source,
            ArchiveCatalog catalog,
            Function<Passphrase, ArchiveKey> keys) {
        this.node = node;
        this.locks = locks;
        this.launcher = launcher;
        this.plans = plans;
        this.source = source;
        this.catalog = catalog;
        this.keys = keys;
        journal = node.data().resolve("cluster-backup-running.json");
    }

    /** Reports the backup that was running when this node last ended. */
    void reportInterrupted() {
        try {
            if (Files.exists(journal)) {
                RunRecord run = PeerJson.read(Files.readAllBytes(journal), RunRecord.class);
                report(run.endedAt(node.wall().instant(), Optional.of(interrupted())));
                new ArchiveDirectory(node, plans.plan().local()).discardPartials();
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "cannot clean up after " + journal, e);
        }
    }

    private static BackupException interrupted() {
        return new BackupException(
                Phrase.of("heard.backup-interrupted"), Phrase.of("backup.fix-and-repeat"));
    }

    BackupJob create(Passphrase passphrase, BackupPlan plan, boolean scheduled, String by)
            throws RefusedException {
        ArchiveDirectory target = new ArchiveDirectory(node, plan);
        Instant now = node.wall().instant();
        RunRecord run = begun(BackupRunKind.CREATE, target.nameFor(now, scheduled), scheduled, by);
        return start("cluster-backup", run, passphrase, target);
    }

    BackupJob verify(BackupArchive archive, Passphrase passphrase, String by)
            throws RefusedException {
        return start(
                "cluster-backup-verify",
                begun(BackupRunKind.VERIFY, archive.name(), false, by),
                passphrase,
                new ArchiveDirectory(node, plans.plan()));
    }

    /** Records a scheduled backup that cannot even start. */
    void failScheduled(BackupException why, String by) {
        report(
                begun(BackupRunKind.CREATE, null, true, by)
                        .endedAt(node.wall().instant(), Optional.of(why)));
    }

    private RunRecord begun(BackupRunKind kind, String archive, boolean scheduled, String by) {
        return new RunRecord(
                UUID.randomUUID().toString(),
                kind,
                node.node().name().value(),
                by,
                scheduled,
                archive,
                node.wall().instant(),
                null,
                0,
                null,
                null,
                List.of());
    }

    private BackupJob start(
            String name, RunRecord run, Passphrase passphrase, ArchiveDirectory directory)
            throws RefusedException {
        JobHandle lock =
                locks.tryLock(LOCK, subject(run.kind()))
                        .orElseThrow(
                                () ->
                                        new RefusedException(
                                                ErrorCode.OPERATION_UNDER_WAY,
                                                Phrase.of("backup.running"),
                                                Phrase.of("backup.wait")));
        BackupJob job = new BackupJob(run, passphrase, lock, directory, node.nanos());
        jobs.addFirst(job);
        if (jobs.size() > REMEMBERED) {
            jobs.stream().filter(BackupJob::hasEnded).reduce((a, b) -> b).ifPresent(jobs::remove);
        }
        try {
            if (run.kind() == BackupRunKind.CREATE) {
                DurableFile.replace(journal, PeerJson.write(run));
            }
            launcher.launch(name, run.id());
        } catch (IOException | RuntimeException e) {
            end(job, Optional.of(BackupException.of(e)));
        }
        return job;
    }

    private static String subject(BackupRunKind kind) {
        return kind.name().toLowerCase(Locale.ROOT);
    }

    Optional<BackupJob> find(String id) {
        return jobs.stream().filter(job -> job.snapshot().id().equals(id)).findFirst();
    }

    /** Returns the backup that is being written on any node. */
    Optional<BackupRun> running(Locale locale) {
        return jobs.stream()
                .map(BackupJob::snapshot)
                .filter(run -> run.ended() == null && run.kind() == BackupRunKind.CREATE)
                .map(run -> run.view(locale))
                .findFirst()
                .or(() -> locks.holder(LOCK, subject(BackupRunKind.CREATE)).map(BackupJobs::view));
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
                List.of());
    }

    /** Runs a step on the calling thread. A failure, or the last step, ends the job. */
    void execute(String id, Step step) throws BackupException {
        BackupJob job = find(id).filter(one -> !one.hasEnded()).orElseThrow(() -> interrupted());
        job.workOn(Thread.currentThread());
        try {
            switch (step) {
                case WRITE -> job.write(source, keys);
                case CHECK -> job.checkAndPublish();
                case PRUNE -> job.prune(plans.plan().keep());
                case VERIFY -> job.verify(catalog.open(catalog.find(job.snapshot().archive())));
            }
        } catch (IOException | RefusedException | RuntimeException e) {
            BackupException failure = BackupException.of(e);
            recordVerification(job, step, Optional.of(failure));
            try {
                job.discard();
            } catch (IOException stays) {
                failure.addSuppressed(stays);
            }
            end(job, Optional.of(failure));
            throw failure;
        } finally {
            job.workOn(null);
        }
        recordVerification(job, step, Optional.empty());
        if (step == Step.PRUNE || step == Step.VERIFY) {
            end(job, Optional.empty());
        }
    }

    /** Each new archive is read back, which verifies it as a later request does. */
    private void recordVerification(BackupJob job, Step step, Optional<BackupException> failure) {
        if (step == Step.CHECK || step == Step.VERIFY) {
            node.backupVerified(
                    Optional.empty(),
                    job.snapshot().archive(),
                    failure.map(e -> e.problem().toString()));
        }
    }

    /** Fails a job that has not ended by itself. */
    void abort(String id) {
        find(id).ifPresent(job -> abort(job, interrupted()));
    }

    /** Fails the jobs that make no progress, such as on a share that hangs. */
    void abortStalled() {
        for (BackupJob job : jobs) {
            if (job.idleTime().compareTo(STALL_LIMIT) > 0) {
                abort(
                        job,
                        new BackupException(
                                Phrase.of("heard.backup-stalled", STALL_LIMIT.toMinutes()),
                                Phrase.of("backup.fix-and-repeat")));
            }
        }
    }

    /** Interrupts the running steps, because the node stops. */
    void interruptAll() {
        jobs.forEach(BackupJob::interrupt);
    }

    private void abort(BackupJob job, BackupException why) {
        if (!job.hasEnded()) {
            end(job, Optional.of(why));
            job.interrupt();
        }
    }

    private void end(BackupJob job, Optional<BackupException> failure) {
        job.end(node.wall().instant(), failure, this::report);
    }

    private void report(RunRecord run) {
        if (run.kind() != BackupRunKind.CREATE) {
            return;
        }
        plans.record(run);
        boolean succeeded = run.error() == null;
        node.tell(
                Optional.empty(),
                succeeded ? "INFO" : "WARNING",
                succeeded ? "CLUSTER_BACKUP_DONE" : "CLUSTER_BACKUP_FAILED",
                succeeded
                        ? Map.of("node", run.node(), "archive", run.archive())
                        : Map.of("node", run.node(), "why", run.error().toString()));
        try {
            Files.deleteIfExists(journal);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "cannot delete " + journal, e);
        }
    }
}
