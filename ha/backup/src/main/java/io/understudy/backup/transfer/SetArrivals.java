package io.understudy.backup.transfer;

import io.understudy.backup.set.Block;
import io.understudy.backup.set.Manifest;
import io.understudy.backup.set.SetException;
import io.understudy.backup.set.SetFolder;
import io.understudy.backup.set.SetId;
import io.understudy.backup.set.SetOrigin;
import io.understudy.backup.set.SetReceiver;
import io.understudy.backup.transfer.TransferException.Kind;
import io.understudy.cluster.peer.PeerChannel;
import io.understudy.cluster.peer.PeerJson;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.core.node.NodeName;
import io.understudy.text.Failure;
import io.understudy.text.Phrase;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Takes in sets of other members, at most eight at a time; more wait for a while. */
public final class SetArrivals implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(SetArrivals.class.getName());

    /** So much stays free for others. */
    private static final long RESERVE = 64L << 20;

    private static final Duration GOODBYE = Duration.ofSeconds(5);
    private static final int GOODBYE_BYTES = 64 << 20;
    private static final int MOST = 8;

    private final Acceptance acceptance;
    private final Set<PeerChannel> open = ConcurrentHashMap.newKeySet();
    private final Semaphore room = new Semaphore(MOST);
    private volatile boolean closed;

    /**
     * Begins to take sets in.
     *
     * @param server where other members bring them; one of these for each
     */
    public SetArrivals(PeerServer server, Acceptance acceptance) {
        this.acceptance = acceptance;
        server.handleChannel(TransferProtocol.CHANNEL, this::take);
    }

    private void take(PeerChannel channel) throws IOException {
        open.add(channel);
        try {
            if (!closed
                    && room.tryAcquire(
                            TransferProtocol.PATIENCE.toMillis(), TimeUnit.MILLISECONDS)) {
                try {
                    takeIn(channel);
                } finally {
                    room.release();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            open.remove(channel);
        }
    }

    /** Takes a set in, from the first byte of its connection to the last. */
    private void takeIn(PeerChannel channel) {
        NodeName from = channel.peer();
        try {
            channel.limitSilence(TransferProtocol.SILENCE);
            TransferProtocol wire = new TransferProtocol(channel.in(), channel.out());
            if (wire.number() != TransferProtocol.MAGIC || wire.kind() != TransferProtocol.BEGIN) {
                throw new IOException("it speaks another protocol");
            }
            try {
                receive(from, wire);
            } catch (TransferException e) {
                refuse(channel, wire, e.kind().name(), e.failure());
            } catch (SetException e) {
                boolean full = e.kind() == SetException.Kind.FULL;
                Kind kind = full ? Kind.NO_ROOM : Kind.REFUSED;
                refuse(channel, wire, kind.name(), e.failure());
            }
        } catch (EOFException e) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "The connection of {0} ended before its set did",
                    from);
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "A transfer from {0} ended: {1}",
                    from,
                    String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.ERROR, "A transfer met an error", e);
        }
    }

    private void receive(NodeName from, TransferProtocol wire) throws IOException {
        TransferProtocol.Beginning beginning = wire.json(TransferProtocol.Beginning.class);
        SetId id = Objects.requireNonNull(beginning.id(), "id");
        SetOrigin origin = Objects.requireNonNull(beginning.origin(), "origin");
        SetFolder folder = acceptance.accept(from, id, origin);
        try (SetReceiver receiver =
                folder.receive(
                        id, origin, checked -> tell(wire, TransferProtocol.CHECKED, checked))) {
            if (receiver.isComplete()) {
                wire.send(TransferProtocol.READY, ~receiver.blocks());
            } else {
                checkRoom(folder, id, beginning.estimatedBytes() - receiver.storedBytes());
                receiver.whenDurable(durable -> tell(wire, TransferProtocol.DURABLE, durable));
                wire.send(TransferProtocol.READY, receiver.blocks());
                acceptance.arriving(from, id, origin);
            }
            Manifest manifest = blocks(wire, receiver);
            acceptance.complete(from, manifest);
            wire.send(TransferProtocol.DONE, manifest.blocks());
        }
    }

    private static void checkRoom(SetFolder folder, SetId id, long needed) throws IOException {
        long usable = folder.usableBytes();
        if (needed > usable - RESERVE) {
            throw new TransferException(
                    Kind.NO_ROOM,
                    Phrase.of("heard.copy-small", id, needed >> 20, usable >> 20),
                    Phrase.of("heard.do-make-room"));
        }
    }

    private static Manifest blocks(TransferProtocol wire, SetReceiver receiver) throws IOException {
        byte[] bytes = new byte[Block.LONGEST];
        while (true) {
            int kind = wire.kind();
            switch (kind) {
                case TransferProtocol.BLOCK -> receiver.add(wire.block(bytes));
                case TransferProtocol.ALIVE -> wire.offer(TransferProtocol.ALIVE);
                case TransferProtocol.FINISH -> {
                    return receiver.finish(wire.bytes());
                }
                default -> throw new IOException("a message of kind " + kind);
            }
        }
    }

    /** Tells how far it is; if that cannot be told, who reads finds the same. */
    private static void tell(TransferProtocol wire, int kind, int blocks) {
        try {
            wire.send(kind, blocks);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "A sender is not reached", e);
        }
    }

    private static void refuse(PeerChannel channel, TransferProtocol wire, String kind, Failure why)
            throws IOException {
        LOG.log(System.Logger.Level.INFO, "A set is not taken: {0}", why.cause());
        wire.send(
                TransferProtocol.REFUSED,
                PeerJson.write(new TransferProtocol.Refusal(kind, why.cause(), why.next())));
        hearOut(channel);
    }

    /**
     * Takes what is on its way until the sender has read why not: closing at once would take the
     * words away from it.
     */
    private static void hearOut(PeerChannel channel) throws IOException {
        InputStream in = channel.in();
        channel.limitSilence(GOODBYE);
        byte[] ignored = new byte[64 << 10];
        int read = 0;
        for (int taken = 0; read >= 0 && taken < GOODBYE_BYTES; taken += read) {
            read = in.read(ignored);
        }
    }

    /** Cuts what is arriving; what is there stays, to be continued. */
    @Override
    public void close() {
        closed = true;
        open.forEach(PeerChannel::close);
    }
}
