package io.understudy.os.io;

import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.function.LongConsumer;

/** Copies between streams. */
public final class Streams {
    private static final int BUFFER_BYTES = 128 * 1024;

    private Streams() {}

    /** Copies exactly {@code length} bytes, and throws {@link EOFException} if there are fewer. */
    public static void copy(InputStream in, long length, OutputStream out) throws IOException {
        byte[] buffer = new byte[(int) Math.min(BUFFER_BYTES, length)];
        for (long left = length; left > 0; ) {
            int count = in.read(buffer, 0, (int) Math.min(buffer.length, left));
            if (count < 0) {
                throw new EOFException();
            }
            out.write(buffer, 0, count);
            left -= count;
        }
    }

    /** Returns a stream that tells the listener the number of bytes of each read. */
    public static InputStream counted(InputStream in, LongConsumer listener) {
        return new FilterInputStream(in) {
            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                int count = super.read(buffer, offset, length);
                listener.accept(Math.max(0, count));
                return count;
            }
        };
    }
}
