package io.understudy.storage.mariadb;

import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A row of SHOW REPLICA STATUS, by MariaDB's column names. */
public record ReplicaStatus(Map<String, String> row) {

    /** ER_MASTER_FATAL_ERROR_READING_BINLOG: the primary cannot continue from this position. */
    private static final Set<String> REFUSED = Set.of("1236", "13114");

    /** ER_GTID_STRICT_OUT_OF_ORDER: the binary log already has that number, or a higher one. */
    private static final String OUT_OF_ORDER = "1950";

    /** Returns a server's status; empty if it has no primary. */
    public static Optional<ReplicaStatus> of(Connections server, Duration limit)
            throws SQLException {
        return server.rows(limit, "SHOW REPLICA STATUS").stream()
                .findFirst()
                .map(ReplicaStatus::renamed);
    }

    private static ReplicaStatus renamed(Map<String, String> row) {
        Map<String, String> renamed = new HashMap<>();
        row.forEach(
                (name, value) ->
                        renamed.put(
                                name.replace("Source", "Master").replace("Replica_", "Slave_"),
                                value));
        return new ReplicaStatus(renamed);
    }

    String primaryHost() {
        return row.get("Master_Host");
    }

    /** The thread says Yes before the primary has accepted its position; the file comes after. */
    boolean isReceiving() {
        return row.get("Slave_IO_Running").equals("Yes") && !file().isEmpty();
    }

    boolean isApplying() {
        return row.get("Slave_SQL_Running").equals("Yes");
    }

    boolean isRefused() {
        return REFUSED.contains(row.get("Last_IO_Errno"));
    }

    /** Returns whether the primary has purged the binary logs that the replica needs. */
    boolean isBehindTheLogs() {
        return isRefused()
                && (error().contains("Could not find GTID state")
                        || error().contains("purged required binary logs"));
    }

    boolean hasFailedToApply() {
        return !row.get("Last_SQL_Errno").equals("0");
    }

    boolean hasSequenceConflict() {
        return row.get("Last_SQL_Errno").equals(OUT_OF_ORDER);
    }

    String error() {
        return row.get(hasFailedToApply() ? "Last_SQL_Error" : "Last_IO_Error");
    }

    /** Returns the last complete transactions in the relay log. */
    public String received() {
        return row.containsKey("Gtid_IO_Pos")
                ? row.get("Gtid_IO_Pos")
                : row.get("Retrieved_Gtid_Set") + "," + row.get("Executed_Gtid_Set");
    }

    /** Returns the primary's binary log that is being received. */
    String file() {
        return row.get("Master_Log_File");
    }

    long offset() {
        return Long.parseLong(row.get("Read_Master_Log_Pos"));
    }

    /** Returns the primary's binary log that is being applied. */
    String appliedFile() {
        return row.get("Relay_Master_Log_File");
    }

    long secondsBehind() {
        String seconds = row.get("Seconds_Behind_Master");
        return seconds.isEmpty() ? 0 : Long.parseLong(seconds);
    }

    long bytesNotApplied() {
        return distance(
                appliedFile(), Long.parseLong(row.get("Exec_Master_Log_Pos")), file(), offset());
    }

    /** Estimates the bytes between two places of a binary log. */
    static long distance(String fromFile, long from, String toFile, long to) {
        if (fromFile.isEmpty() || toFile.isEmpty()) {
            return 0;
        }
        long files = DataFiles.number(toFile) - DataFiles.number(fromFile);
        return Math.max(0, files * MariaDbSettings.MAX_BINLOG_BYTES + to - from);
    }
}
