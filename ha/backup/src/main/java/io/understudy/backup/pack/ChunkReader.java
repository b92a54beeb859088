package io.understudy.backup.pack;

import io.understudy.backup.archive.ArchiveKey;
import io.understudy.backup.archive.BackupException;
import io.understudy.os.io.ChunkingOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** Reads and authenticates chunks, and names a pack that is missing or damaged. */
final class ChunkReader implements Closeable {
    private final ChunkCodec codec;
    private final PackCache cache;
    private final LongConsumer progress;
    private final Consumer<String> damaged;
    private final byte[] stored = new byte[ChunkCodec.MAX_STORED_BYTES];
    private final byte[] plain = new byte[ChunkingOutputStream.MAX_CHUNK_BYTES];
    private final Set<Pack> reported = new HashSet<>();
    private Pack pack;
    private FileChannel file;

    ChunkReader(ArchiveKey key, PackCache cache, LongConsumer progress, Consumer<String> damaged)
            throws IOException {
        codec = new ChunkCodec(key);
        this.cache = cache;
        this.progress = progress;
        this.damaged = damaged;
    }

    /** Returns the content, which is valid until the next call. */
    ByteBuffer read(Chunk chunk) throws IOException {
        Pack wanted = cache.use(chunk);
        if (!wanted.equals(pack)) {
            open(wanted);
        }
        ByteBuffer buffer = ByteBuffer.wrap(stored, 0, chunk.storedBytes());
        while (buffer.hasRemaining()) {
            if (file.read(buffer, chunk.offset() + buffer.position()) < 0) {
                throw BackupException.packUnusable(pack.name());
            }
        }
        if (!codec.decode(chunk, stored, plain)) {
            if (reported.add(pack)) {
                damaged.accept(pack.name());
            }
            throw BackupException.packUnusable(pack.name());
        }
        progress.accept(chunk.storedBytes());
        return ByteBuffer.wrap(plain, 0, chunk.plainBytes());
    }

    private void open(Pack wanted) throws IOException {
        closeFile();
        pack = null;
        codec.usePack(wanted.id());
        try {
            file = FileChannel.open(cache.path(wanted));
            pack = wanted;
        } catch (NoSuchFileException e) {
            throw BackupException.packUnusable(wanted.name());
        }
    }

    private void closeFile() throws IOException {
        if (file != null) {
            file.close();
        }
    }

    @Override
    public void close() throws IOException {
        codec.close();
        closeFile();
    }
}
