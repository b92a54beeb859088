package io.understudy.cluster.votes;

import io.understudy.cluster.peer.PeerChannel;
import io.understudy.cluster.peer.PeerException;
import io.understudy.core.lease.LeaseAnswer;
import io.understudy.core.lease.LeaseList;
import io.understudy.core.node.NodeName;
import io.understudy.os.threads.Threads;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Brings lists to one voter, on a connection and a thread of their own. Only the newest list waits:
 * what is older says nothing that is still true. No list waits for the answer to the one before.
 */
final class ListLine implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(ListLine.class.getName());

    /** After a connection that failed: soon, but not in a tight loop. */
    private static final Duration RETRY = Duration.ofMillis(100);

    /** A connection on which nothing is answered for so long is given up for a new one. */
    private static final long DOUBTED_NANOS = 1_500_000_000L;

    private final NodeName voter;
    private final Supplier<PeerChannel> dial;
    private final Consumer<LeaseAnswer> answered;
    private final String name;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private LeaseList next;
    private PeerChannel channel;
    private long unanswered;
    private boolean closed;

    /** The last list on the present connection. Only the sending thread touches it. */
    private Optional<LeaseList> written = Optional.empty();

    /**
     * @param dial connects to the voter; may block, and throws {@link PeerException}
     * @param answered takes answers, on a thread of this line
     */
    ListLine(
            NodeName self,
            NodeName voter,
            Supplier<PeerChannel> dial,
            Consumer<LeaseAnswer> answered) {
        this.voter = voter;
        this.dial = dial;
        this.answered = answered;
        this.name = "understudy-leases-" + self + "-to-" + voter;
        Threads.createUrgent(name, this::run).start();
    }

    /**
     * Sends a list as soon as may be, in place of one that still waits.
     *
     * @return whether this line is behind: an earlier list has no answer yet
     */
    boolean send(LeaseList list) {
        lock.lock();
        try {
            boolean behind = channel == null || unanswered != 0;
            next = list;
            if (unanswered != 0 && System.nanoTime() - unanswered > DOUBTED_NANOS) {
                // It may hang in the middle of a list: closing the connection ends that too.
                drop();
            }
            changed.signalAll();
            return behind;
        } finally {
            lock.unlock();
        }
    }

    private void run() {
        try {
            while (true) {
                LeaseList list = take();
                if (list == null) {
                    return;
                }
                try {
                    DataOutputStream out = new DataOutputStream(connected().out());
                    VoteWire.write(out, list, written);
                    written = Optional.of(list);
                } catch (IOException | RuntimeException e) {
                    LOG.log(System.Logger.Level.DEBUG, "No list reached " + voter, e);
                    drop();
                    rest(list);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits for a list; null: this line is closed. */
    private LeaseList take() throws InterruptedException {
        lock.lock();
        try {
            while (next == null && !closed) {
                changed.await();
            }
            LeaseList list = next;
            next = null;
            return closed ? null : list;
        } finally {
            lock.unlock();
        }
    }

    /** A list that was not sent is tried again, unless there is a newer one by then. */
    private void rest(LeaseList list) throws InterruptedException {
        lock.lock();
        try {
            if (!closed) {
                long left = RETRY.toNanos();
                while (left > 0 && !closed) {
                    left = changed.awaitNanos(left);
                }
                next = next == null ? list : next;
            }
        } finally {
            lock.unlock();
        }
    }

    private PeerChannel connected() throws IOException {
        lock.lock();
        try {
            if (channel != null) {
                unanswered = unanswered == 0 ? System.nanoTime() : unanswered;
                return channel;
            }
        } finally {
            lock.unlock();
        }
        PeerChannel opened = dial.get();
        written = Optional.empty();
        lock.lock();
        try {
            if (closed) {
                opened.close();
                throw new IOException("closed");
            }
            channel = opened;
            unanswered = System.nanoTime();
        } finally {
            lock.unlock();
        }
        Threads.createUrgent(name + "-in", () -> listen(opened)).start();
        return opened;
    }

    private void listen(PeerChannel from) {
        try (from) {
            DataInputStream in = new DataInputStream(from.in());
            while (true) {
                LeaseAnswer answer = VoteWire.readAnswer(in, voter);
                lock.lock();
                try {
                    unanswered = 0;
                } finally {
                    lock.unlock();
                }
                answered.accept(answer);
            }
        } catch (IOException | RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, voter + " answers no more lists here", e);
        }
        lock.lock();
        try {
            channel = channel == from ? null : channel;
        } finally {
            lock.unlock();
        }
    }

    private void drop() {
        lock.lock();
        try {
            if (channel != null) {
                channel.close();
            }
            channel = null;
            unanswered = 0;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void close() {
        lock.lock();
        try {
            closed = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        drop();
    }
}
