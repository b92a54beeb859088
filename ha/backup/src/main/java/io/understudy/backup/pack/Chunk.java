package io.understudy.backup.pack;

import java.nio.ByteBuffer;

/**
 * The location of a chunk.
 *
 * @param pack the index in a list of packs
 * @param storedBytes its length in the pack
 * @param plainBytes its length in the data
 */
record Chunk(int pack, int offset, int storedBytes, int plainBytes) {
    static final int BYTES = 16;
    static final int HASH_BYTES = 32;

    /** Precedes the first chunk of a list. */
    static final Chunk START = new Chunk(0, 0, 0, 0);

    /** Most chunks follow the previous one, so their differences are zeros, which compress well. */
    byte[] encode(Chunk previous) {
        return ByteBuffer.allocate(BYTES)
                .putInt(pack - previous.pack)
                .putInt(offset - previous.end())
                .putInt(storedBytes)
                .putInt(plainBytes)
                .array();
    }

    static Chunk decode(ByteBuffer from, Chunk previous) {
        return new Chunk(
                previous.pack + from.getInt(),
                previous.end() + from.getInt(),
                from.getInt(),
                from.getInt());
    }

    private int end() {
        return offset + storedBytes;
    }

    Chunk inPack(int number) {
        return new Chunk(number, offset, storedBytes, plainBytes);
    }
}
