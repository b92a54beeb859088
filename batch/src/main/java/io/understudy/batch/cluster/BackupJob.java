package io.understudy.batch.cluster;

import io.understudy.cluster.backup.ArchiveKey;
import io.understudy.cluster.backup.ArchiveReader;
import io.understudy.cluster.backup.ArchiveWriter;
import io.understudy.cluster.backup.BackupException;
import io.understudy.cluster.backup.BackupManifest;
import io.understudy.cluster.backup.Passphrase;
import io.understudy.core.view.ClusterBackupView.BackupRunKind;
import io.understudy.ejb.grid.JobHandle;
import io.understudy.text.Phrase;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** One execution of a backup job: its steps, and what they share. The passphrase stays in here. */
final class BackupJob {

    private final RunRecord begun;
    private final CompletableFuture<RunRecord> end = new CompletableFuture<>();
    private final AtomicBoolean ending = new AtomicBoolean();
    private final JobHandle lock;
    private final ArchiveDirectory directory;
    private final LongSupplier nanos;
    private volatile Passphrase passphrase;
    private volatile List<Phrase> warnings = List.of();
    private volatile long bytes;
    private volatile long lastProgress;
    private Thread worker;

    BackupJob(
            RunRecord begun,
            Passphrase passphrase,
            JobHandle lock,
            ArchiveDirectory directory,
            LongSupplier nanos) {
        this.begun = begun;
        this.passphrase = passphrase;
        this.lock = lock;
        this.directory = directory;
        this.nanos = nanos;
        lastProgress = nanos.getAsLong();
        lock.progress(() -> bytes, () -> 0);
    }

    RunRecord snapshot() {
        return end.getNow(begun.withProgress(bytes, warnings));
    }

    CompletionStage<RunRecord> completion() {
        return end;
    }

    boolean hasEnded() {
        return end.isDone();
    }

    Duration idleTime() {
        return Duration.ofNanos(nanos.getAsLong() - lastProgress);
    }

    private void progress(long done) {
        bytes = Math.max(bytes, done);
        lastProgress = nanos.getAsLong();
    }

    void write(ArchiveSource source, Function<Passphrase, ArchiveKey> keys) throws IOException {
        BackupManifest manifest = source.manifest(begun.id(), begun.started());
        warnings = manifest.warnings();
        ArchiveKey key = keys.apply(passphrase);
        directory.write(
                begun.archive(),
                out ->
                        ArchiveWriter.write(
                                out, key, manifest, writer -> source.addEntries(manifest, writer)),
                this::progress);
    }

    /** Reads the archive back as a restore would, and only then gives it its name. */
    void checkAndPublish() throws IOException {
        verify(Files.newInputStream(directory.partial(begun.archive())));
        directory.publish(begun.archive());
    }

    void verify(InputStream archive) throws IOException {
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
            warnings = reader.manifest().warnings();
        }
    }

    void prune(int keep) throws IOException {
        directory.prune(begun.archive(), begun.scheduled(), keep);
    }

    /** Deletes what a failed backup has written. */
    void discard() throws IOException {
        if (begun.kind() == BackupRunKind.CREATE) {
            Files.deleteIfExists(directory.partial(begun.archive()));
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

    /** Ends the job; further calls do nothing. The result is reported before the lock is free. */
    void end(Instant now, Optional<BackupException> failure, Consumer<RunRecord> report) {
        if (ending.getAndSet(true)) {
            return;
        }
        RunRecord result = snapshot().endedAt(now, failure);
        try (lock) {
            report.accept(result);
        } finally {
            passphrase = Passphrase.of("");
            end.complete(result);
        }
    }
}
