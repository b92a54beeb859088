package io.understudy.backup.transfer;

import io.understudy.backup.set.Block;
import io.understudy.backup.set.SetBlocks;
import io.understudy.backup.set.SetId;
import io.understudy.backup.set.SetOrigin;
import io.understudy.backup.transfer.TransferException.Kind;
import io.understudy.cluster.peer.PeerChannel;
import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerException;
import io.understudy.core.node.NodeName;
import io.understudy.os.threads.Threads;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * A set on its way to another node. One thread sends; a thread of this object hears what the other
 * node says. After {@link TransferException.Kind#CUT} a new one goes on where this one ended.
 */
public final class Transfer implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(Transfer.class.getName());

    /** For so long a dump may not grow, as while the engine counts or waits for a lock. */
    private static final Duration NEXT_BLOCK = Duration.ofMinutes(30);

    private static final long SHORTEST_PAUSE = 1_000_000;
    private static final long CAUSE_LIMIT_MILLIS = 2_000;

    private final NodeName peer;
    private final PeerChannel channel;
    private final TransferProtocol wire;
    private final Pace pace;
    private final LongSupplier nanos;
    private final ScheduledExecutorService alive = Threads.scheduler("understudy-transfer-alive");
    private final int alreadyThere;
    private final boolean complete;
    private volatile long sent;
    private int acknowledged;
    private boolean done;
    private boolean closed;
    private IOException failure;

    /**
     * Connects and announces a set; blocks until the other node has said how much of it is there.
     *
     * @param members opens the connection
     * @param estimatedBytes how much room the set may take: without it nothing is sent
     * @param megabits per second at most; empty: any
     * @param nanos monotonic clock
     * @throws TransferException if there is no connection, no trust or no room, or the set is not
     *     wanted
     */
    public static Transfer begin(
            PeerClient members,
            NodeName peer,
            SetId id,
            SetOrigin origin,
            long estimatedBytes,
            Optional<Integer> megabits,
            LongSupplier nanos)
            throws IOException {
        PeerChannel channel = open(members, peer);
        try {
            return new Transfer(
                    channel,
                    new TransferProtocol.Beginning(id, origin, estimatedBytes),
                    new Pace(megabits),
                    nanos);
        } catch (TransferException e) {
            channel.close();
            throw e;
        } catch (IOException e) {
            channel.close();
            throw cut(peer, e);
        }
    }

    private static PeerChannel open(PeerClient members, NodeName peer) throws TransferException {
        try {
            return members.channel(peer, TransferProtocol.CHANNEL);
        } catch (PeerException e) {
            Kind kind =
                    switch (e.kind()) {
                        case NOT_AUTHENTIC -> Kind.NOT_TRUSTED;
                        case REFUSED -> Kind.REFUSED;
                        case UNREACHABLE -> Kind.CUT;
                        case NOT_CONNECTED, FAILED -> Kind.UNREACHABLE;
                    };
            throw new TransferException(kind, Phrase.cause(e), Phrase.of("heard.do-peer", peer), e);
        }
    }

    private Transfer(
            PeerChannel channel,
            TransferProtocol.Beginning beginning,
            Pace pace,
            LongSupplier nanos)
            throws IOException {
        this.peer = channel.peer();
        this.channel = channel;
        this.pace = pace;
        this.nanos = nanos;
        this.wire = new TransferProtocol(channel.in(), channel.out());
        channel.limitSilence(TransferProtocol.SILENCE);
        wire.begin(beginning);
        int kind = wire.kind();
        while (kind == TransferProtocol.CHECKED) {
            wire.number();
            kind = wire.kind();
        }
        if (kind != TransferProtocol.READY) {
            throw refusal(kind);
        }
        int there = wire.number();
        // Its own complement says that the set is whole there, and may just be finished again.
        this.complete = there < 0;
        this.alreadyThere = complete ? ~there : there;
        this.acknowledged = alreadyThere;
        this.sent = (long) alreadyThere * Block.RAW;
        Threads.start("understudy-transfer-to-" + peer, this::hear);
        long often = TransferProtocol.SILENCE.toMillis() / 4;
        alive.scheduleWithFixedDelay(this::tell, often, often, TimeUnit.MILLISECONDS);
    }

    /** Returns how many blocks the other node has: the next to send has this number. */
    public int alreadyThere() {
        return alreadyThere;
    }

    /** Returns how much of the dump was sent, in whole blocks. */
    public long sentBytes() {
        return sent;
    }

    /** Returns how many blocks are on the other node's disk. */
    public synchronized int acknowledged() {
        return acknowledged;
    }

    /**
     * Sends the blocks that are missing there, as they are made, and has the other node check and
     * seal the set.
     *
     * @param blocks from {@link #alreadyThere} on
     * @param stopping asked before each block; ends it with an {@link InterruptedIOException}
     * @throws TransferException as {@link #send(Block)} and {@link #finish}
     */
    public void send(SetBlocks blocks, BooleanSupplier stopping) throws IOException {
        Optional<Block> next = complete ? Optional.empty() : blocks.next(NEXT_BLOCK);
        while (next.isPresent()) {
            if (stopping.getAsBoolean()) {
                throw new InterruptedIOException("stopped before all was sent");
            }
            send(next.get());
            sent = (next.get().number() + 1L) * Block.RAW;
            next = blocks.next(NEXT_BLOCK);
        }
        finish(blocks.sealed());
    }

    /**
     * Sends the next block; returns when the network has it, not the other node's disk.
     *
     * @throws TransferException if the connection is lost, or the other node refuses
     */
    void send(Block block) throws IOException {
        check();
        try {
            wire.send(block, this::part);
        } catch (TransferException | InterruptedIOException e) {
            throw e;
        } catch (IOException e) {
            throw cause(e);
        }
    }

    /** Waits until more bytes may go, and returns how many. */
    private int part(int left) throws IOException {
        int part = pace.slice(left);
        long now = nanos.getAsLong();
        long until = now + pace.pause(part, now);
        synchronized (this) {
            for (long rest = until - now; rest >= SHORTEST_PAUSE; rest = until - now) {
                check();
                await(rest);
                now = nanos.getAsLong();
            }
        }
        return part;
    }

    private void await(long waitNanos) throws InterruptedIOException {
        try {
            TimeUnit.NANOSECONDS.timedWait(this, waitNanos);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("stopped while sending to " + peer);
        }
    }

    /**
     * Has the set checked and made visible on the other node, and waits until it is.
     *
     * @param sealed the set's manifest, as {@link SetBlocks#sealed} gives it
     * @throws TransferException if the other node finds anything wrong
     */
    void finish(byte[] sealed) throws IOException {
        check();
        try {
            wire.send(TransferProtocol.FINISH, sealed);
        } catch (IOException e) {
            throw cause(e);
        }
        synchronized (this) {
            while (!done) {
                check();
                // The hearing thread ends it when nothing is heard for too long.
                await(TransferProtocol.SILENCE.toNanos());
            }
        }
    }

    private synchronized void check() throws IOException {
        if (failure != null) {
            throw failure;
        }
        if (closed) {
            throw new IOException("the transfer to " + peer + " is closed");
        }
    }

    /** Returns what the other node said of it, if it comes; a lost connection is often its word. */
    private synchronized IOException cause(IOException e) throws InterruptedIOException {
        if (failure == null) {
            await(TimeUnit.MILLISECONDS.toNanos(CAUSE_LIMIT_MILLIS));
        }
        return failure != null ? failure : cut(peer, e);
    }

    /** Says that the connection is no more, and whether it was lost or stood still. */
    static TransferException cut(NodeName peer, IOException e) {
        Phrase what =
                e instanceof SocketTimeoutException
                        ? Phrase.of("heard.copy-peer-mute", peer)
                        : Phrase.of("heard.copy-peer-lost", peer);
        return new TransferException(Kind.CUT, what, Phrase.of("heard.do-rest"), e);
    }

    private void hear() {
        IOException end;
        try {
            int kind = wire.kind();
            while (kind == TransferProtocol.DURABLE || kind == TransferProtocol.ALIVE) {
                if (kind == TransferProtocol.DURABLE) {
                    heard(wire.number());
                }
                kind = wire.kind();
            }
            if (kind == TransferProtocol.DONE) {
                synchronized (this) {
                    done = true;
                    notifyAll();
                }
                return;
            }
            end = refusal(kind);
        } catch (IOException e) {
            end = cut(peer, e);
        }
        synchronized (this) {
            failure = end;
            notifyAll();
        }
        channel.close();
    }

    private synchronized void heard(int durable) {
        acknowledged = durable;
    }

    private TransferException refusal(int kind) throws IOException {
        if (kind != TransferProtocol.REFUSED) {
            throw new IOException("a message of kind " + kind + " where none was due");
        }
        TransferProtocol.Refusal why = wire.json(TransferProtocol.Refusal.class);
        Kind named = Kind.NO_ROOM.name().equals(why.kind()) ? Kind.NO_ROOM : Kind.REFUSED;
        return new TransferException(
                named, Phrase.of("heard.copy-peer-refuses", peer, why.message()), why.next());
    }

    /** Says that this side is there; left out while a block is being sent, which says the same. */
    private void tell() {
        synchronized (this) {
            if (closed || done || failure != null) {
                return;
            }
        }
        try {
            wire.offer(TransferProtocol.ALIVE);
        } catch (IOException e) {
            // The hearing thread finds the same and tells who sends.
            channel.close();
        }
    }

    /** Ends the connection; what the other node has stays there, to be continued. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            notifyAll();
            if (!done) {
                String kept = "A transfer ends with {0} blocks on the disk of {1}";
                LOG.log(System.Logger.Level.INFO, kept, acknowledged(), peer);
            }
        }
        alive.shutdown();
        channel.close();
    }
}
