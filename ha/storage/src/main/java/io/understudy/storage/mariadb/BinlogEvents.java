package io.understudy.storage.mariadb;

import io.understudy.os.io.Streams;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;

/** Reads the events of a binary log one at a time, in constant memory. */
public final class BinlogEvents {
    public static final byte[] MAGIC = {(byte) 0xfe, 'b', 'i', 'n'};
    static final byte[] ENCRYPTED_MAGIC = {(byte) 0xfd, 'b', 'i', 'n'};

    public static final int FORMAT = 15;
    private static final int GTID = 162;
    private static final int GTID_LIST = 163;
    private static final int MYSQL_GTID = 33;
    private static final int MYSQL_GTID_LIST = 35;
    private static final int MYSQL_TAGGED_GTID = 42;
    static final int ENCRYPTION = 164;

    /** Stop, rotate, checkpoint and GTID list: they describe a file, not a transaction. */
    private static final Set<Integer> OF_FILE = Set.of(3, 4, 161, GTID_LIST, MYSQL_GTID_LIST);

    private static final int HEADER_BYTES = 19;
    private static final int MAX_LIST_BYTES = 1 << 20;

    private final InputStream in;
    private long left;
    private ByteBuffer head = ByteBuffer.allocate(0);
    private long rest;

    /**
     * @param length how many bytes to read at most; an event that a crash has cut is left out
     */
    public BinlogEvents(InputStream in, long length) {
        this.in = in;
        this.left = length;
    }

    /** Skips to the next event; returns false at the end. */
    public boolean next() throws IOException {
        in.skipNBytes(rest);
        rest = 0;
        byte[] header = in.readNBytes((int) Math.min(HEADER_BYTES, left));
        if (header.length < HEADER_BYTES) {
            return false;
        }
        head = ByteBuffer.wrap(header).order(ByteOrder.LITTLE_ENDIAN);
        long size = Integer.toUnsignedLong(head.getInt(9));
        if (size < HEADER_BYTES || size > left) {
            return false;
        }
        left -= size;
        rest = size - HEADER_BYTES;
        if (type() == MYSQL_TAGGED_GTID) {
            throw new PhrasedIOException("storage.tagged-gtid");
        }
        if (beginsTransaction() || listsGtids()) {
            byte[] body = in.readNBytes((int) Math.min(rest, MAX_LIST_BYTES));
            rest -= body.length;
            head =
                    ByteBuffer.allocate(HEADER_BYTES + body.length)
                            .order(ByteOrder.LITTLE_ENDIAN)
                            .put(header)
                            .put(body);
        }
        return true;
    }

    public int type() {
        return Byte.toUnsignedInt(head.get(4));
    }

    public boolean beginsTransaction() {
        return type() == GTID || type() == MYSQL_GTID;
    }

    public boolean listsGtids() {
        return type() == GTID_LIST || type() == MYSQL_GTID_LIST;
    }

    public boolean describesFile() {
        return OF_FILE.contains(type());
    }

    /**
     * Returns the time of the commit. For MariaDB it is a whole second; see {@link CommitTimes}.
     */
    Instant time() {
        if (type() == MYSQL_GTID) {
            // Seven bytes each: the time on this server, and if its top bit is set, the original
            // one.
            long here = head.getLong(HEADER_BYTES + 41) >>> 8;
            long micros = (here >>> 55) == 0 ? here : head.getLong(HEADER_BYTES + 48) >>> 8;
            return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
        }
        return Instant.ofEpochSecond(Integer.toUnsignedLong(head.getInt(0)));
    }

    /** Gives MariaDB's first event of a transaction a later time, if that is later. */
    void postpone(long second) {
        if (second > time().getEpochSecond()) {
            int end = head.capacity() - Integer.BYTES;
            boolean hasChecksum = head.getInt(end) == checksum(end);
            head.putInt(0, (int) second);
            if (hasChecksum) {
                head.putInt(end, checksum(end));
            }
        }
    }

