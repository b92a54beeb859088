package io.understudy.storage.mariadb;

import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.StandbyProgress;
import io.understudy.text.Phrase;
import java.sql.SQLException;
import java.time.Duration;

/** Compares GTID positions. The lag in seconds says nothing about a transaction that has begun. */
record MariaDbStandbyProgress(Connections own, Connections standby) implements StandbyProgress {

    private static final Duration ANSWER = Duration.ofSeconds(2);

    @Override
    public Mark written() throws DatabaseException {
        return mark(position(own, "SELECT @@gtid_binlog_pos position", "position"));
    }

    @Override
    public Mark received() throws DatabaseException {
        return mark(position(standby, "SHOW SLAVE STATUS", "Gtid_IO_Pos"));
    }

    private Mark mark(GtidPosition target) {
        return () ->
                position(standby, "SELECT @@gtid_slave_pos position", "position").covers(target);
    }

    private static GtidPosition position(Connections server, String sql, String column)
            throws DatabaseException {
        try {
            return server.rows(ANSWER, sql).stream()
                    .findFirst()
                    .map(row -> GtidPosition.parse(row.get(column)))
                    .orElseThrow(() -> new SQLException("replication is not configured"));
        } catch (SQLException e) {
            throw new DatabaseException(Phrase.cause(e), e);
        }
    }

    /** The connections are the engine's. */
    @Override
    public void close() {}
}
