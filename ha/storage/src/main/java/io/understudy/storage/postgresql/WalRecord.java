package io.understudy.storage.postgresql;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.Set;
import java.util.zip.CRC32C;

/**
 * A record of the write-ahead log (xlogrecord.h, rmgrlist.h, xact.h, tablespace.h).
 *
 * @param timeline of the file in which it ends
 * @param head its first bytes; all of a short one
 */
record WalRecord(int timeline, LogPosition start, LogPosition end, ByteBuffer head) {

    static final int HEADER_BYTES = 24;

    private static final int PREVIOUS = 8;
    private static final int INFO = 16;
    private static final int MANAGER = 17;
    private static final int CHECKSUM = 20;

    private static final int XLOG = 0;
    private static final int XLOG_SWITCH = 0x40;
    private static final int XLOG_BACKUP_END = 0x50;
    private static final int TRANSACTION = 1;
    private static final int TABLESPACE = 5;
    private static final int TABLESPACE_CREATE = 0;

    /** Commit and abort, of ordinary and of prepared transactions. */
    private static final Set<Integer> TRANSACTION_ENDS = Set.of(0x00, 0x20, 0x30, 0x40);

    private static final byte TOP_LEVEL_XID = (byte) 252;
    private static final byte ORIGIN = (byte) 253;
    private static final byte DATA_LONG = (byte) 254;
    private static final Instant POSTGRES_EPOCH = Instant.parse("2000-01-01T00:00:00Z");

    /** The checksum covers the body first, and then the header. */
    static CRC32C beginChecksum(ByteBuffer head) {
        CRC32C checksum = new CRC32C();
        checksum.update(head.array(), HEADER_BYTES, head.capacity() - HEADER_BYTES);
        return checksum;
    }

    static int endChecksum(CRC32C checksum, ByteBuffer head) {
        checksum.update(head.array(), 0, CHECKSUM);
        return (int) checksum.getValue();
    }

    int checksum() {
        return head.getInt(CHECKSUM);
    }

    long previous() {
        return head.getLong(PREVIOUS);
    }

    boolean endsSegment() {
        return is(XLOG, XLOG_SWITCH);
    }

    boolean endsBackupFrom(LogPosition backupStart) {
        return is(XLOG, XLOG_BACKUP_END) && head.getLong(data()) == backupStart.value();
    }

    /** Returns the time of a commit or an abort. */
    Optional<Instant> transactionEnd() {
        return head.get(MANAGER) == TRANSACTION && TRANSACTION_ENDS.contains(head.get(INFO) & 0x70)
                ? Optional.of(POSTGRES_EPOCH.plus(head.getLong(data()), ChronoUnit.MICROS))
                : Optional.empty();
    }

    boolean createsTablespace() {
        return is(TABLESPACE, TABLESPACE_CREATE);
    }

    /** Empties the location of a new tablespace, which is then created inside pg_tblspc. */
    WalRecord withTablespaceInPlace() {
        ByteBuffer changed = ByteBuffer.wrap(head.array().clone()).order(head.order());
        changed.put(data() + Integer.BYTES, (byte) 0);
        changed.putInt(CHECKSUM, endChecksum(beginChecksum(changed), changed));
        return new WalRecord(timeline, start, end, changed);
    }

    private boolean is(int manager, int operation) {
        return head.get(MANAGER) == manager && (head.get(INFO) & 0xf0) == operation;
    }

    /** Returns the offset of the main data, in a record that refers to no block. */
    private int data() {
        int at = HEADER_BYTES;
        at += head.get(at) == ORIGIN ? 1 + Short.BYTES : 0;
        at += head.get(at) == TOP_LEVEL_XID ? 1 + Integer.BYTES : 0;
        return at + 1 + (head.get(at) == DATA_LONG ? Integer.BYTES : 1);
    }
}
