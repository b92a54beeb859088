package io.understudy.backup.pack;

import io.understudy.os.io.Seekable;
import io.understudy.os.io.SegmentedOutput;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The content of an entry of an incremental archive. Returns only authenticated bytes; a failure
 * lasts until the next seek.
 */
final class ChunkInputStream extends InputStream implements Seekable {
    private final ChunkList list;
    private final PackCache cache;
    private final ChunkReader reader;
    private ByteBuffer plain;
    private long size;
    private long toSkip;
    private IOException failure;

    ChunkInputStream(ChunkList list, PackCache cache, ChunkReader reader) throws IOException {
        this.list = list;
        this.cache = cache;
        this.reader = reader;
        seek(0);
    }

    @Override
    public long size() {
        return size;
    }

    @Override
    public void seek(long position) throws IOException {
        Map<Integer, Integer> uses = new LinkedHashMap<>();
        size = 0;
        list.rewind();
        for (Optional<Chunk> chunk = list.next(); chunk.isPresent(); chunk = list.next()) {
            size += chunk.get().plainBytes();
            if (size > position) {
                uses.merge(chunk.get().pack(), 1, Integer::sum);
            }
        }
        cache.expect(uses);
        list.rewind();
        toSkip = position;
        failure = null;
        plain = ByteBuffer.allocate(0);
    }

    @Override
    public int read() throws IOException {
        return fill() ? plain.get() & 0xff : -1;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        if (length > 0 && !fill()) {
            return -1;
        }
        int count = Math.min(length, plain.remaining());
        plain.get(bytes, offset, count);
        return count;
    }

    /** Keeps the chunks as they are, so that another archive can share them too. */
    @Override
    public long transferTo(OutputStream out) throws IOException {
        long bytes = 0;
        while (fill()) {
            bytes += plain.remaining();
            out.write(plain.array(), plain.position(), plain.remaining());
            plain.position(plain.limit());
            if (out instanceof SegmentedOutput segments) {
                segments.cut();
            }
        }
        return bytes;
    }

    private boolean fill() throws IOException {
        if (failure != null) {
            throw failure;
        }
        try {
            while (!plain.hasRemaining()) {
                Optional<Chunk> chunk = list.next();
                if (chunk.isEmpty()) {
                    return false;
                }
                if (toSkip < chunk.get().plainBytes()) {
                    plain = reader.read(chunk.get()).position((int) toSkip);
                }
                toSkip = Math.max(0, toSkip - chunk.get().plainBytes());
            }
            return true;
        } catch (IOException e) {
            failure = e;
            throw e;
        }
    }
}
