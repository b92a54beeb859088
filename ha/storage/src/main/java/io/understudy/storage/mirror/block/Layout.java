package io.understudy.storage.mirror.block;

import java.nio.ByteBuffer;

/**
 * The units of an image.
 *
 * @param chunk the bytes that a catch-up compares and sends at once; also the longest write
 * @param chunksPerRegion how many of them one mark covers
 */
public record Layout(int chunk, int chunksPerRegion) {

    /** The alignment that direct I/O needs. */
    public static final int PAGE = 4096;

    /** It is part of the stored format. */
    public static final Layout STANDARD = new Layout(1 << 20, 64);

    public long region() {
        return (long) chunk * chunksPerRegion;
    }

    int regionOf(long offset) {
        return (int) (offset / region());
    }

    int chunkOf(long offset) {
        return (int) (offset / chunk);
    }

    /** Returns a buffer that is aligned for direct I/O. */
    public static ByteBuffer buffer(int bytes) {
        return ByteBuffer.allocateDirect(bytes + 2 * PAGE).alignedSlice(PAGE).slice(0, bytes);
    }
}
