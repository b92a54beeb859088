package io.understudy.node.files;

import io.understudy.cluster.tls.NativeCrypto;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.security.MessageDigest;
import java.util.Base64;

/** Reads files in chunks and computes their checksums. Not thread-safe. */
final class ContentReader {

    static final int CHUNK_BYTES = 256 * 1024;

    /** Receives the chunks of a file. */
    interface ChunkConsumer {
        void accept(byte[] chunk, int length) throws IOException;
    }

    private final FileTree tree;
    private final ByteBuffer buffer = ByteBuffer.allocate(CHUNK_BYTES);
    private final MessageDigest digest = NativeCrypto.sha256();

    ContentReader(FileTree tree) {
        this.tree = tree;
    }

    /** Reads as many bytes as the entry has, since the file may grow, and returns the checksum. */
    String read(FileEntry entry, ChunkConsumer consumer) throws IOException {
        digest.reset();
        try (SeekableByteChannel file = tree.openFile(entry.path())) {
            long left = entry.attributes().size();
            while (left > 0) {
                buffer.clear().limit((int) Math.min(left, CHUNK_BYTES));
                int length = file.read(buffer);
                if (length < 0) {
                    break;
                }
                digest.update(buffer.array(), 0, length);
                consumer.accept(buffer.array(), length);
                left -= length;
            }
        }
        return checksum(digest);
    }

    static String checksum(MessageDigest digest) {
        return Base64.getEncoder().encodeToString(digest.digest());
    }
}
