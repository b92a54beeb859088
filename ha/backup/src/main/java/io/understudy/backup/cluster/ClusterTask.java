package io.understudy.backup.cluster;

import io.understudy.backup.archive.ArchiveKey;
import io.understudy.backup.archive.Passphrase;
import io.understudy.backup.run.Run;
import io.understudy.backup.run.RunPart;
import io.understudy.node.access.NodeAccess;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/** One run of a job on this node. Its subclasses have the steps. */
public abstract class ClusterTask {
    /** What all tasks of a node share. */
    record Context(
            NodeAccess node,
            BackupPlanRepository plans,
            ArchiveSource source,
            Catalog catalog,
            Repositories repositories,
            LogShipper logs,
            PeerCopies copies,
            Function<Passphrase, ArchiveKey> keys) {}

    final Context context;
    final NodeAccess node;

    private final Run run;
    private final RunPart part;
    private final CompletableFuture<RunSummary> completion = new CompletableFuture<>();
    private final AtomicBoolean ending = new AtomicBoolean();
    private volatile long bytes;
    private volatile long lastProgress;
    private volatile boolean silent;
    private Thread worker;

    ClusterTask(Context context, Run run) {
        this.context = context;
        this.node = context.node();
        this.run = run;
        this.part = run.parts().iterator().next();
        progress(0);
        part.enter(RunPart.Step.PREPARING, null, () -> bytes);
    }

    /** Begins a step that counts its bytes. */
    final void enter(RunPart.Step step, long totalBytes) {
        bytes = 0;
        silent = false;
        progress(0);
        part.enter(step, totalBytes, () -> bytes);
    }

    /** Begins a step that shows no progress, and has a time limit of its own. */
    final void enterSilent(RunPart.Step step) {
        silent = true;
        part.enter(step, null, () -> bytes);
    }

    final void progress(long done) {
        bytes = Math.max(bytes, done);
        lastProgress = node.nanos().getAsLong();
    }

    final void advance(long count) {
        progress(bytes + count);
    }

    final Duration idleTime() {
        return Duration.ofNanos(silent ? 0 : node.nanos().getAsLong() - lastProgress);
    }

    /** Returns true for the first caller only. */
    final boolean claimEnd() {
        return !ending.getAndSet(true);
    }

    final Run run() {
        return run;
    }

    final RunPart part() {
        return part;
    }

    final CompletableFuture<RunSummary> completion() {
        return completion;
    }

    /** Returns what a backup has learned of the archives. */
    Optional<ArchiveHistory> history() {
        return Optional.empty();
    }

    /** Deletes what a failed step leaves behind. */
    void discard() throws IOException {}

    /** Names the thread of the current step; null between steps. */
    final synchronized void workOn(Thread thread) {
        worker = thread;
    }

    final synchronized void interrupt() {
        if (worker != null) {
            worker.interrupt();
        }
    }
}
