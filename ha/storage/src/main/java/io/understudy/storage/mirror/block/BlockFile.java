package io.understudy.storage.mirror.block;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * A file of fixed size. Offsets and lengths are multiples of a page, and buffers are those of
 * {@link Layout#buffer}. A power loss keeps any part of what was written since the last sync.
 */
public interface BlockFile {

    /** Fills the buffer's remaining bytes, and leaves its position as it is. */
    void read(long offset, ByteBuffer into) throws IOException;

    /** Writes the buffer's remaining bytes, and leaves its position as it is. */
    void write(long offset, ByteBuffer from) throws IOException;

    void sync() throws IOException;

    /** Extends it durably with zeros. */
    void allocate(long size) throws IOException;

    /** Makes it empty. */
    void clear() throws IOException;

    /** Returns true only if this range has never been written. */
    boolean isUnwritten(long offset, int length);
}
