package io.understudy.storage.directory;

import io.understudy.cluster.peer.PeerChannel;
import io.understudy.text.PhrasedIOException;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** The connection between the two nodes for one directory, used by one thread on each side. */
final class FileConnection implements Closeable {

    /** How long either side may neither send nor receive. */
    private static final Duration STALL_LIMIT = Duration.ofSeconds(30);

    private static final long KEEP_ALIVE_NANOS = Duration.ofSeconds(1).toNanos();
    private static final int BUFFER_BYTES = 64 * 1024;

    /** The messages, sent as their ordinals: add new ones at the end. */
    enum Message {
        /** Says that the sender is still working. */
        KEEP_ALIVE,
        /** From the standby, with the reason. It ends the connection. */
        ERROR,
        /** From the standby: it accepts the connection, or has stored the round. */
        OK,
        /** This and the next are not sent; they keep the ordinals of the others. */
        UNUSED_3,
        UNUSED_4,
        /** With an entry: a line of the standby's listing, or a directory or link to create. */
        ENTRY,
        /** With an entry, the content in chunks, and the checksum; an empty one discards it. */
        FILE,
        /** With an entry whose content the standby has already. */
        ATTRIBUTES,
        /** With a path. */
        DELETE,
        /** With a path that could not be read; the standby keeps what it has. */
        SKIP,
        /** Ends a listing or a round. */
        END,
        /** With the exclusions: begins a round that compares with the standby's listing. */
        FULL_ROUND,
        /**
         * With an entry, the size and checksum of what the standby has, and the rest as in FILE.
         * Unless that is discarded, the checksum of the whole file follows.
         */
        APPEND
    }

    /** The kinds of rounds, by their first message. */
    enum Round {
        FULL(Message.FULL_ROUND),
        /** Walks the whole tree. */
        REGULAR(Message.OK),
        /** Has only the changes that the kernel has reported. */
        QUICK(Message.SKIP),
        /** A regular one after the services have stopped. */
        LAST(Message.END);

        private final Message first;

        Round(Message first) {
            this.first = first;
        }
    }

    private static final Set<Message> CHANGES =
            EnumSet.of(
                    Message.ENTRY,
                    Message.FILE,
                    Message.APPEND,
                    Message.ATTRIBUTES,
                    Message.DELETE,
                    Message.SKIP);
    private static final Message[] MESSAGES = Message.values();

    private final DataInputStream in;
    private final DataOutputStream out;
    private final Runnable closer;
    private final LongSupplier nanos;
    private long lastKeepAlive;
    private volatile long lastProgress;
    private volatile boolean closed;
    private long changesSent;
    private Round round = Round.FULL;

    /**
     * @param closer ends the connection, and any read or write that blocks on it
     */
    FileConnection(InputStream in, OutputStream out, Runnable closer, LongSupplier nanos) {
        this.in = new DataInputStream(new BufferedInputStream(in, BUFFER_BYTES));
        this.out = new DataOutputStream(new BufferedOutputStream(out, BUFFER_BYTES));
        this.closer = closer;
        this.nanos = nanos;
        this.lastProgress = nanos.getAsLong();
        this.lastKeepAlive = lastProgress;
    }

    static FileConnection of(PeerChannel channel, LongSupplier nanos) throws IOException {
        channel.limitSilence(STALL_LIMIT);
        return new FileConnection(channel.in(), channel.out(), channel::close, nanos);
    }

    DataInputStream in() {
        return in;
    }

    DataOutputStream out() {
        return out;
    }

    /** Accepts the handshake. Without the keep-alive, version 1.1 sends no extended attributes. */
    void accept() throws IOException {
        write(Message.KEEP_ALIVE);
        send(Message.OK);
    }

    /** Waits for {@link #accept}. */
    void awaitAccepted() throws IOException {
        expect(Message.OK);
    }

    void beginRound(Round kind, Exclusions exclusions) throws IOException {
        write(kind.first);
        if (kind == Round.FULL) {
            exclusions.write(out);
        }
        out.flush();
    }

    /** Waits for {@link #beginRound}, and returns the exclusions if the round is a full one. */
    Optional<Exclusions> awaitRound() throws IOException {
        Message message = read();
        round =
                Stream.of(Round.values())
                        .filter(kind -> kind.first == message)
                        .findFirst()
                        .orElseThrow(
                                () -> new IOException("got " + message + " instead of a round"));
        return round == Round.FULL ? Optional.of(Exclusions.read(in)) : Optional.empty();
    }

    Round round() {
        return round;
    }

    /**
     * Confirms that a round is on disk.
     *
     * @param lacking the path of an entry that lacks an attribute
     */
    void confirmRound(Optional<String> lacking) throws IOException {
        write(Message.OK);
        out.writeBoolean(lacking.isPresent());
        out.writeUTF(lacking.orElse(""));
        out.flush();
    }

    /** Waits for {@link #confirmRound}, and returns its argument. */
    Optional<String> awaitConfirmation() throws IOException {
        expect(Message.OK);
        boolean lacking = in.readBoolean();
        return Optional.of(in.readUTF()).filter(path -> lacking);
    }

    /** Buffers a line of the standby's listing. */
    void writeListed(FileEntry entry) throws IOException {
        write(Message.ENTRY);
        entry.write(out);
    }

    /** Reads the entry that follows a message of a round. */
    FileEntry readEntry() throws IOException {
        return FileEntry.read(in).withExtended(ExtendedAttributes.read(in));
    }

    /** Buffers a message; its arguments follow through {@link #out}. */
    void write(Message message) throws IOException {
        changesSent += CHANGES.contains(message) ? 1 : 0;
        out.writeByte(message.ordinal());
    }

    void write(Message message, FileEntry entry) throws IOException {
        write(message);
        entry.write(out);
        entry.attributes().extended().write(out);
    }

    void write(Message message, String text) throws IOException {
        write(message);
        out.writeUTF(text);
    }

    long changesSent() {
        return changesSent;
    }

    /** Sends a message at once. */
    void send(Message message) throws IOException {
        write(message);
        out.flush();
    }

    /** Returns the next message that is not a keep-alive. */
    Message read() throws IOException {
        while (true) {
            int code = in.readUnsignedByte();
            progress();
            if (code >= MESSAGES.length) {
                throw new IOException("unknown message " + code);
            }
            if (MESSAGES[code] == Message.ERROR) {
                throw new IOException(in.readUTF());
            }
            if (MESSAGES[code] != Message.KEEP_ALIVE) {
                return MESSAGES[code];
            }
        }
    }

    private void expect(Message wanted) throws IOException {
        Message message = read();
        if (message != wanted) {
            throw new IOException("got " + message + " instead of " + wanted);
        }
    }

    /** To be called often during long work, between messages. */
    void keepAlive() throws IOException {
        progress();
        if (lastProgress - lastKeepAlive > KEEP_ALIVE_NANOS) {
            lastKeepAlive = lastProgress;
            send(Message.KEEP_ALIVE);
        }
    }

    /** Records that work goes on, and ends that work if the connection was closed. */
    void progress() throws IOException {
        if (closed) {
            throw new PhrasedIOException("files.connection-closed");
        }
        lastProgress = nanos.getAsLong();
    }

    /** Ends a write that the other side does not read; sockets have no timeout for that. */
    void closeIfStalled() {
        if (!closed && nanos.getAsLong() - lastProgress > STALL_LIMIT.toNanos()) {
            close();
        }
    }

    boolean isClosed() {
        return closed;
    }

    @Override
    public void close() {
        closed = true;
        closer.run();
    }
}
