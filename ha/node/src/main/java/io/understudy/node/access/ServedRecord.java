package io.understudy.node.access;

import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import io.understudy.os.files.DurableFile;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.Collectors;

/**
 * Under which epoch this node last served an instance with cold databases: on disk before its
 * services start, so that no restore ever takes what they wrote for an old copy. Also keeps the two
 * apart: while a database is put in the place of a live one no service starts, and afterwards none
 * is put there.
 */
public final class ServedRecord {

    /** What puts a database in the place of a live one; must be quick. */
    public interface Replacement {
        /** Does it. */
        void run() throws Exception;
    }

    private static final Duration LIMIT = Duration.ofSeconds(10);

    private final Path directory;

    /** Several databases may be replaced at the same time, but none while services begin. */
    private final Map<InstanceName, ReadWriteLock> locks = new ConcurrentHashMap<>();

    /**
     * @param directory where it is kept; made when it is needed
     */
    public ServedRecord(Path directory) {
        this.directory = directory;
    }

    /**
     * Puts on record that this node begins to serve an instance, if it has cold databases; waits
     * for replacements that are under way, 10 s at most.
     *
     * @throws IOException if it cannot be written, or something is still being replaced: then the
     *     instance must not be served here
     */
    public void beginning(InstanceConfiguration configured, Epoch epoch)
            throws IOException, InterruptedException {
        if (configured.copies().isEmpty()) {
            return;
        }
        InstanceName instance = configured.name();
        Lock lock = lock(instance).writeLock();
        if (!lock.tryLock(LIMIT.toMillis(), TimeUnit.MILLISECONDS)) {
            throw new PhrasedIOException("host.being-replaced", instance);
        }
        try {
            forgetHandOver(instance);
            if (!DurableFile.hasContent(file(instance)) || epoch.value() > epoch(instance)) {
                DurableFile.makeDirectories(directory);
                DurableFile.replace(
                        file(instance),
                        Long.toString(epoch.value()).getBytes(StandardCharsets.US_ASCII));
            }
        } finally {
            lock.unlock();
        }
    }

    /**
     * Returns under which epoch this node served the instance last; 0: never.
     *
     * @throws IOException if that cannot be read: then nothing may be replaced
     */
    public long epoch(InstanceName instance) throws IOException {
        Path file = file(instance);
        if (!Files.exists(file)) {
            return 0;
        }
        String text = Files.readString(file, StandardCharsets.US_ASCII).strip();
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw new PhrasedIOException(Phrase.of("host.no-epoch", file), e);
        }
    }

    /**
     * Replaces a database, unless this node has begun to serve the instance since the epoch was
     * looked at.
     *
     * @param seen {@link #epoch} when it was decided that it may be replaced
     * @return whether it was done
     */
    public boolean replace(InstanceName instance, long seen, Replacement replacement)
            throws Exception {
        Lock lock = lock(instance).readLock();
        if (!lock.tryLock(LIMIT.toMillis(), TimeUnit.MILLISECONDS)) {
            return false;
        }
        try {
            if (epoch(instance) != seen) {
                return false;
            }
            replacement.run();
            return true;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Records that the other node has restored everything that these databases hold. This is
     * forgotten, durably, before services start here again.
     */
    public synchronized void handedOver(InstanceName instance, Collection<String> databases)
            throws IOException {
        DurableFile.makeDirectories(directory);
        String lines = databases.stream().map(ServedRecord::line).collect(Collectors.joining("\n"));
        DurableFile.replace(handOverFile(instance), lines.getBytes(StandardCharsets.US_ASCII));
    }

    /**
     * Lets restores replace these databases, unless this node has begun to serve since that epoch.
     */
    public void discardChanges(InstanceName instance, long seen, Collection<String> databases)
            throws IOException {
        Lock lock = lock(instance).readLock();
        if (!lock.tryLock()) {
            throw new PhrasedIOException("host.starting-here", instance);
        }
        try {
            if (epoch(instance) == seen) {
                handedOver(instance, databases);
            }
        } finally {
            lock.unlock();
        }
    }

    /** Returns whether a database holds nothing that the other node has not received. */
    public synchronized boolean isHandedOver(InstanceName instance, String database)
            throws IOException {
        return handOverLines(instance).contains(line(database));
    }

    /** Records that other data is about to take the place of a database that was handed over. */
    public synchronized void forgetHandOver(InstanceName instance, String database)
            throws IOException {
        List<String> lines = new ArrayList<>(handOverLines(instance));
        if (lines.remove(line(database))) {
            DurableFile.replace(
                    handOverFile(instance),
                    String.join("\n", lines).getBytes(StandardCharsets.US_ASCII));
        }
    }

    private synchronized void forgetHandOver(InstanceName instance) throws IOException {
        if (Files.deleteIfExists(handOverFile(instance))) {
            DurableFile.syncDirectory(directory);
        }
    }

    private List<String> handOverLines(InstanceName instance) throws IOException {
        Path file = handOverFile(instance);
        return Files.exists(file) ? Files.readAllLines(file, StandardCharsets.US_ASCII) : List.of();
    }

    private static String line(String database) {
        return URLEncoder.encode(database, StandardCharsets.UTF_8);
    }

    private Path handOverFile(InstanceName instance) {
        return directory.resolve(instance.value() + "+handed-over");
    }

    private ReadWriteLock lock(InstanceName instance) {
        return locks.computeIfAbsent(instance, name -> new ReentrantReadWriteLock());
    }

    private Path file(InstanceName instance) {
        return directory.resolve(instance.value());
    }
}