    private int checksum(int length) {
        CRC32 sum = new CRC32();
        sum.update(head.array(), 0, length);
        return (int) sum.getValue();
    }

    /** Returns whether the transaction is certainly from before a time. */
    boolean isBefore(Instant target) {
        return time().isBefore(
                        type() == MYSQL_GTID ? target : target.truncatedTo(ChronoUnit.SECONDS));
    }

    /** Returns the GTID of a transaction, or those with which a file begins. */
    public List<String> gtids() throws IOException {
        if (type() == MYSQL_GTID) {
            return List.of(uuid(HEADER_BYTES + 1) + ":" + head.getLong(HEADER_BYTES + 17));
        } else if (type() == MYSQL_GTID_LIST) {
            return previousGtids();
        } else if (type() == GTID) {
            return List.of(gtid(HEADER_BYTES + 8, 5, HEADER_BYTES));
        }
        int count = head.getInt(HEADER_BYTES) & 0x0fffffff;
        return IntStream.range(0, count)
                .map(i -> HEADER_BYTES + 4 + 16 * i)
                .mapToObj(at -> gtid(at, at + 4, at + 8))
                .toList();
    }

    private List<String> previousGtids() throws IOException {
        long sources = head.getLong(HEADER_BYTES);
        if (sources >>> 56 != 0) {
            throw new PhrasedIOException("storage.tagged-gtid");
        }
        List<String> gtids = new ArrayList<>();
        int at = HEADER_BYTES + 8;
        for (long source = 0; source < sources; source++) {
            String uuid = uuid(at);
            long ranges = head.getLong(at + 16);
            at += 24;
            for (long range = 0; range < ranges; range++, at += 16) {
                gtids.add(uuid + ":" + head.getLong(at) + "-" + (head.getLong(at + 8) - 1));
            }
        }
        return gtids;
    }

    private String uuid(int at) {
        return new UUID(
                        Long.reverseBytes(head.getLong(at)),
                        Long.reverseBytes(head.getLong(at + 8)))
                .toString();
    }

    public GtidPosition position() throws IOException {
        return GtidPosition.parse(String.join(",", gtids()));
    }

    private String gtid(int domain, int server, int sequence) {
        return Integer.toUnsignedString(head.getInt(domain))
                + "-"
                + Integer.toUnsignedString(head.getInt(server))
                + "-"
                + head.getLong(sequence);
    }

    public void copyTo(OutputStream out) throws IOException {
        out.write(head.array());
        Streams.copy(in, rest, out);
        rest = 0;
    }

    long size() {
        return Integer.toUnsignedLong(head.getInt(9));
    }

    /**
     * Copies a rows event, and returns whether it was the last of its statement.
     *
     * @param endStatement whether to mark it as the last
     */
    boolean copyRowsTo(OutputStream out, boolean endStatement) throws IOException {
        // The table's ID, and the first byte of the flags.
        byte[] start = in.readNBytes(7);
        boolean last = (start[6] & 1) != 0;
        CRC32 original = new CRC32();
        original.update(head.array());
        original.update(start);
        start[6] |= (byte) (endStatement ? 1 : 0);
        CheckedOutputStream changed = new CheckedOutputStream(out, new CRC32());
        changed.write(head.array());
        changed.write(start);
        Streams.copy(
                new CheckedInputStream(in, original), rest - start.length - Integer.BYTES, changed);
        rest = 0;
        // With binlog_checksum = NONE, these bytes belong to a row.
        ByteBuffer end =
                ByteBuffer.wrap(in.readNBytes(Integer.BYTES)).order(ByteOrder.LITTLE_ENDIAN);
        if (end.getInt(0) == (int) original.getValue()) {
            end.putInt(0, (int) changed.getChecksum().getValue());
        }
        out.write(end.array());
        return last;
    }
}
