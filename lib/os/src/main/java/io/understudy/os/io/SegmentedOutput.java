package io.understudy.os.io;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Set;
import java.util.UUID;

/** An output that stores equal parts only once, and can be told where they begin. */
public abstract class SegmentedOutput extends OutputStream {
    /** Ends a segment. */
    public abstract void cut() throws IOException;

    /**
     * Ends a segment, and names the next one. The same ID must always stand for the same bytes.
     *
     * @return true if it is known and has been added, so that its bytes must not be written
     */
    public abstract boolean reuse(UUID id) throws IOException;

    /** Returns the IDs for which {@link #reuse} returns true. */
    public abstract Set<UUID> known();

    @Override
    public final void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public abstract void write(byte[] bytes, int offset, int length) throws IOException;
}
