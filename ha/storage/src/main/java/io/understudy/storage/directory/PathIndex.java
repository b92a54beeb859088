package io.understudy.storage.directory;

import io.understudy.os.io.Seekable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Ends a {@link DirectoryBackup} with the positions of some entries, so that one path can be
 * restored without reading the others. It counts the bytes that pass through it.
 */
final class PathIndex extends FilterOutputStream {
    private static final long SPACING_BYTES = 4L << 20;

    /** "PATHINDX". A backup without an index ends with a zero. */
    private static final long MAGIC = 0x50415448494e4458L;

    private final Map<String, Long> positions = new LinkedHashMap<>();
    private long position;
    private long lastIndexed;

    PathIndex(OutputStream out) {
        super(out);
    }

    @Override
    public void write(int value) throws IOException {
        out.write(value);
        position++;
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        out.write(bytes, offset, length);
        position += length;
    }

    /** Call it before the first entry of each path, in path order. */
    void beginEntry(String path) {
        if (position - lastIndexed >= SPACING_BYTES) {
            positions.put(path, position);
            lastIndexed = position;
        }
    }

    void finish() throws IOException {
        DataOutputStream index = new DataOutputStream(out);
        index.writeInt(positions.size());
        for (Map.Entry<String, Long> entry : positions.entrySet()) {
            index.writeUTF(entry.getKey());
            index.writeLong(entry.getValue());
        }
        index.writeLong(position);
        index.writeLong(MAGIC);
        index.flush();
    }

    /** Moves a backup to an entry at or shortly before a path, if it can seek and has an index. */
    static void seek(InputStream backup, String path) throws IOException {
        if (!(backup instanceof Seekable seekable)) {
            return;
        }
        DataInputStream in = new DataInputStream(backup);
        seekable.seek(seekable.size() - 2 * Long.BYTES);
        long index = in.readLong();
        long start = 0;
        if (in.readLong() == MAGIC) {
            seekable.seek(index);
            for (int left = in.readInt();
                    left > 0 && FileNames.compare(in.readUTF(), path) <= 0;
                    left--) {
                start = in.readLong();
            }
        }
        seekable.seek(start);
    }
}
