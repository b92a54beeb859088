package io.understudy.backup.pack;

import io.understudy.cluster.tls.NativeCrypto;
import io.understudy.os.io.ChunkingOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Hashes chunks on a second thread, since that is half of a backup's work. The consumer runs on the
 * caller's.
 */
final class ChunkHasher implements ChunkingOutputStream.ChunkConsumer, AutoCloseable {
    private static final int BATCH_BYTES = 2 << 20;

    private final HashedConsumer consumer;
    private final Background worker = new Background("understudy-backup-hash");
    private final MessageDigest digest = NativeCrypto.sha256();
    private Batch filling = new Batch();
    private Batch hashing = new Batch();

    interface HashedConsumer {
        void accept(byte[] hash, byte[] bytes, int offset, int length) throws IOException;
    }

    /**
     * @param first is done before the consumer gets the chunk, which may be empty
     */
    private record Range(int offset, int length, Background.Work first) {}

    private static final class Batch {
        final ByteBuffer bytes = ByteBuffer.allocate(BATCH_BYTES);
        final List<Range> chunks = new ArrayList<>();
        final Deque<byte[]> hashes = new ArrayDeque<>();
    }

    ChunkHasher(HashedConsumer consumer) {
        this.consumer = consumer;
    }

    @Override
    public void accept(byte[] bytes, int offset, int length) throws IOException {
        if (filling.bytes.remaining() < length) {
            swap();
        }
        filling.chunks.add(new Range(filling.bytes.position(), length, () -> {}));
        filling.bytes.put(bytes, offset, length);
    }

    /** Does something on the caller's thread, once the consumer has the chunks so far. */
    void then(Background.Work work) {
        filling.chunks.add(new Range(0, 0, work));
    }

    /** Hands both batches to the consumer. */
    void flush() throws IOException {
        swap();
        swap();
        worker.await();
    }

    private void swap() throws IOException {
        Batch full = filling;
        worker.start(
                () -> {
                    for (Range chunk : full.chunks) {
                        digest.update(full.bytes.array(), chunk.offset(), chunk.length());
                        full.hashes.add(digest.digest());
                    }
                });
        filling = hashing;
        hashing = full;
        for (Range chunk : filling.chunks) {
            byte[] hash = filling.hashes.remove();
            chunk.first().run();
            if (chunk.length() > 0) {
                consumer.accept(hash, filling.bytes.array(), chunk.offset(), chunk.length());
            }
        }
        filling.chunks.clear();
        filling.bytes.clear();
    }

    @Override
    public void close() {
        worker.close();
    }
}
