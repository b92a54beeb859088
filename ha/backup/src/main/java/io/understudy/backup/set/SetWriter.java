package io.understudy.backup.set;

import io.understudy.backup.set.SetException.Kind;
import io.understudy.os.threads.Threads;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * A set that is being made here; others can follow it block by block from the first on. For one
 * thread: that fills a block while a worker makes the one before into what is stored, so three raw
 * blocks are all that is ever held.
 */
public final class SetWriter implements Closeable {

    private static final int BUFFERS = 3;
    private static final Duration STALL = Duration.ofMinutes(5);

    /** A pipe holds so much; for each read the JDK takes as much fresh memory as is asked for. */
    private static final int SLICE = 64 << 10;

    /** A raw block on its way; {@code length} below 0 ends the worker. */
    private record Raw(byte[] bytes, int length) {}

    private final SetDirectory set;
    private final SetOrigin origin;
    private final SetSeal seal;
    private final Optional<SetKey> key;
    private final Growth growth;
    private final BlockFile file;
    private final Flusher flusher;
    private final Thread worker;
    private final BlockingQueue<Raw> full = new ArrayBlockingQueue<>(BUFFERS + 1);
    private final BlockingQueue<byte[]> free = new ArrayBlockingQueue<>(BUFFERS);
    private volatile IOException failure;
    private volatile boolean givenUp;
    private volatile long raw;
    private byte[] filling;
    private int filled;
    private boolean closed;

    /** Makes the directory and what begins it. */
    SetWriter(
            SetDirectory set,
            SetOrigin origin,
            SetSeal seal,
            Optional<SetKey> key,
            Growth growth,
            BlockFile.Opening opening)
            throws IOException {
        this.set = set;
        this.origin = origin;
        this.seal = seal;
        this.key = key;
        this.growth = growth;
        set.make();
        set.writeBegun(seal, new SetDirectory.Begun(origin, false));
        this.file = new BlockFile(set, opening);
        this.flusher = new Flusher(set.id(), file, durable -> {});
        this.filling = new byte[Block.RAW];
        for (int i = 1; i < BUFFERS; i++) {
            free.add(new byte[Block.RAW]);
        }
        this.worker = Threads.create("understudy-set-" + set.id(), this::work);
        worker.start();
    }

    private void work() {
        try (BlockEncoder encoder = new BlockEncoder(key.map(k -> new BlockCipher(set.id(), k)))) {
            for (Raw next = full.take(); next.length() >= 0; next = full.take()) {
                if (failure == null && !givenUp) {
                    store(encoder, next);
                }
                free.add(next.bytes());
            }
        } catch (InterruptedException e) {
            // Only the end of the process interrupts it.
            failure = new IOException("stopped while writing " + set, e);
        }
    }

    private void store(BlockEncoder encoder, Raw next) {
        try {
            file.append(encoder.encode(file.blocks(), next.bytes(), next.length()));
            flusher.appended();
            growth.grown(file.blocks());
        } catch (IOException e) {
            failure = e;
        } catch (RuntimeException e) {
            failure = new PhrasedIOException(Phrase.of("backup.block-not-made", set), e);
        }
    }

    /**
     * Reads the dump to its end; what is read after it is added.
     *
     * @throws IOException if the dump cannot be read or the set not be written
     */
    public void readFrom(InputStream dump) throws IOException {
        while (true) {
            int read = dump.read(filling, filled, Math.min(SLICE, Block.RAW - filled));
            if (read < 0) {
                return;
            }
            filled += read;
            raw += read;
            if (filled == Block.RAW) {
                handOver();
            }
        }
    }

    private void handOver() throws IOException {
        check();
        full.add(new Raw(filling, filled));
        filled = 0;
        try {
            filling = free.poll(STALL.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new java.io.InterruptedIOException("stopped while writing " + set);
        }
        if (filling == null) {
            throw stalled();
        }
    }

    private void check() throws IOException {
        if (failure != null) {
            throw failure;
        }
        if (closed) {
            throw new IOException("the " + set + " is closed");
        }
    }

    private SetException stalled() {
        return new SetException(
                Kind.STALLED,
                Phrase.of("heard.copy-stalled", set.path(), STALL.toMinutes()),
                Phrase.of("heard.do-disk"));
    }

    /** Returns how much of the dump came so far; may be asked from any thread. */
    public long rawBytes() {
        return raw;
    }

    /**
     * Seals the set and makes it visible; on return it is on the disk.
     *
     * @param rows the rows of each table
     * @param ended when the dump was complete
     * @throws SetException with kind {@code FULL} if the disk is
     */
    public Manifest finish(Map<String, Long> rows, Instant ended) throws IOException {
        if (filled > 0) {
            handOver();
        }
        endWorker();
        check();
        flusher.close();
        file.force();
        Manifest manifest =
                new Manifest(
                        set.id(),
                        origin,
                        file.blocks(),
                        file.rawBytes(),
                        file.storedBytes(),
                        file.hash(),
                        key.map(SetKey::id).orElse(null),
                        rows,
                        ended);
        try {
            set.writeManifest(SetDirectory.seal(seal, manifest));
        } catch (IOException e) {
            throw FullDisk.explain(set.path(), set.toString(), e);
        }
        closed = true;
        growth.end(Growth.Outlook.SEALED);
        file.close();
        return manifest;
    }

    private void endWorker() throws IOException {
        full.add(new Raw(null, -1));
        if (!Flusher.hasEnded(worker, STALL)) {
            throw stalled();
        }
    }

    /** Gives up and removes everything, unless finished. */
    @Override
    public void close() throws IOException {
        if (closed) {
            return;
        }
        closed = true;
        givenUp = true;
        growth.end(Growth.Outlook.GIVEN_UP);
        try (file;
                flusher) {
            if (worker.isAlive()) {
                endWorker();
            }
        } finally {
            set.delete();
        }
    }
}
