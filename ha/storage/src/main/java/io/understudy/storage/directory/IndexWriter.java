package io.understudy.storage.directory;

import io.understudy.os.files.DurableFile;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Writes an index; the caller adds the entries in path order. */
final class IndexWriter implements Closeable {

    private static final int BUFFER_BYTES = 64 * 1024;

    private final Path file;
    private final FileChannel channel;
    private final DataOutputStream out;

    IndexWriter(Path file) throws IOException {
        this.file = file;
        // A new inode: ext4 writes a truncated file to disk when it is closed.
        Files.deleteIfExists(file);
        channel = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        out =
                new DataOutputStream(
                        new BufferedOutputStream(Channels.newOutputStream(channel), BUFFER_BYTES));
    }

    void add(FileEntry entry) throws IOException {
        entry.write(out);
    }

    void flush() throws IOException {
        out.flush();
    }

    /** Replaces {@code target} atomically with what was written. */
    void replace(Path target) throws IOException {
        out.flush();
        channel.force(true);
        DurableFile.swap(file, target);
    }

    @Override
    public void close() throws IOException {
        out.close();
    }
}
