package io.understudy.backup.pack;

import io.understudy.os.files.DurableFile;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;

/**
 * Remembers the chunks of named segments until the next backup, which then need not read them. The
 * file has an ID, its hashes, each after the byte 1, and the byte 0; a checksum ends it. Losing it
 * costs only time.
 */
final class KnownSegments implements Closeable {
    private static final int MAX_SEGMENTS = 200_000;

    /** Each segment is read again once in so many backups. */
    private static final int ROTATION = 30;

    private static final int ID_BYTES = 16;

    private final Path path;
    private final Path next;
    private final FileChannel previous;
    private final DataOutputStream out;
    private final Map<UUID, Long> positions = new HashMap<>();
    private final CRC32C checksum = new CRC32C();
    private int written;
    private boolean recording;

    /** Receives a hash. */
    interface Hashes {
        void accept(byte[] hash) throws IOException;
    }

    /**
     * @param stored only segments whose chunks are all in it are known
     * @param turn counts the backups
     */
    KnownSegments(Path path, Path scratch, ChunkTable stored, long turn) throws IOException {
        this.path = path;
        next = scratch;
        previous =
                FileChannel.open(
                        path,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE);
        out =
                new DataOutputStream(
                        new BufferedOutputStream(
                                new CheckedOutputStream(Files.newOutputStream(next), checksum)));
        try {
            load(stored, turn);
        } catch (EOFException damaged) {
            positions.clear();
        }
    }

    private void load(ChunkTable stored, long turn) throws IOException {
        CheckedInputStream checked = new CheckedInputStream(at(0), new CRC32C());
        DataInputStream in = new DataInputStream(checked);
        byte[] hash = new byte[Chunk.HASH_BYTES];
        for (long position = 0; position < previous.size() - Long.BYTES; ) {
            UUID id = new UUID(in.readLong(), in.readLong());
            long start = position + ID_BYTES;
            boolean usable = Math.floorMod(id.hashCode() + turn, ROTATION) != 0;
            for (position = start + 1; in.readBoolean(); position += 1 + Chunk.HASH_BYTES) {
                in.readFully(hash);
                usable &= stored.find(hash).isPresent();
            }
            if (usable) {
                positions.put(id, start);
            }
        }
        if (checked.getChecksum().getValue() != in.readLong()) {
            positions.clear();
        }
    }

    private DataInputStream at(long position) throws IOException {
        return new DataInputStream(
                new BufferedInputStream(Channels.newInputStream(previous.position(position))));
    }

    Set<UUID> ids() {
        return positions.keySet();
    }

    void read(UUID id, Hashes hashes) throws IOException {
        DataInputStream in = at(positions.get(id));
        while (in.readBoolean()) {
            hashes.accept(in.readNBytes(Chunk.HASH_BYTES));
        }
    }

    void begin(UUID id) throws IOException {
        recording = written++ < MAX_SEGMENTS;
        if (recording) {
            out.writeLong(id.getMostSignificantBits());
            out.writeLong(id.getLeastSignificantBits());
        }
    }

    /** Adds a chunk to the segment that has begun, if there is one. */
    void add(byte[] hash) throws IOException {
        if (recording) {
            out.writeBoolean(true);
            out.write(hash);
        }
    }

    void end() throws IOException {
        if (recording) {
            out.writeBoolean(false);
        }
        recording = false;
    }

    /** Keeps the segments of this backup for the next. */
    void save() throws IOException {
        out.flush();
        out.writeLong(checksum.getValue());
        out.close();
        DurableFile.rename(next, path);
    }

    @Override
    public void close() throws IOException {
        try (previous) {
            out.close();
        }
    }
}
