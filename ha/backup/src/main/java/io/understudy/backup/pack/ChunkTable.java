package io.understudy.backup.pack;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Optional;

/**
 * Finds stored chunks by their hash. The table is a file, so that memory does not grow with the
 * data.
 */
final class ChunkTable implements Closeable {
    private static final int SLOT_BYTES = Chunk.HASH_BYTES + Chunk.BYTES;

    private static final long MIN_CAPACITY = 1 << 16;

    private final Path path;
    private final ByteBuffer slot = ByteBuffer.allocate(SLOT_BYTES);
    private FileChannel file;
    private long capacity;
    private long slots;
    private long room;

    /** Creates a table that grows beyond the expected number of chunks if it has to. */
    ChunkTable(Path path, long expected) throws IOException {
        this.path = path;
        create(expected + MIN_CAPACITY);
    }

    private void create(long chunks) throws IOException {
        file =
                FileChannel.open(
                        path.resolveSibling(path.getFileName() + "-" + chunks),
                        StandardOpenOption.CREATE_NEW,
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE,
                        StandardOpenOption.DELETE_ON_CLOSE);
        capacity = chunks;
        slots = chunks + chunks / 4 + 1;
        room = chunks;
    }

    void putIfAbsent(byte[] hash, Chunk chunk) throws IOException {
        if (room == 0) {
            grow();
        }
        long position = probe(hash);
        if (isFree()) {
            room--;
            slot.clear().put(hash).put(chunk.encode(Chunk.START)).flip();
            while (slot.hasRemaining()) {
                file.write(slot, position + slot.position());
            }
        }
    }

    private void grow() throws IOException {
        try (InputStream full = new BufferedInputStream(Channels.newInputStream(file))) {
            create(4 * capacity);
            for (byte[] hash = full.readNBytes(Chunk.HASH_BYTES);
                    hash.length > 0;
                    hash = full.readNBytes(Chunk.HASH_BYTES)) {
                Chunk chunk =
                        Chunk.decode(ByteBuffer.wrap(full.readNBytes(Chunk.BYTES)), Chunk.START);
                if (chunk.plainBytes() != 0) {
                    putIfAbsent(hash, chunk);
                }
            }
        }
    }

    Optional<Chunk> find(byte[] hash) throws IOException {
        probe(hash);
        return isFree()
                ? Optional.empty()
                : Optional.of(Chunk.decode(slot.position(Chunk.HASH_BYTES), Chunk.START));
    }

    /**
     * Reads the slot that has the hash or is free, and returns its position. One is always free.
     */
    private long probe(byte[] hash) throws IOException {
        for (long number = Math.floorMod(ByteBuffer.wrap(hash).getLong(), slots);
                ;
                number = (number + 1) % slots) {
            file.read(slot.clear(), number * SLOT_BYTES);
            if (isFree() || Arrays.equals(slot.array(), 0, hash.length, hash, 0, hash.length)) {
                return number * SLOT_BYTES;
            }
        }
    }

    private boolean isFree() {
        return slot.hasRemaining() || slot.getInt(SLOT_BYTES - Integer.BYTES) == 0;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
