package io.understudy.backup.pack;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;

/** The chunks of the entry that is being read. They are in a file, because they may be millions. */
final class ChunkList implements Closeable {
    private final Path file;
    private InputStream in = InputStream.nullInputStream();
    private Chunk previous;

    ChunkList(Path file) {
        this.file = file;
    }

    void load(InputStream entry) throws IOException {
        Files.copy(entry, file, StandardCopyOption.REPLACE_EXISTING);
    }

    void rewind() throws IOException {
        in.close();
        in = new BufferedInputStream(Files.newInputStream(file));
        previous = Chunk.START;
    }

    Optional<Chunk> next() throws IOException {
        byte[] bytes = in.readNBytes(Chunk.BYTES);
        if (bytes.length == 0) {
            return Optional.empty();
        }
        previous = Chunk.decode(ByteBuffer.wrap(bytes), previous);
        return Optional.of(previous);
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
