package io.understudy.storage.directory;

import io.understudy.cluster.trouble.Trouble;
import io.understudy.storage.directory.FileConnection.Message;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import javax.net.ssl.SSLException;

/** Receives the rounds of one directory from the active node of one epoch. */
final class FileReceiver {

    private static final System.Logger LOG = System.getLogger(FileReceiver.class.getName());
    private static final Duration LOCK_LIMIT = Duration.ofSeconds(5);

    private final ReplicatedDirectory directory;
    private final FileContext context;
    private final long epoch;
    private final Lock writeLock = new ReentrantLock(true);
    private volatile Optional<Phrase> problem = Optional.empty();
    private FileConnection connection;
    private boolean stopped;

    FileReceiver(ReplicatedDirectory directory, FileContext context, long epoch) {
        this.directory = directory;
        this.context = context;
        this.epoch = epoch;
    }

    long epoch() {
        return epoch;
    }

    Optional<Phrase> problem() {
        return problem;
    }

    void refused(Phrase why) {
        problem = Optional.of(why);
    }

    /** Receives rounds on the calling thread until the connection ends. */
    void serve(Handshake handshake, FileConnection incoming) throws IOException {
        replaceConnection(incoming);
        if (!tryLock(directory.indexLock())) {
            throw new PhrasedIOException("files.round-not-ended", directory.path());
        }
        try {
            directory.state().open();
            if (directory.takeRebuildRequest()) {
                Files.deleteIfExists(directory.state().index());
            }
            incoming.accept();
            while (true) {
                receiveRound(handshake, incoming);
            }
        } catch (EOFException | SocketException | SocketTimeoutException | SSLException ended) {
            throw ended;
        } catch (IOException | RuntimeException e) {
            if (!incoming.isClosed()) {
                report(e, incoming);
            }
        } finally {
            directory.indexLock().unlock();
        }
    }

    private void receiveRound(Handshake handshake, FileConnection incoming) throws IOException {
        Optional<Exclusions> exclusions = incoming.awaitRound();
        boolean full = exclusions.isPresent();
        Instant began = context.wall().instant();
        ReceiveRound round =
                new ReceiveRound(directory.state(), incoming, context.wall(), writeLock);
        if (full) {
            round.sendListing(epoch, handshake.origin(), exclusions.get());
        }
        Optional<AttributeStore.Failure> failure = round.receive(epoch, full, context.setAside());
        // Only a full round, with which every connection begins, shows that all is well.
        if (full || failure.isPresent()) {
            problem = failure.map(AttributeStore.Failure::reason);
        }
        directory.roundReceived(incoming.round(), began);
        incoming.confirmRound(failure.map(AttributeStore.Failure::path));
    }

    private void report(Exception e, FileConnection incoming) throws IOException {
        Phrase reason =
                e instanceof PhrasedIOException phrased
                        ? Phrase.cause(phrased)
                        : Phrase.of("heard.files-failed", directory.path(), Trouble.describe(e));
        if (!problem.equals(Optional.of(reason))) {
            LOG.log(System.Logger.Level.WARNING, reason.toString(), e);
        }
        problem = Optional.of(reason);
        incoming.write(Message.ERROR, reason.toString());
        incoming.out().flush();
    }

    /** The previous connection may be dead without this node knowing. */
    private synchronized void replaceConnection(FileConnection incoming) throws IOException {
        if (stopped) {
            throw new PhrasedIOException("files.not-standby");
        }
        if (connection != null) {
            connection.close();
        }
        connection = incoming;
    }

    /** Ends the connection and refuses new ones; does not wait. */
    synchronized void stop() {
        stopped = true;
        disconnect();
    }

    synchronized void disconnect() {
        if (connection != null) {
            connection.close();
        }
    }

    /** After {@link #stop}: waits for the change in progress, which is the last. */
    void awaitStopped() throws IOException {
        if (!tryLock(writeLock)) {
            throw new PhrasedIOException("files.write-hangs", directory.path());
        }
        writeLock.unlock();
    }

    private static boolean tryLock(Lock lock) throws InterruptedIOException {
        try {
            return lock.tryLock(LOCK_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }
}
