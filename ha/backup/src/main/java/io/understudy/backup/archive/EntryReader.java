package io.understudy.backup.archive;

import io.understudy.os.files.RelativePath;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;

/** Reads what an {@link EntryWriter} wrote, and refuses names that lead out of a directory. */
public final class EntryReader {

    private final DataInputStream in;
    private InputStream content = InputStream.nullInputStream();

    public EntryReader(InputStream in) {
        this.in = new DataInputStream(in);
    }

    /** Skips the rest of the current entry and returns the next name; empty at the end. */
    public Optional<String> next() throws IOException {
        content.transferTo(OutputStream.nullOutputStream());
        String name = in.readUTF();
        if (name.isEmpty()) {
            return Optional.empty();
        }
        content = blocks(in);
        return Optional.of(requireRelative(name));
    }

    /** Returns the content of the current entry. */
    public InputStream content() {
        return content;
    }

    /** Copies the remaining entries. */
    public void copyTo(EntrySink sink) throws IOException {
        for (Optional<String> name = next(); name.isPresent(); name = next()) {
            sink.add(name.get(), content::transferTo);
        }
    }

    static String requireRelative(String path) throws BackupException {
        if (!RelativePath.isSafe(path)) {
            throw BackupException.unsafePath(path);
        }
        return path;
    }

    /** Returns the bytes of length-prefixed blocks, up to the block of length 0. */
    static InputStream blocks(DataInputStream in) {
        return new InputStream() {
            private int left;
            private boolean ended;

            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                if (left == 0 && !ended) {
                    left = in.readInt();
                    ended = left == 0;
                }
                if (left < 0) {
                    throw BackupException.damaged();
                }
                if (ended) {
                    return -1;
                }
                int count = Math.min(left, length);
                in.readFully(bytes, offset, count);
                left -= count;
                return count;
            }
        };
    }
}
