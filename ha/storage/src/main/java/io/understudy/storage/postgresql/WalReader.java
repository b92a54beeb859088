package io.understudy.storage.postgresql;

import io.understudy.os.files.DurableFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.CRC32C;

/**
 * Reads the records in pg_wal, in constant memory, up to the first that is missing or invalid. The
 * bundled build has no pg_waldump. The framing is the same from version 13 to 18 (xlogrecord.h,
 * xlog_internal.h).
 */
final class WalReader implements Closeable {

    private static final int PAGE = (int) LogPosition.PAGE;
    private static final int PAGE_FLAGS = 2;
    private static final int PAGE_ADDRESS = 8;
    private static final int PAGE_REMAINING = 16;
    private static final int CONTINUES_RECORD = 1;
    private static final int OVERWRITES_RECORD = 8;
    private static final int ALIGNMENT = 8;

    /** Enough for the record that creates a tablespace. */
    private static final int KEPT_BYTES = 1100;

    private final long segmentBytes;

    /** By where they begin. Of several timelines' files the newest counts. */
    private final NavigableMap<Long, Path> segments = new TreeMap<>();

    private final ByteBuffer page = ByteBuffer.allocate(PAGE).order(ByteOrder.nativeOrder());
    private FileChannel channel;
    private Path file;
    private long pageAddress = -1;
    private long position;
    private long previous;

    WalReader(Path data) throws IOException {
        segmentBytes = ControlFile.read(data).segment();
        for (Path one : DurableFile.list(data.resolve("pg_wal"))) {
            String name = one.getFileName().toString();
            if (name.matches("[0-9A-F]{24}")) {
                segments.put(LogPosition.beginOf(name.substring(8), segmentBytes).value(), one);
            }
        }
    }

    /** Returns whether a position is in no file any more. */
    boolean isRecycled(LogPosition at) {
        return !segments.containsKey(at.value() - at.value() % segmentBytes);
    }

    /** Continues with the record that begins at a position. */
    void seek(LogPosition start) {
        position = start.value();
        previous = 0;
    }

    /** Returns the newest record. */
    Optional<WalRecord> last() throws IOException {
        for (long begin : segments.descendingKeySet()) {
            if (load(begin)) {
                long continued = hasFlag(CONTINUES_RECORD) ? page.getInt(PAGE_REMAINING) : 0;
                seek(new LogPosition(begin + headerBytes(begin)));
                read(continued, (offset, length) -> {});
                Optional<WalRecord> last = Optional.empty();
                for (Optional<WalRecord> one = next(); one.isPresent(); one = next()) {
                    last = one;
                }
                if (last.isPresent()) {
                    return last;
                }
            }
        }
        return Optional.empty();
    }

    /** Returns the next record; empty at the end of the valid log. */
    Optional<WalRecord> next() throws IOException {
        while (true) {
            long start = afterHeader(aligned(position));
            Optional<WalRecord> found = readAt(start);
            // After a crash the server goes on where the rest of a cut record would have been.
            if (found.isPresent()
                    || position <= start
                    || position != pageAddress
                    || !hasFlag(OVERWRITES_RECORD)) {
                return found;
            }
        }
    }

    private Optional<WalRecord> readAt(long start) throws IOException {
        position = start;
        int total = load(start) ? page.getInt((int) (start % PAGE)) : 0;
        if (total < WalRecord.HEADER_BYTES) {
            return Optional.empty();
        }
        ByteBuffer head = ByteBuffer.allocate(Math.min(total, KEPT_BYTES)).order(page.order());
        if (!read(head.capacity(), (offset, length) -> head.put(page.array(), offset, length))) {
            return Optional.empty();
        }
        CRC32C checksum = WalRecord.beginChecksum(head);
        if (!read(
                total - head.capacity(),
                (offset, length) -> checksum.update(page.array(), offset, length))) {
            return Optional.empty();
        }
        int timeline = Integer.parseInt(file.getFileName().toString(), 0, 8, 16);
        WalRecord found =
                new WalRecord(
                        timeline, new LogPosition(start), new LogPosition(aligned(position)), head);
        if (found.checksum() != WalRecord.endChecksum(checksum, head)
                || (previous != 0 && previous != found.previous())) {
            return Optional.empty();
        }
        previous = start;
        if (found.endsSegment()) {
            position += Math.floorMod(-position, segmentBytes);
            return Optional.of(
                    new WalRecord(timeline, found.start(), new LogPosition(position), head));
        }
        return Optional.of(found);
    }

    /** Takes a range of the current page. */
    private interface Chunks {
        void accept(int offset, int length);
    }

    /** Returns false if the record does not go on for so many bytes. */
    private boolean read(long bytes, Chunks chunks) throws IOException {
        for (long left = bytes; left > 0; ) {
            if (position % PAGE == 0 && !(load(position) && hasFlag(CONTINUES_RECORD))) {
                return false;
            }
            position = afterHeader(position);
            int length = (int) Math.min(left, PAGE - position % PAGE);
            chunks.accept((int) (position % PAGE), length);
            position += length;
            left -= length;
        }
        return true;
    }

    /** Loads the page of a position. The pages of a recycled file have other addresses. */
    private boolean load(long at) throws IOException {
        long address = at - at % PAGE;
        if (address == pageAddress) {
            return true;
        }
        pageAddress = -1;
        Path wanted = segments.get(at - at % segmentBytes);
        if (wanted == null) {
            return false;
        }
        if (!wanted.equals(file)) {
            close();
            channel = FileChannel.open(wanted, StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS);
            file = wanted;
        }
        if (channel.read(page.clear(), address % segmentBytes) == PAGE
                && page.getLong(PAGE_ADDRESS) == address) {
            pageAddress = address;
        }
        return pageAddress == address;
    }

    /**
     * Writes a changed record in the place of its original. Only for the log of a restored copy.
     */
    void overwrite(WalRecord changed) throws IOException {
        long at = changed.start().value();
        byte[] bytes = changed.head().array();
        for (int done = 0; done < bytes.length; ) {
            at = afterHeader(at);
            int length = (int) Math.min(bytes.length - done, PAGE - at % PAGE);
            try (FileChannel out =
                    FileChannel.open(
                            segments.floorEntry(at).getValue(),
                            StandardOpenOption.WRITE,
                            LinkOption.NOFOLLOW_LINKS)) {
                DurableFile.write(
                        out.position(at % segmentBytes),
                        Arrays.copyOfRange(bytes, done, done + length));
            }
            at += length;
            done += length;
        }
    }

    private boolean hasFlag(int flag) {
        return (page.getShort(PAGE_FLAGS) & flag) != 0;
    }

    private long headerBytes(long address) {
        return address % segmentBytes == 0 ? LogPosition.SEGMENT_HEADER : LogPosition.PAGE_HEADER;
    }

    private long afterHeader(long at) {
        return at % PAGE == 0 ? at + headerBytes(at) : at;
    }

    private static long aligned(long at) {
        return at + Math.floorMod(-at, ALIGNMENT);
    }

    @Override
    public void close() throws IOException {
        if (channel != null) {
            channel.close();
        }
    }
}
