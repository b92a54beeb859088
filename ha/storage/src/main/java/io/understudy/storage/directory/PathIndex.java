package io.understudy.storage.directory;

import io.understudy.os.io.Seekable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Ends a {@link DirectoryBackup} with the positions of some entries, so that one path can be
 * restored without reading the others, and a restore can go on after damage. It counts the bytes
 * that pass through it.
 */
final class PathIndex extends FilterOutputStream {
    private static final int MAX_ENTRIES = 20_000;

    /** "PATHINDX". A backup without an index ends with a zero. */
    private static final long MAGIC = 0x50415448494e4458L;

    private final Map<String, Long> positions = new LinkedHashMap<>();
    private long position;
    private long lastIndexed;
    private long spacing = 32 << 10;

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
        if (position - lastIndexed >= spacing) {
            positions.put(path, position);
            lastIndexed = position;
        }
        if (positions.size() > MAX_ENTRIES) {
            spacing *= 2;
            long kept = 0;
            for (Iterator<Long> all = positions.values().iterator(); all.hasNext(); ) {
                long next = all.next();
                if (next - kept < spacing) {
                    all.remove();
                } else {
                    kept = next;
                }
            }
        }
    }

    /** Counts bytes that have reached the backup in another way. */
    void skip(long bytes) {
        position += bytes;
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

    /** Returns the positions by path; none if the backup cannot seek, or has no readable index. */
    static NavigableMap<String, Long> read(BackupInput backup) throws IOException {
        NavigableMap<String, Long> positions = new TreeMap<>(FileNames::compare);
        if (backup.seekable().isPresent()) {
            Seekable seekable = backup.seekable().get();
            DataInputStream in = new DataInputStream(backup);
            try {
                seekable.seek(seekable.size() - 2 * Long.BYTES);
                long index = in.readLong();
                if (in.readLong() == MAGIC) {
                    seekable.seek(index);
                    for (int left = in.readInt(); left > 0; left--) {
                        positions.put(in.readUTF(), in.readLong());
                    }
                }
            } catch (IOException e) {
                backup.requireDamage(e);
            }
        }
        return positions;
    }
}
