package io.understudy.backup.pack;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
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

    private final FileChannel file;
    private final long slots;
    private final ByteBuffer slot = ByteBuffer.allocate(SLOT_BYTES);
    private long room;

    /** Creates a table that ignores the chunks beyond its capacity. */
    ChunkTable(Path path, long capacity) throws IOException {
        file =
                FileChannel.open(
                        path,
                        StandardOpenOption.CREATE_NEW,
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE);
        slots = capacity + capacity / 4 + 1;
        room = capacity;
    }

    void putIfAbsent(byte[] hash, Chunk chunk) throws IOException {
        long position = probe(hash);
        if (room > 0 && isFree()) {
            room--;
            slot.clear().put(hash).put(chunk.encode(Chunk.START)).flip();
            while (slot.hasRemaining()) {
                file.write(slot, position + slot.position());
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
