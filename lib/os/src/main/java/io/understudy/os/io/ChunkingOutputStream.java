package io.understudy.os.io;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Random;

/**
 * Cuts a stream into chunks of about 32 KiB, at positions that a rolling hash of the content
 * chooses. An insertion therefore changes only the chunks around it. The sizes of the writes have
 * no effect.
 */
public final class ChunkingOutputStream extends OutputStream {
    public static final int MAX_CHUNK_BYTES = 128 * 1024;

    private static final int MIN_CHUNK_BYTES = 16 * 1024;
    private static final long BOUNDARY_MASK = -1L << (Long.SIZE - 14);

    /** The algorithm of Random is specified, so every JVM cuts at the same positions. */
    private static final long[] GEAR = new Random(1).longs(256).toArray();

    private final ChunkConsumer consumer;
    private final byte[] buffer = new byte[8 * MAX_CHUNK_BYTES];
    private int filled;

    /** Receives the chunks. The bytes are valid only during the call. */
    public interface ChunkConsumer {
        void accept(byte[] bytes, int offset, int length) throws IOException;
    }

    public ChunkingOutputStream(ChunkConsumer consumer) {
        this.consumer = consumer;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        for (int done = 0; done < length; ) {
            int count = Math.min(length - done, buffer.length - filled);
            System.arraycopy(bytes, offset + done, buffer, filled, count);
            filled += count;
            done += count;
            if (filled == buffer.length) {
                emitUntil(MAX_CHUNK_BYTES);
            }
        }
    }

    /** Emits the remaining bytes. The next write begins a new chunk. */
    public void finish() throws IOException {
        emitUntil(0);
    }

    private void emitUntil(int remaining) throws IOException {
        int start = 0;
        while (filled - start > remaining) {
            int end =
                    boundary(
                            buffer,
                            start + MIN_CHUNK_BYTES,
                            Math.min(filled, start + MAX_CHUNK_BYTES));
            consumer.accept(buffer, start, end - start);
            start = end;
        }
        filled -= start;
        System.arraycopy(buffer, start, buffer, 0, filled);
    }

    private static int boundary(byte[] bytes, int from, int limit) {
        long hash = 0;
        for (int at = from; at < limit; at++) {
            hash = (hash << 1) + GEAR[bytes[at] & 0xff];
            if ((hash & BOUNDARY_MASK) == 0) {
                return at + 1;
            }
        }
        return limit;
    }
}
