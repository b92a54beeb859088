package io.understudy.cluster.votes;

import io.understudy.core.lease.LeaseVoter;
import io.understudy.core.time.Moment;
import io.understudy.os.threads.Loop;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.function.Supplier;

/**
 * Keeps on disk how long a voter's leases are at most, which is how long it waits after a start. A
 * longer lease is given only once that is there. The disk is written on a thread of its own, and
 * never under the voter's lock.
 */
final class LongestLease implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(LongestLease.class.getName());

    /** How long a list waits for the disk to take a lease that is longer than any before. */
    private static final Duration DISK_LIMIT = Duration.ofMillis(100);

    /** After a disk that refused. */
    private static final Duration DISK_REST = Duration.ofSeconds(5);

    private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

    private final VoteDisk disk;
    private final LeaseVoter voter;
    private final Lock lock;
    private final Supplier<Moment> clock;
    private final Loop writes = new Loop("understudy-leases-disk");

    /** The longest lease that is about to be on the disk; zero: none is. */
    private Duration noted = Duration.ZERO;

    /** Ends when it is there, or has taken too long for a list to wait. */
    private CompletableFuture<Void> noting = DONE;

    /**
     * @param lock guards the voter, and this
     */
    LongestLease(VoteDisk disk, LeaseVoter voter, Lock lock, Supplier<Moment> clock) {
        this.disk = disk;
        this.voter = voter;
        this.lock = lock;
        this.clock = clock;
        if (disk.longest().compareTo(VoteDisk.USUAL) > 0) {
            // By then whatever an earlier life has given is over.
            writes.runAfter(disk.longest(), this::shorten);
        }
    }

    /**
     * Lets the voter give leases of this length as soon as may be. All lists wait for the same
     * write, and none does for one that hangs: they must not queue.
     *
     * @return ends within a tenth of a second, never with an error
     */
    CompletableFuture<Void> allow(Duration length) {
        lock.lock();
        try {
            if (length.compareTo(voter.longest()) <= 0) {
                return DONE;
            }
            if (length.compareTo(noted) > 0) {
                CompletableFuture<Void> written = new CompletableFuture<>();
                noted = length;
                noting =
                        written.completeOnTimeout(
                                null, DISK_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
                writes.run(() -> write(length, written));
            }
            return noting;
        } finally {
            lock.unlock();
        }
    }

    private void write(Duration length, CompletableFuture<Void> written) {
        try {
            disk.allow(length);
            settle(length);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "Leases of " + length + " are not given here", e);
            writes.runAfter(DISK_REST, () -> settle(Duration.ZERO));
        }
        written.complete(null);
    }

    private void settle(Duration allowed) {
        lock.lock();
        try {
            voter.allow(allowed);
            noted = Duration.ZERO;
        } finally {
            lock.unlock();
        }
    }

    /** A lease that was long once must not keep this voter silent after every start. */
    private void shorten() {
        Duration longest;
        lock.lock();
        try {
            longest = voter.shorten(VoteDisk.USUAL, clock.get());
        } finally {
            lock.unlock();
        }
        try {
            disk.shorten(longest);
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "This voting member may wait longer than it must",
                    e);
        }
    }

    @Override
    public void close() {
        writes.close();
    }
}
