package io.understudy.storage.mirror.block;

import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * The copy that takes writes. While it is synchronous, a flush is safe only when the standby has
 * confirmed it; nothing but {@link #setSynchronous} ends that wait. Thread-safe.
 */
public final class Primary {

    private final Copy copy;
    private final LongSupplier names;

    /** Counts the completed writes. The image that it began with is the first. */
    private final AtomicLong written = new AtomicLong(1);

    private final AtomicLong synced = new AtomicLong(1);
    private volatile long confirmed;
    private volatile boolean synchronous;
    private volatile Optional<Session> session = Optional.empty();

    /** Orders a change of size and the greeting of a standby. */
    private final Object sizeLock = new Object();

    /**
     * Begins asynchronous. Nothing else may write to the copy any more.
     *
     * @param names random numbers other than 0, for checkpoints
     */
    public Primary(Copy copy, long epoch, LongSupplier names) throws IOException {
        if (!copy.state().usable()) {
            throw new ProtocolException("the copy is being rebuilt");
        }
        this.copy = copy;
        this.names = names;
        copy.redo().discard();
        copy.sync();
        lead(epoch);
    }

    /** Goes on in a later epoch. */
    public void lead(long epoch) throws IOException {
        copy.update(now -> now.leading(epoch));
    }

    public long size() {
        return copy.state().size();
    }

    public void read(long offset, ByteBuffer into) throws IOException {
        copy.read(offset, into);
    }

    /** Writes at most a chunk. */
    public void write(long offset, ByteBuffer data) throws IOException {
        copy.ranges()
                .hold(
                        offset,
                        data.limit(),
                        true,
                        () -> {
                            copy.mark(offset, data.limit());
                            session.ifPresent(one -> one.forward(offset, data));
                            copy.store(offset, data);
                            written.incrementAndGet();
                        });
    }

    /** Syncs both copies side by side. Returns after this one, with what {@link #isSafe} takes. */
    public long flush() throws IOException {
        long writes = written.get();
        if (confirmed < writes) {
            session.ifPresent(one -> one.flush(writes));
        }
        syncUpTo(writes);
        return writes;
    }

    void syncUpTo(long writes) throws IOException {
        if (synced.get() < writes) {
            copy.sync();
            synced.accumulateAndGet(writes, Math::max);
        }
    }

    /** Returns whether a flush may be acknowledged. */
    public boolean isSafe(long flush) {
        return !synchronous || isConfirmed(flush);
    }

    /** Returns whether the standby has a flush on its disk. */
    public boolean isConfirmed(long flush) {
        return confirmed >= flush;
    }

    /** Waits for {@link #isSafe}, without a limit. */
    public synchronized void awaitSafe(long flush) throws InterruptedException {
        while (!isSafe(flush)) {
            wait();
        }
    }

    public boolean isSynchronous() {
        return synchronous;
    }

    /** What was acknowledged before is on the standby only once a later flush is confirmed. */
    public synchronized void setSynchronous(boolean now) {
        synchronous = now;
        notifyAll();
    }

    synchronized void confirm(long writes) {
        confirmed = Math.max(confirmed, writes);
        notifyAll();
    }

    /** Returns the number of writes so far. */
    public long written() {
        return written.get();
    }

    long nextName() {
        return names.getAsLong();
    }

    public void grow(long size) throws IOException {
        synchronized (sizeLock) {
            copy.grow(size);
            session.ifPresent(one -> one.link().send(new Message(Message.Type.GROW, size)));
        }
    }

    /**
     * Begins a catch-up. The previous session must have ended.
     *
     * @param hello the standby's first message
     * @throws ProtocolException if that follows another epoch
     */
    public Session attach(Link link, Message hello) throws IOException {
        if (hello.type() != Message.Type.HELLO || hello.number() != copy.state().ledEpoch()) {
            throw new ProtocolException(
                    "the standby does not follow epoch " + copy.state().ledEpoch());
        }
        CopyState standby = CopyState.read(hello.data());
        // It may be another copy than the one that has confirmed.
        confirmed = 0;
        boolean same = standby.identity() == copy.state().identity();
        synchronized (sizeLock) {
            if (same) {
                // The standby may have grown while it was the primary.
                copy.grow(standby.size());
                copy.update(
                        now ->
                                now.proposed() != 0 && now.proposed() == standby.shared()
                                        ? now.naming(now.proposed(), 0)
                                        : now);
            }
            link.send(new Message(Message.Type.WELCOME, 0, copy.state().bytes()));
            Session next = new Session(this, copy, link);
            // From here on, a write is either in the marks that are read next, or known to it.
            session = Optional.of(next);
            next.begin(same ? standby : CopyState.NONE);
            return next;
        }
    }

    /** Ends the session; flushes go on waiting. */
    public void detach() {
        session = Optional.empty();
    }
}
