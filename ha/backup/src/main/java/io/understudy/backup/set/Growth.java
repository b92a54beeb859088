package io.understudy.backup.set;

import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * How far a set has come that is being made in this process: those who make it and those who follow
 * it find one another here. Who makes what in which directory is a fact of the whole process, hence
 * the one map.
 */
final class Growth {

    /** The outlook for a block that may come. */
    enum Outlook {
        /** It can be read. */
        THERE,
        /** The set is whole without it. */
        SEALED,
        /** There will be no more. */
        GIVEN_UP,
        /** It did not come within the limit. */
        LATE
    }

    private static final Map<Path, Growth> ALL = new ConcurrentHashMap<>();

    private final Path directory;
    private final boolean madeHere;
    private Closeable receiver;
    private int blocks;
    private Outlook end;

    private Growth(Path directory, boolean madeHere) {
        this.directory = directory;
        this.madeHere = madeHere;
    }

    /** Returns what grows there, if anything does. */
    static Optional<Growth> of(Path directory) {
        return Optional.ofNullable(ALL.get(directory));
    }

    /** Returns what grows there, or will when the node that it comes from goes on. */
    static Growth awaited(Path directory) {
        return ALL.computeIfAbsent(directory, path -> new Growth(path, false));
    }

    /** Begins one, unless something grows there already. */
    static Optional<Growth> begin(Path directory) {
        Growth mine = new Growth(directory, true);
        return ALL.putIfAbsent(directory, mine) == null ? Optional.of(mine) : Optional.empty();
    }

    /** Returns whether it is dumped here, and not received. */
    boolean madeHere() {
        return madeHere;
    }

    /** Names who receives it now, and ends who did: a connection may be dead and not know. */
    void receivedBy(Closeable next) throws IOException {
        Closeable before;
        synchronized (this) {
            before = receiver;
            receiver = next;
        }
        if (before != null) {
            before.close();
        }
    }

    /** Returns how many blocks were found good in this process. */
    synchronized int blocks() {
        return blocks;
    }

    synchronized void grown(int now) {
        blocks = now;
        notifyAll();
    }

    /** Says that nothing more will come, and why. */
    void end(Outlook why) {
        ALL.remove(directory, this);
        synchronized (this) {
            if (end == null) {
                end = why;
            }
            notifyAll();
        }
    }

    /**
     * Waits for a block.
     *
     * @param number its number
     * @param limit how long at most
     */
    synchronized Outlook await(int number, Duration limit, LongSupplier nanos)
            throws InterruptedIOException {
        long until = nanos.getAsLong() + limit.toNanos();
        while (number >= blocks && end == null) {
            long left = until - nanos.getAsLong();
            if (left <= 0) {
                return Outlook.LATE;
            }
            try {
                TimeUnit.NANOSECONDS.timedWait(this, Math.max(left, 1_000_000));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("stopped while waiting for a block");
            }
        }
        return number < blocks ? Outlook.THERE : end;
    }
}
