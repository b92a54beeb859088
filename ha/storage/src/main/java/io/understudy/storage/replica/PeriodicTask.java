package io.understudy.storage.replica;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/** Runs work on another thread when it is due, one run at a time. */
public final class PeriodicTask {

    private final Duration interval;
    private final Executor workers;
    private final LongSupplier nanos;
    private final AtomicBoolean busy = new AtomicBoolean();
    private volatile long dueAt;

    /**
     * @param interval from the end of one run to the next
     */
    public PeriodicTask(Duration interval, Executor workers, LongSupplier nanos) {
        this.interval = interval;
        this.workers = workers;
        this.nanos = nanos;
        this.dueAt = nanos.getAsLong();
    }

    /** Does not block. */
    public void startIfDue(Runnable work) {
        if (nanos.getAsLong() - dueAt >= 0 && busy.compareAndSet(false, true)) {
            try {
                workers.execute(() -> run(work));
            } catch (RejectedExecutionException full) {
                busy.set(false);
            }
        }
    }

    private void run(Runnable work) {
        try {
            work.run();
        } finally {
            dueAt = nanos.getAsLong() + interval.toNanos();
            busy.set(false);
        }
    }
}
