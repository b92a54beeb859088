package io.understudy.storage.directory;

import io.understudy.core.config.files.DirectoryConfiguration;
import io.understudy.core.database.DatabaseRole;
import io.understudy.core.files.DirectoryFacts;
import io.understudy.os.threads.Threads;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/** One replicated directory on this node: it sends, receives, or is stopped. No method blocks. */
final class ReplicatedDirectory {

    /** Where the data directory keeps the indexes. */
    private static final String STATE_DIRECTORY = "file-replication";

    private static final ThreadFactory THREADS = Threads.named("understudy-files");

    private final FileContext context;
    private final DirectoryState state;
    private final Lock indexLock = new ReentrantLock();
    private final AtomicLong rounds = new AtomicLong();
    private volatile DirectoryConfiguration configuration;
    private volatile FileSender sender;
    private volatile FileReceiver receiver;
    private FileReceiver lastReceiver;
    private volatile boolean received;
    private volatile Instant completeAsOf;
    private volatile boolean handedOver;
    private final AtomicBoolean rebuildRequested = new AtomicBoolean();

    ReplicatedDirectory(FileContext context, DirectoryConfiguration configuration) {
        this.context = context;
        this.configuration = configuration;
        String path = configuration.path();
        String name = UUID.nameUUIDFromBytes(path.getBytes(StandardCharsets.UTF_8)).toString();
        Path instance = context.data().resolve(STATE_DIRECTORY).resolve(context.instance().value());
        this.state =
                new DirectoryState(
                        context.data().resolve(path),
                        instance.resolve(name),
                        !path.startsWith("/"));
    }

    String path() {
        return configuration.path();
    }

    /**
     * Returns the path for a handshake. A standby that has a directory in a file's place does not
     * know it.
     */
    String wirePath() {
        return path() + (TreeRoot.of(state.root()).isFile() ? "//" : "");
    }

    Duration maxLag() {
        return configuration.maxLag();
    }

    Exclusions exclusions() {
        return new Exclusions(configuration.exclude());
    }

    DirectoryState state() {
        return state;
    }

    /** Held for a whole connection: the previous sender or receiver may still be ending. */
    Lock indexLock() {
        return indexLock;
    }

    /** Counts the rounds that this process has begun to send. */
    AtomicLong rounds() {
        return rounds;
    }

    void configure(DirectoryConfiguration changed) {
        configuration = changed;
    }

    Optional<FileSender> sender() {
        return Optional.ofNullable(sender);
    }

    synchronized void send(long epoch) {
        if (sender == null || sender.epoch() != epoch) {
            FileSender next = new FileSender(this, context, epoch);
            FileSender previous = sender;
            sender = next;
            if (previous != null) {
                previous.stop();
            }
            stopReceiver();
            THREADS.newThread(next).start();
        }
    }

    /** Restarts the sender, so that a new standby does not inherit the previous one's lag. */
    synchronized void restartSender() {
        if (sender != null) {
            sender.stop();
            sender = new FileSender(this, context, sender.epoch());
            THREADS.newThread(sender).start();
        }
    }

    synchronized void receive(long epoch) {
        if (receiver == null || receiver.epoch() != epoch) {
            stop();
            receiver = new FileReceiver(this, context, epoch);
            lastReceiver = receiver;
            handedOver = false;
        }
    }

    synchronized void stop() {
        if (sender != null) {
            sender.stop();
            sender = null;
        }
        stopReceiver();
    }

    /** Ends the present connection; the next one begins without an index. */
    synchronized void requestRebuild() {
        rebuildRequested.set(true);
        stopReceiver();
    }

    void disconnect() {
        Optional.ofNullable(receiver).ifPresent(FileReceiver::disconnect);
    }

    void roundReceived(FileConnection.Round kind, Instant began) {
        received = true;
        if (kind != FileConnection.Round.QUICK) {
            completeAsOf = began;
        }
        handedOver =
                kind == FileConnection.Round.LAST
                        || (kind == FileConnection.Round.FULL && handedOver);
    }

    /**
     * Returns since when a standby that takes over may lack changes; empty after an orderly stop.
     */
    Optional<Instant> missingSince() {
        if (handedOver || !Files.exists(state.standbyMarker())) {
            return Optional.empty();
        }
        return Optional.of(
                completeAsOf != null
                        ? completeAsOf
                        : Instant.ofEpochMilli(state.index().toFile().lastModified())
                                .minus(maxLag()));
    }

    /** Returns whether a round has arrived since this node started, perhaps from a snapshot. */
    boolean hasReceived() {
        return received;
    }

    boolean takeRebuildRequest() {
        return rebuildRequested.getAndSet(false);
    }

    private void stopReceiver() {
        if (receiver != null) {
            receiver.stop();
            receiver = null;
        }
    }

    /** Ends receiving. Once the result has stopped too, only services write to the tree. */
    synchronized Optional<FileReceiver> stopReceiving() {
        stopReceiver();
        return Optional.ofNullable(lastReceiver);
    }

    /** Returns the receiver for a sender; fails unless this node is its standby. */
    FileReceiver receiverFor(Handshake handshake) throws IOException {
        FileReceiver current = receiver;
        if (!wirePath().equals(handshake.path())) {
            Phrase problem = Phrase.of("files.kind-differs", path());
            Optional.ofNullable(current).ifPresent(one -> one.refused(problem));
            throw new PhrasedIOException(problem);
        }
        if (current == null || current.epoch() != handshake.epoch()) {
            throw new IOException("not the standby of epoch " + handshake.epoch());
        }
        return current;
    }

    DirectoryFacts facts() {
        FileSender sending = sender;
        if (sending == null) {
            Optional<FileReceiver> receiving = Optional.ofNullable(receiver);
            return new DirectoryFacts(
                    configuration,
                    receiving.isPresent() ? DatabaseRole.STANDBY : DatabaseRole.STOPPED,
                    false,
                    0,
                    Optional.empty(),
                    0,
                    receiving.flatMap(FileReceiver::problem));
        }
        FileSender.Status status = sending.status();
        long now = context.nanos().getAsLong();
        return new DirectoryFacts(
                configuration,
                DatabaseRole.PRIMARY,
                status.connected(),
                status.round(),
                status.began().stream().mapToObj(at -> Duration.ofNanos(now - at)).findFirst(),
                status.entries(),
                status.problem());
    }
}
