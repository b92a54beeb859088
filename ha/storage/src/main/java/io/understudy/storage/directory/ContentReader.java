package io.understudy.storage.directory;

import io.understudy.cluster.tls.NativeCrypto;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.security.MessageDigest;
import java.util.Base64;

/** Reads files in chunks and computes their checksums. Not thread-safe. */
final class ContentReader {

    static final int CHUNK_BYTES = 256 * 1024;

    /** Receives the chunks of a file. */
    interface ChunkConsumer {
        void accept(byte[] chunk, int length) throws IOException;
    }

    /** Where a read ended, and the checksum of the bytes read. */
    public record Range(long end, String checksum) {}

    private final FileTree tree;

    /** Most rounds read nothing. */
    private ByteBuffer buffer;

    private final MessageDigest digest = NativeCrypto.sha256();

    ContentReader(FileTree tree) {
        this.tree = tree;
    }

    /** Reads as many bytes as the entry has, since the file may grow, and returns the checksum. */
    String read(FileEntry entry, ChunkConsumer consumer) throws IOException {
        try (FileChannel file = tree.openFile(entry.path())) {
            return read(file, 0, entry.attributes().size(), consumer).checksum();
        }
    }

    /**
     * Reads from {@code start} to {@code limit}. If the result ends earlier, the file ended there
     * at the time of the last read.
     */
    Range read(FileChannel file, long start, long limit, ChunkConsumer consumer)
            throws IOException {
        digest.reset();
        long end =
                scan(
                        file,
                        start,
                        limit,
                        (chunk, length) -> {
                            digest.update(chunk, 0, length);
                            consumer.accept(chunk, length);
                        });
        return new Range(end, checksum(digest));
    }

    /** Like {@link #read}, without a checksum; returns where it ended. */
    long scan(FileChannel file, long start, long limit, ChunkConsumer consumer) throws IOException {
        buffer = buffer == null ? ByteBuffer.allocate(CHUNK_BYTES) : buffer;
        long end = start;
        boolean more = true;
        while (more && end < limit) {
            more = readChunk(file, end, limit, buffer);
            consumer.accept(buffer.array(), buffer.limit());
            end += buffer.limit();
        }
        return end;
    }

    /** Fills and flips a buffer, and returns false if the file ends before the buffer is full. */
    static boolean readChunk(FileChannel file, long position, long limit, ByteBuffer buffer)
            throws IOException {
        buffer.clear().limit((int) Math.min(limit - position, buffer.capacity()));
        file.read(buffer, position);
        boolean full = !buffer.hasRemaining();
        buffer.flip();
        return full;
    }

    static String checksum(MessageDigest digest) {
        return Base64.getEncoder().encodeToString(digest.digest());
    }
}
