package io.understudy.storage.postgresql;

import io.understudy.storage.replica.ConnectionPool;
import io.understudy.storage.snapshot.Sql;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * Fills a temporary table, but only after the application has rolled back: an idle server must
 * write no WAL.
 */
final class TrialWrite implements ConnectionPool.Work<Void> {
    private final String database;
    private long rollbacksAtLastSuccess;

    TrialWrite(String database) {
        this.database = database;
    }

    @Override
    public Void with(Connection connection) throws SQLException {
        long rollbacks = rollbacks(connection);
        if (rollbacks != rollbacksAtLastSuccess) {
            Sql.execute(
                    connection,
                    "BEGIN; SET LOCAL statement_timeout = '5s'; CREATE TEMPORARY TABLE understudy_write_check AS SELECT 1; ROLLBACK");
            rollbacksAtLastSuccess = rollbacks;
        }
        return null;
    }

    private long rollbacks(Connection connection) throws SQLException {
        try (PreparedStatement statement =
                connection.prepareStatement(
                        "SELECT xact_rollback FROM pg_stat_database WHERE datname = ?")) {
            statement.setString(1, database);
            try (ResultSet rows = statement.executeQuery()) {
                return rows.next() ? rows.getLong(1) : 0;
            }
        }
    }
}
