package io.understudy.storage.postgresql;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;

/** Short questions to a server. */
final class Queries {

    /**
     * The condition for a row of pg_stat_replication whose standby follows this server. One that
     * has diverged also streams for a moment at each attempt, up to the fork, and reports the end
     * of its own WAL as flushed.
     */
    static final String FOLLOWS = "(state = 'streaming' AND flush_lsn <= sent_lsn)";

    /**
     * How far WAL has arrived, for a row of pg_stat_wal_receiver. A restarted standby does not
     * flush what it had already replayed, so the flushed position stays at the start of the segment
     * until the primary writes again.
     */
    static final String ARRIVED = "greatest(pg_last_wal_receive_lsn(), written_lsn)";

    private Queries() {}

    /** Returns the first column of the first row, as text; empty if there is none or it is null. */
    static Optional<String> text(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            return rows.next() ? Optional.ofNullable(rows.getString(1)) : Optional.empty();
        }
    }

    static Optional<LogPosition> position(Connection connection, String sql) throws SQLException {
        return text(connection, sql).map(LogPosition::parse);
    }

    static boolean truth(Connection connection, String sql) throws SQLException {
        return text(connection, sql).filter("t"::equals).isPresent();
    }
}
