package io.understudy.backup.transfer;

import io.understudy.backup.set.Block;
import io.understudy.backup.set.BlockEntry;
import io.understudy.backup.set.SetId;
import io.understudy.backup.set.SetOrigin;
import io.understudy.cluster.peer.PeerChannel;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerJson;
import io.understudy.text.EnglishInJson;
import io.understudy.text.Phrase;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Messages of the two ends to one another: a byte for the kind, then its parts. Every length is
 * compared with its bound before anything is allocated or read. One thread reads; any may write.
 *
 * <p>The sender begins with {@link #MAGIC} and {@link #BEGIN}, hears {@link #CHECKED} while the
 * other side looks at what it has, and {@link #READY}; sends {@link #BLOCK}s, hears {@link
 * #DURABLE} in between; ends with {@link #FINISH} and hears {@link #DONE}. At any moment {@link
 * #REFUSED} may come instead.
 */
final class TransferProtocol {

    /** At which other members bring sets. */
    static final PeerEndpoint<Void, PeerChannel> CHANNEL = PeerEndpoint.channel("/transfer/set");

    static final int MAGIC = 0x55535431;

    static final int BEGIN = 1;
    static final int BLOCK = 2;

    /** Nothing new, still there: keeps a connection while a dump stands still. */
    static final int ALIVE = 3;

    static final int FINISH = 4;
    static final int CHECKED = 11;
    static final int READY = 12;
    static final int DURABLE = 13;
    static final int DONE = 14;
    static final int REFUSED = 15;

    /** A connection that says nothing for longer is cut. */
    static final Duration SILENCE = Duration.ofSeconds(60);

    /** So long a set waits until others have arrived. */
    static final Duration PATIENCE = SILENCE.dividedBy(2);

    /** No text or manifest is longer. */
    private static final int LONGEST = 4 << 20;

    private static final int BUFFER = 8 << 10;

    private final DataInputStream in;
    private final DataOutputStream out;
    private final ReentrantLock writing = new ReentrantLock();

    TransferProtocol(InputStream in, OutputStream out) {
        this.in = new DataInputStream(new BufferedInputStream(in, BUFFER));
        this.out = new DataOutputStream(new BufferedOutputStream(out, BUFFER));
    }

    /**
     * The set that is to be sent.
     *
     * @param estimatedBytes how much room all of it may take
     */
    record Beginning(SetId id, SetOrigin origin, long estimatedBytes) {}

    /** Why not. */
    record Refusal(String kind, @EnglishInJson Phrase message, @EnglishInJson Phrase next) {}

    int kind() throws IOException {
        return in.readUnsignedByte();
    }

    int number() throws IOException {
        return in.readInt();
    }

    <T> T json(Class<T> type) throws IOException {
        T read = PeerJson.read(bytes(), type);
        if (read == null) {
            throw new IOException("an empty " + type.getSimpleName());
        }
        return read;
    }

    byte[] bytes() throws IOException {
        int length = in.readInt();
        if (length < 0 || length > LONGEST) {
            throw new IOException("a message of " + length + " bytes");
        }
        byte[] bytes = in.readNBytes(length);
        if (bytes.length < length) {
            throw new java.io.EOFException("the connection ended within a message");
        }
        return bytes;
    }

    /**
     * Reads a block.
     *
     * @param into has room for {@link Block#LONGEST} bytes and becomes the block's
     */
    Block block(byte[] into) throws IOException {
        int number = in.readInt();
        byte[] entry = new byte[BlockEntry.BYTES];
        in.readFully(entry);
        BlockEntry read = BlockEntry.read(ByteBuffer.wrap(entry));
        in.readFully(into, 0, read.stored());
        return new Block(number, read, into);
    }

    /** Something that goes out whole, whatever other threads have to say. */
    private interface Message {
        void write() throws IOException;
    }

    private void send(Message message) throws IOException {
        writing.lock();
        try {
            message.write();
            out.flush();
        } finally {
            writing.unlock();
        }
    }

    void begin(Beginning what) throws IOException {
        send(
                () -> {
                    out.writeInt(MAGIC);
                    send(BEGIN, PeerJson.write(what));
                });
    }

    /** Sends a kind alone, unless something is being sent just now. */
    void offer(int kind) throws IOException {
        if (writing.tryLock()) {
            try {
                send(() -> out.writeByte(kind));
            } finally {
                writing.unlock();
            }
        }
    }

    void send(int kind, int number) throws IOException {
        send(
                () -> {
                    out.writeByte(kind);
                    out.writeInt(number);
                });
    }

    void send(int kind, byte[] bytes) throws IOException {
        send(
                () -> {
                    out.writeByte(kind);
                    out.writeInt(bytes.length);
                    out.write(bytes);
                });
    }

    /** Has a say in how fast the bytes of a block go out. */
    interface Parts {
        /** Waits as long as it must, and returns how many of {@code left} bytes may go. */
        int next(int left) throws IOException;
    }

    void send(Block block, Parts parts) throws IOException {
        ByteBuffer entry = ByteBuffer.allocate(BlockEntry.BYTES);
        block.entry().write(entry);
        send(
                () -> {
                    out.writeByte(BLOCK);
                    out.writeInt(block.number());
                    out.write(entry.array());
                    int length = block.entry().stored();
                    int part;
                    for (int at = 0; at < length; at += part) {
                        part = parts.next(length - at);
                        out.write(block.bytes(), at, part);
                    }
                });
    }
}
