package io.understudy.aaa.journal;

import io.understudy.os.files.DurableFile;
import io.understudy.os.threads.Threads;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.zip.CRC32C;

/**
 * Records in the order of their arrival, on this host's disk. Those that come while others are
 * being written go to the disk together with one another. A record is a length, a checksum and its
 * bytes.
 *
 * <p>Invariants: a record whose {@code stored} was called is on the disk. No position is used
 * twice, also after a crash: each start and each failed write begins a new segment behind the last
 * byte.
 */
public final class Journal implements Closeable {

    static final int HEADER = 8;
    static final int LONGEST_RECORD = 64 * 1024;
    private static final int WAITING = 60_000;
    private static final int RESERVED = 20_000;
    private static final int TOGETHER = 2_000;
    private static final int BUFFER = 1 << 20;
    private static final long DEFER_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final Runnable NOBODY_WAITS = () -> {};

    private static final System.Logger LOG = System.getLogger(Journal.class.getName());

    private final Path directory;
    private final FileChannel lock;
    private final Limits limits;
    private final String id;
    private final BlockingQueue<Entry> queue = new ArrayBlockingQueue<>(WAITING);
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER);
    private final Thread writer = Threads.create("journal", this::write);

    private FileChannel channel;
    private long segmentStart;
    private volatile long end;
    private volatile boolean closed;
    private volatile boolean awaited;
    private boolean failing;

    /**
     * Opens the journal of a directory, which is made if it is not there.
     *
     * @throws IOException if nothing can be written there, or another server writes there
     */
    public Journal(Path directory, Limits limits) throws IOException {
        this.directory = Files.createDirectories(directory);
        this.limits = limits;
        lock = lock(directory);
        try {
            List<Segment> segments = Segment.in(directory);
            end = segments.isEmpty() ? 0 : segments.get(segments.size() - 1).end();
            id = id(segments.isEmpty());
            open();
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
        writer.start();
    }

    /** A segment of a second server would keep from the first one's reader what comes later. */
    private static FileChannel lock(Path directory) throws IOException {
        FileChannel file =
                FileChannel.open(
                        directory.resolve("lock"),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE);
        boolean ours = false;
        try {
            ours = file.tryLock() != null;
        } catch (OverlappingFileLockException e) {
            LOG.log(System.Logger.Level.DEBUG, "it is one of this process", e);
        } finally {
            if (!ours) {
                file.close();
            }
        }
        if (!ours) {
            throw new IOException(
                    "another server writes to "
                            + directory
                            + ": end it, or give this one another data.directory");
        }
        return file;
    }

    /**
     * How large it grows.
     *
     * @param segment bytes of one file
     * @param all bytes of all files; beyond that nothing more is taken
     */
    public record Limits(long segment, long all) {}

    private record Entry(byte[] record, Runnable stored) {}

    /**
     * Adds a record; returns at once.
     *
     * @param stored called from the journal's thread as soon as the record is on the disk; never if
     *     that fails
     * @return false if too many are waiting already
     */
    public boolean add(byte[] record, Runnable stored) {
        boolean taken = offer(record, stored);
        awaited = true;
        LockSupport.unpark(writer);
        return taken;
    }

    /**
     * Adds a record that nobody waits for. Under load it waits up to 20 ms to share a disk write,
     * and it is dropped rather than take the room of those that are awaited.
     */
    public void addDeferred(byte[] record) {
        if (queue.size() < WAITING - RESERVED) {
            offer(record, NOBODY_WAITS);
        }
    }

    private boolean offer(byte[] record, Runnable stored) {
        return !closed && record.length <= LONGEST_RECORD && queue.offer(new Entry(record, stored));
    }

    /** An emptied directory is another journal: its positions begin anew. */
    private String id(boolean fresh) throws IOException {
        Path file = directory.resolve("id");
        if (fresh || !DurableFile.hasContent(file)) {
            DurableFile.replace(
                    file, UUID.randomUUID().toString().getBytes(StandardCharsets.US_ASCII));
        }
        return Files.readString(file).strip();
    }

    /** Returns the name of this journal, which no other has. */
    public String id() {
        return id;
    }

    /**
     * Removes segments that are not needed any more.
     *
     * @param position up to which a database has everything
     * @param old segments last written before this are removed; later ones only if the journal is
     *     half as large as it may become
     */
    public void tidy(long position, Instant old) throws IOException {
        List<Segment> segments = Segment.in(directory);
        long half = limits.all() / 2;
        for (int i = 0; i + 1 < segments.size(); i++) {
            Segment next = segments.get(i + 1);
            boolean due =
                    Files.getLastModifiedTime(segments.get(i).file()).toInstant().isBefore(old)
                            || end - segments.get(i).start() > half;
            if (next.start() > position || !due) {
                return;
            }
            Files.delete(segments.get(i).file());
        }
    }

    /** Returns the position up to which everything is on the disk. */
    public long end() {
        return end;
    }

    Path directory() {
        return directory;
    }

    private void open() throws IOException {
        Segment segment = Segment.at(directory, end);
        // An empty one may have been left by a start that wrote nothing.
        channel =
                FileChannel.open(
                        segment.file(), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        segmentStart = end;
        try (FileChannel names = FileChannel.open(directory, StandardOpenOption.READ)) {
            names.force(true);
        }
    }

    private void write() {
        List<Entry> entries = new ArrayList<>();
        try {
            while (!closed || !queue.isEmpty()) {
                Entry first = queue.poll(100, TimeUnit.MILLISECONDS);
                if (first != null) {
                    awaited = false;
                    entries.add(first);
                    queue.drainTo(entries, TOGETHER);
                    store(entries);
                    if (!awaited && entries.size() < TOGETHER) {
                        LockSupport.parkNanos(DEFER_NANOS);
                    }
                    entries.clear();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void store(List<Entry> entries) {
        try {
            if (channel == null) {
                reopen();
            } else if (end - segmentStart >= limits.segment()) {
                channel.close();
                channel = null;
                reopen();
            }
            long written = 0;
            for (Entry entry : entries) {
                if (buffer.remaining() < HEADER + entry.record().length) {
                    written += flush();
                }
                put(entry.record());
            }
            written += flush();
            channel.force(false);
            end += written;
            if (failing) {
                failing = false;
                LOG.log(System.Logger.Level.INFO, "the journal takes records again");
            }
        } catch (IOException | RuntimeException | Error e) {
            fail(e);
            return;
        }
        entries.forEach(Journal::tell);
    }

    /** One that cannot take the news keeps it from no other, and does not end the journal. */
    private static void tell(Entry entry) {
        try {
            entry.stored().run();
        } catch (RuntimeException | Error e) {
            LOG.log(System.Logger.Level.ERROR, "a record is stored, and its answer failed", e);
        }
    }

    private void reopen() throws IOException {
        long first = Segment.in(directory).stream().mapToLong(Segment::start).min().orElse(end);
        if (end - first > limits.all()) {
            throw new IOException(
                    "it has reached its limit of "
                            + limits.all()
                            + " bytes; it shrinks when a database takes its records");
        }
        open();
    }

    private void put(byte[] record) {
        CRC32C sum = new CRC32C();
        sum.update(record);
        buffer.putInt(record.length).putInt((int) sum.getValue()).put(record);
    }

    private long flush() throws IOException {
        buffer.flip();
        long bytes = buffer.remaining();
        while (buffer.hasRemaining()) {
            channel.write(buffer);
        }
        buffer.clear();
        return bytes;
    }

    /** The journal passes over the rest of a failed write: no device was told that it is stored. */
    private void fail(Throwable e) {
        buffer.clear();
        if (!failing) {
            failing = true;
            LOG.log(
                    System.Logger.Level.ERROR,
                    "the journal in {0} cannot be written; accounting is not answered until it can:"
                            + " {1}",
                    directory,
                    e);
        }
        try {
            if (channel != null) {
                end = Math.max(end, segmentStart + channel.size());
                channel.close();
            }
        } catch (IOException alsoFailed) {
            LOG.log(System.Logger.Level.DEBUG, "closing it failed too", alsoFailed);
        }
        channel = null;
    }

    /** Stores what is waiting, and ends. */
    @Override
    public void close() throws IOException {
        closed = true;
        Threads.join(writer, 10_000);
        if (channel != null) {
            channel.close();
        }
        lock.close();
    }
}
