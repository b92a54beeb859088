package io.understudy.backup.cluster;

import io.understudy.backup.api.CopyRequest;
import io.understudy.backup.archive.ArchiveKey;
import io.understudy.backup.archive.ArchiveReader;
import io.understudy.backup.archive.ArchiveWriter;
import io.understudy.backup.archive.BackupException;
import io.understudy.backup.archive.BackupManifest;
import io.understudy.backup.archive.Passphrase;
import io.understudy.backup.run.Run;
import io.understudy.backup.run.RunPart;
import io.understudy.core.copy.Retention;
import io.understudy.node.access.NodeAccess;
import io.understudy.node.face.RefusedException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * The steps of the jobs cluster-backup and cluster-backup-verify, for one run. The passphrase is
 * only here, and is dropped when the run ends.
 */
public final class ArchiveTask {

    /** What all tasks of a node share. */
    record Context(
            NodeAccess node,
            BackupPlanRepository plans,
            ArchiveSource source,
            ArchiveCatalog catalog,
            Function<Passphrase, ArchiveKey> keys) {}

    private final Context context;
    private final Run run;
    private final RunPart part;
    private final Passphrase passphrase;
    private final ArchiveDirectory directory;
    private final CompletableFuture<RunSummary> completion = new CompletableFuture<>();
    private final AtomicBoolean ending = new AtomicBoolean();
    private volatile long bytes;
    private volatile long lastProgress;
    private Thread worker;

    ArchiveTask(Context context, Run run, Passphrase passphrase, ArchiveDirectory directory) {
        this.context = context;
        this.run = run;
        this.part = run.parts().iterator().next();
        this.passphrase = passphrase;
        this.directory = directory;
        progress(0);
        part.enter(RunPart.Step.PREPARING, null, () -> bytes);
    }

    /** Writes the archive under a temporary name. */
    public void write() throws IOException {
        BackupManifest manifest = context.source().manifest(run.id(), run.begun());
        run.warnings(manifest.warnings());
        ArchiveKey key = context.keys().apply(passphrase);
        directory.write(
                archive(),
                out ->
                        ArchiveWriter.write(
                                out,
                                key,
                                manifest,
                                writer -> context.source().addEntries(manifest, writer)),
                this::progress);
    }

    /** Reads the archive back as a restore would, and only then gives it its name. */
    public void check() throws IOException, RefusedException {
        verified(
                () -> {
                    read(Files.newInputStream(directory.partial(archive())));
                    directory.publish(archive());
                });
    }

    /** Deletes the archives that the retention does not keep. */
    public void prune() throws IOException {
        Retention retention =
                new Retention(context.plans().plan().keep(), Optional.empty(), Optional.empty());
        directory.prune(retention, context.node().wall().instant(), Optional.of(archive()));
    }

    /** Reads and authenticates an archive of any node. */
    public void verify() throws IOException, RefusedException {
        verified(() -> read(context.catalog().open(context.catalog().find(archive()))));
    }

    private interface Verification {
        void run() throws IOException, RefusedException;
    }

    /** Records the result for the availability report. */
    private void verified(Verification verification) throws IOException, RefusedException {
        try {
            verification.run();
            context.node().backupVerified(Optional.empty(), archive(), Optional.empty());
        } catch (IOException | RefusedException | RuntimeException e) {
            context.node()
                    .backupVerified(
                            Optional.empty(),
                            archive(),
                            Optional.of(BackupException.of(e).phrase()));
            throw e;
        }
    }

    private void read(InputStream archive) throws IOException {
        InputStream counted =
                new FilterInputStream(archive) {
                    private long done;

                    @Override
                    public int read(byte[] buffer, int offset, int length) throws IOException {
                        int count = super.read(buffer, offset, length);
                        done += Math.max(0, count);
                        progress(done);
                        return count;
                    }
                };
        try (ArchiveReader reader = new ArchiveReader(counted, passphrase)) {
            reader.verify();
            run.warnings(reader.manifest().warnings());
        }
    }

    private String archive() {
        return part.set().orElseThrow();
    }

    private void progress(long done) {
        bytes = Math.max(bytes, done);
        lastProgress = context.node().nanos().getAsLong();
    }

    Duration idleTime() {
        return Duration.ofNanos(context.node().nanos().getAsLong() - lastProgress);
    }

    /** Returns true for the first caller only. */
    boolean claimEnd() {
        return !ending.getAndSet(true);
    }

    Run run() {
        return run;
    }

    RunPart part() {
        return part;
    }

    CompletableFuture<RunSummary> completion() {
        return completion;
    }

    /** Deletes what a failed backup has written. */
    void discard() throws IOException {
        if (run.request().kind() == CopyRequest.Kind.BACKUP) {
            Files.deleteIfExists(directory.partial(archive()));
        }
    }

    /** Names the thread of the current step; null between steps. */
    synchronized void workOn(Thread thread) {
        worker = thread;
    }

    synchronized void interrupt() {
        if (worker != null) {
            worker.interrupt();
        }
    }
}
