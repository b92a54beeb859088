package io.understudy.aaa.journal;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/** Reads a journal in its order while it is being written. */
public final class JournalReader implements Closeable {

    private static final System.Logger LOG = System.getLogger(JournalReader.class.getName());
    private static final int BUFFER = 1 << 20;

    private final Journal journal;
    private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER).limit(0);
    private Segment segment;
    private FileChannel channel;
    private long position;

    /**
     * @param position where to begin: 0, or what a {@link Batch} said
     */
    public JournalReader(Journal journal, long position) {
        this.journal = journal;
        this.position = position;
    }

    /**
     * Records that follow one another.
     *
     * @param next the position behind them
     */
    public record Batch(List<byte[]> records, long next) {}

    /**
     * Returns the next records that are on the disk; none if there are no more yet.
     *
     * @param most how many
     */
    public Batch next(int most) throws IOException {
        List<byte[]> records = new ArrayList<>();
        while (records.size() < most) {
            byte[] record = one();
            if (record == null) {
                Segment next = following();
                if (next == null) {
                    break;
                }
                // More may have come just before the next segment was begun; now no more can.
                record = one();
                if (record == null) {
                    open(next);
                    continue;
                }
            }
            records.add(record);
        }
        return new Batch(records, position);
    }

    /** Returns the record at the position; null if there is no whole one in this segment. */
    private byte[] one() throws IOException {
        if (channel == null || position >= journal.end() || !fill(Journal.HEADER)) {
            return null;
        }
        int length = buffer.getInt(buffer.position());
        if (length < 0 || length > Journal.LONGEST_RECORD || !fill(Journal.HEADER + length)) {
            return null;
        }
        byte[] record = new byte[length];
        buffer.get(buffer.position() + Journal.HEADER, record);
        CRC32C sum = new CRC32C();
        sum.update(record);
        if ((int) sum.getValue() != buffer.getInt(buffer.position() + 4)) {
            return null;
        }
        buffer.position(buffer.position() + Journal.HEADER + length);
        position += Journal.HEADER + length;
        return record;
    }

    private boolean fill(int bytes) throws IOException {
        if (buffer.remaining() >= bytes) {
            return true;
        }
        long at = position - segment.start() + buffer.remaining();
        buffer.compact();
        int read = 0;
        while (read >= 0 && buffer.position() < bytes) {
            read = channel.read(buffer, at);
            at += Math.max(read, 0);
        }
        buffer.flip();
        return buffer.remaining() >= bytes;
    }

    /**
     * Returns the segment behind this one, or the first one to read; null if there is none yet.
     * What was read ahead is forgotten, as it may have been read while it was written.
     */
    private Segment following() throws IOException {
        buffer.clear().limit(0);
        for (Segment one : Segment.in(journal.directory())) {
            boolean first = one.start() >= position || position < one.end();
            if (segment == null ? first : one.start() > segment.start()) {
                return one;
            }
        }
        return null;
    }

    /** The end of the last segment, if cut off, was never answered for. */
    private void open(Segment next) throws IOException {
        close();
        if (segment == null && next.start() > position && position > 0) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "records between {0} and {1} are no longer in the journal",
                    position,
                    next.start());
        }
        segment = next;
        position = Math.max(position, next.start());
        channel = FileChannel.open(next.file(), StandardOpenOption.READ);
        buffer.clear().limit(0);
    }

    @Override
    public void close() throws IOException {
        if (channel != null) {
            channel.close();
        }
    }
}
