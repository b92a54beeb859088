package io.understudy.storage.mariadb;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Set;

/**
 * Copies events, and divides the rows of a large statement among several within its transaction.
 * The decoder makes one packet of each statement, and a server accepts 1 GB at most.
 */
final class StatementSplitter {
    private static final long MAX_BYTES = 16 << 20;
    private static final int TABLE_MAP = 19;

    /** Insert, update and delete: both versions, MySQL's partial and MariaDB's compressed ones. */
    private static final Set<Integer> ROWS =
            Set.of(23, 24, 25, 30, 31, 32, 39, 166, 167, 168, 169, 170, 171);

    private final ByteArrayOutputStream tableMaps = new ByteArrayOutputStream();
    private long rowBytes;

    void copy(BinlogEvents event, OutputStream out) throws IOException {
        if (event.type() == TABLE_MAP) {
            event.copyTo(tableMaps);
        } else if (!ROWS.contains(event.type())) {
            event.copyTo(out);
        } else {
            if (rowBytes == 0) {
                tableMaps.writeTo(out);
            }
            rowBytes += event.size();
            boolean full = rowBytes > MAX_BYTES;
            boolean last = event.copyRowsTo(out, full);
            if (last) {
                tableMaps.reset();
            }
            if (last || full) {
                rowBytes = 0;
            }
        }
    }
}
