package io.understudy.host.log;

import io.understudy.os.threads.Threads;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/**
 * Runs writes in order on a thread of its own, and drops those that do not fit into its queue.
 * Thread-safe.
 */
final class WriteQueue {

    static final int CAPACITY = 4096;

    /** How long a process that ends waits for an output that may be blocked. */
    private static final Duration DRAIN_LIMIT = Duration.ofSeconds(1);

    private final Deque<Runnable> writes = new ArrayDeque<>();
    private final LongConsumer reportDropped;
    private long dropped;
    private boolean writing;
    private boolean closed;

    /**
     * @param reportDropped writes how many were dropped, once the queue is empty again
     */
    WriteQueue(String name, LongConsumer reportDropped) {
        this.reportDropped = reportDropped;
        Threads.start(name, this::run);
    }

    /** Never waits for the output. */
    synchronized void offer(Runnable write) {
        if (writes.size() < CAPACITY) {
            writes.add(write);
            notifyAll();
        } else {
            dropped++;
        }
    }

    /** Waits up to a second, and returns whether everything has been written. */
    synchronized boolean drain() {
        long end = System.nanoTime() + DRAIN_LIMIT.toNanos();
        try {
            while (!isIdle() && end - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return isIdle();
    }

    /** Ends the thread after the last write. */
    synchronized void close() {
        closed = true;
        notifyAll();
    }

    private synchronized boolean isIdle() {
        return !writing && writes.isEmpty() && dropped == 0;
    }

    private void run() {
        try {
            for (Runnable write = next(); write != null; write = next()) {
                try {
                    write.run();
                } catch (RuntimeException unwritable) {
                    // There is no other log to report it in, and the next write may succeed.
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns null after {@link #close}. */
    private synchronized Runnable next() throws InterruptedException {
        writing = false;
        notifyAll();
        while (isIdle() && !closed) {
            wait();
        }
        writing = !isIdle();
        if (writes.isEmpty() && dropped > 0) {
            long count = dropped;
            dropped = 0;
            return () -> reportDropped.accept(count);
        }
        return writes.poll();
    }
}
