package io.understudy.cluster.peer;

import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;

/**
 * Writes a stream as frames; only the end frame ends it well, so a cut never looks like the end.
 */
final class FramedOutput extends OutputStream {

    private static final int FRAME_BYTES = 64 * 1024;

    private final DataOutputStream out;
    private final StallWatch watch;
    private final byte[] buffer = new byte[FRAME_BYTES];
    private int filled;
    private boolean ended;

    FramedOutput(DataOutputStream out, StallWatch watch) {
        this.out = out;
        this.watch = watch;
    }

    @Override
    public void write(int b) throws IOException {
        if (filled == buffer.length) {
            flush();
        }
        buffer[filled++] = (byte) b;
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        int from = offset;
        int left = length;
        while (left > 0) {
            if (filled == buffer.length) {
                flush();
            }
            int part = Math.min(left, buffer.length - filled);
            System.arraycopy(bytes, from, buffer, filled, part);
            filled += part;
            from += part;
            left -= part;
        }
    }

    @Override
    public void flush() throws IOException {
        if (filled > 0) {
            send(new Frame(Frame.Kind.DATA, 0, Arrays.copyOf(buffer, filled)));
            filled = 0;
        }
    }

    /** Ends the stream well. */
    void end() throws IOException {
        flush();
        send(Frame.of(Frame.Kind.END));
        ended = true;
    }

    /** Ends the stream as an error that the reader is told. */
    void fail(Frame failure) throws IOException {
        if (!ended) {
            send(failure);
            ended = true;
        }
    }

    private void send(Frame frame) throws IOException {
        watch.begin();
        try {
            frame.write(out);
            out.flush();
        } finally {
            watch.end();
        }
    }
}
