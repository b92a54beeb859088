package io.understudy.backup.archive;

import io.understudy.backup.set.SetException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Returns only authenticated bytes, and ends only after the last chunk. A failure is final. */
final class DecryptingInputStream extends InputStream {

    /** Gives the authenticated pieces of an archive; empty after the last. */
    interface Source {
        Optional<ByteBuffer> next() throws IOException;
    }

    private final InputStream file;
    private final Source source;
    private ByteBuffer plain = ByteBuffer.allocate(0);

    private boolean ended;
    private IOException failure;

    /**
     * @param file what the source reads; nothing may follow the last piece
     */
    DecryptingInputStream(InputStream file, Source source) {
        this.file = file;
        this.source = source;
    }

    @Override
    public int read() throws IOException {
        return fill() ? plain.get() & 0xff : -1;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        if (!fill()) {
            return -1;
        }
        int count = Math.min(length, plain.remaining());
        plain.get(bytes, offset, count);
        return count;
    }

    private boolean fill() throws IOException {
        while (failure == null && !plain.hasRemaining() && !ended) {
            try {
                readChunk();
            } catch (EOFException e) {
                failure = BackupException.truncated();
            } catch (SetException e) {
                failure = BackupException.damaged();
            } catch (IOException e) {
                failure = e;
            }
        }
        if (failure != null) {
            throw failure;
        }
        return plain.hasRemaining();
    }

    private void readChunk() throws IOException {
        Optional<ByteBuffer> next = source.next();
        ended = next.isEmpty();
        plain = next.orElse(plain);
        if (ended && file.read() >= 0) {
            throw BackupException.damaged();
        }
    }
}
