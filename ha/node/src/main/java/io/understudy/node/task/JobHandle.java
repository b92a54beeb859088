package io.understudy.node.task;

import java.time.Instant;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** A job of this node, and its lock if it has one. Any thread may use it; no method blocks. */
public final class JobHandle implements AutoCloseable {

    private record Progress(LongSupplier done, LongSupplier total) {}

    private final String kind;
    private final String subject;
    private final boolean exclusive;
    private final Instant since;
    private final Consumer<JobHandle> onClose;
    private volatile Progress progress = new Progress(() -> 0, () -> 0);

    JobHandle(
            String kind,
            String subject,
            boolean exclusive,
            Instant since,
            Consumer<JobHandle> onClose) {
        this.kind = kind;
        this.subject = subject;
        this.exclusive = exclusive;
        this.since = since;
        this.onClose = onClose;
    }

    /**
     * Publishes progress from counters, which must be thread-safe and must not block. Other nodes
     * see it a second or two later.
     *
     * @param total 0 if unknown
     */
    public void progress(LongSupplier done, LongSupplier total) {
        progress = new Progress(done, total);
    }

    public boolean exclusive() {
        return exclusive;
    }

    public String lockName() {
        return kind + ":" + subject;
    }

    public RunningJob view(String node) {
        Progress current = progress;
        return new RunningJob(
                kind,
                subject,
                node,
                since.toString(),
                exclusive,
                current.done().getAsLong(),
                current.total().getAsLong());
    }

    /** Ends the job and releases its lock. Further calls do nothing. */
    @Override
    public void close() {
        onClose.accept(this);
    }
}
