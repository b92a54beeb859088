package io.understudy.storage.directory;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UTFDataFormatException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Reads an index, a file of entries in path order, one entry at a time. A missing or truncated
 * index only has fewer entries.
 */
final class IndexReader implements Closeable {

    private static final int BUFFER_BYTES = 64 * 1024;

    private final DataInputStream in;
    private FileEntry head;

    IndexReader(Path file) throws IOException {
        InputStream stream =
                Files.exists(file) ? Files.newInputStream(file) : InputStream.nullInputStream();
        in = new DataInputStream(new BufferedInputStream(stream, BUFFER_BYTES));
        try {
            advance();
        } catch (IOException e) {
            in.close();
            throw e;
        }
    }

    /** Returns whether the next entry comes before {@code path}. */
    boolean hasBefore(String path) {
        return head != null && FileNames.compare(head.path(), path) < 0;
    }

    boolean hasNext() {
        return head != null;
    }

    FileEntry next() throws IOException {
        FileEntry entry = head;
        advance();
        return entry;
    }

    /** Skips the entries before {@code path}, and consumes that of the path. */
    Optional<FileEntry> find(String path) throws IOException {
        while (hasBefore(path)) {
            advance();
        }
        return head != null && head.path().equals(path) ? Optional.of(next()) : Optional.empty();
    }

    private void advance() throws IOException {
        try {
            head = FileEntry.read(in);
        } catch (EOFException | UTFDataFormatException end) {
            head = null;
        }
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
