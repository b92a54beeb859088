package io.understudy.backup.set;

import io.understudy.os.threads.Threads;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.time.Duration;
import java.util.function.IntConsumer;

/**
 * Brings the blocks of a set to the disk while more are coming, so that the end has little to wait
 * for. A thread of its own, as the disk may take its time.
 */
final class Flusher implements AutoCloseable {

    /** So many blocks are not worth waiting for more. */
    private static final int ENOUGH = 32;

    private static final long PAUSE_MILLIS = 500;
    private static final Duration END_LIMIT = Duration.ofMinutes(5);

    private final BlockFile file;
    private final IntConsumer durable;
    private final Thread thread;
    private volatile int told;
    private boolean closed;
    private IOException failure;

    /**
     * @param durable told how many blocks are on the disk whenever that has changed, on the
     *     flusher's thread
     */
    Flusher(SetId id, BlockFile file, IntConsumer durable) {
        this.file = file;
        this.durable = durable;
        this.told = file.blocks();
        this.thread = Threads.create("understudy-set-disk-" + id, this::run);
        thread.start();
    }

    private void run() {
        try {
            while (await()) {
                int now = file.force();
                if (now > told) {
                    told = now;
                    durable.accept(now);
                }
            }
        } catch (IOException e) {
            synchronized (this) {
                failure = e;
            }
        }
    }

    /** Waits for enough blocks, or for a while; false: closed. */
    private synchronized boolean await() {
        try {
            if (!closed && file.blocks() - told < ENOUGH) {
                wait(PAUSE_MILLIS);
            }
        } catch (InterruptedException e) {
            // Only the end of the process interrupts it.
            return false;
        }
        return !closed;
    }

    /** Says that a block was appended; throws what went wrong with earlier ones. */
    synchronized void appended() throws IOException {
        if (failure != null) {
            throw failure;
        }
        if (file.blocks() - told >= ENOUGH) {
            notifyAll();
        }
    }

    /** Ends the thread; what it has not brought to the disk is left to {@link BlockFile#force}. */
    @Override
    public void close() throws IOException {
        synchronized (this) {
            closed = true;
            notifyAll();
        }
        if (!hasEnded(thread, END_LIMIT)) {
            throw new PhrasedIOException("backup.disk-stalled");
        }
    }

    /** Waits for a thread that was told to end, also if the caller is interrupted meanwhile. */
    static boolean hasEnded(Thread thread, Duration limit) {
        boolean interrupted = false;
        while (true) {
            try {
                thread.join(limit.toMillis());
                if (interrupted) {
                    Thread.currentThread().interrupt();
                }
                return !thread.isAlive();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
    }
}
