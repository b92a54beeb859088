package io.understudy.storage.replica;

import io.understudy.core.lease.Epoch;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Lets one command in at a time, and none of an older epoch. A preempting command makes the one
 * inside end early instead of waiting for it.
 */
public final class CommandGate {

    private final DatabasePlace place;
    private final EpochRecord epochs;
    private final Runnable cut;
    private final ReentrantLock lock = new ReentrantLock(true);
    private final AtomicInteger preempting = new AtomicInteger();
    private volatile Optional<Phrase> problem = Optional.empty();
    private volatile boolean closed;

    /**
     * @param cut ends what the command inside may be blocked in
     */
    public CommandGate(DatabasePlace place, EpochRecord epochs, Runnable cut) {
        this.place = place;
        this.epochs = epochs;
        this.cut = cut;
    }

    /** What a command does. */
    public interface Body<T> {
        T run(long deadline)
                throws DatabaseException, IOException, SQLException, InterruptedException;
    }

    /** What is done at once, without waiting for the command inside. */
    public interface Deed {
        void run() throws DatabaseException, InterruptedException;
    }

    /** Returns why the last command failed; empty if it did not. */
    public Optional<Phrase> problem() {
        return problem;
    }

    public <T> T run(Epoch epoch, Duration limit, boolean preempts, Body<T> body)
            throws DatabaseException, InterruptedException {
        requireCurrent(epoch);
        long deadline = System.nanoTime() + limit.toNanos();
        enter(limit, preempts);
        try {
            // A later command only cuts short what it would otherwise have to wait for.
            if (closed || !preempts) {
                checkNotCut();
            }
            epochs.accept(epoch);
            T result = body.run(deadline);
            problem = Optional.empty();
            return result;
        } catch (IOException | SQLException e) {
            DatabaseException worded =
                    new DatabaseException(
                            Phrase.of("storage.failed-see", place, e, place.log()), e);
            problem = Optional.of(worded.phrase());
            throw worded;
        } catch (DatabaseException e) {
            problem = Optional.of(e.phrase());
            throw e;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Does {@code deed} between two commands, for no tenure.
     *
     * @return whether it was done: not while a command takes longer than {@code limit}
     */
    public boolean between(Duration limit, Deed deed)
            throws DatabaseException, InterruptedException {
        if (closed || !lock.tryLock(limit.toNanos(), TimeUnit.NANOSECONDS)) {
            return false;
        }
        try {
            deed.run();
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** Does {@code deed} now; the command inside ends early. */
    public void cutShort(Deed deed) throws DatabaseException, InterruptedException {
        preempting.incrementAndGet();
        try {
            cut.run();
            deed.run();
        } finally {
            preempting.decrementAndGet();
        }
    }

    /** Refuses further commands and makes the one inside end early. */
    public void close() {
        closed = true;
        cut.run();
    }

    /** Returns how long it is until a command's deadline. */
    public static Duration left(long deadline) {
        return Duration.ofNanos(Math.max(0, deadline - System.nanoTime()));
    }

    public void requireCurrent(Epoch epoch) throws StaleEpochException {
        if (epoch.isBefore(epochs.known())) {
            throw new StaleEpochException(place.name(), epoch, epochs.known());
        }
    }

    /** To be called often inside a long command. */
    public void checkNotCut() throws DatabaseException {
        if (closed) {
            throw new DatabaseException("storage.closed", place);
        }
        if (preempting.get() > 0) {
            throw new DatabaseException("storage.cut-short", place);
        }
    }

    private void enter(Duration limit, boolean preempts)
            throws DatabaseException, InterruptedException {
        boolean mine;
        if (preempts) {
            preempting.incrementAndGet();
            cut.run();
        }
        try {
            mine = lock.tryLock(limit.toNanos(), TimeUnit.NANOSECONDS);
        } finally {
            if (preempts) {
                preempting.decrementAndGet();
            }
        }
        if (!mine) {
            throw new DatabaseException("storage.busy", place);
        }
    }
}
