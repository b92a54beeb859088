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
        return mark(position(own, "@@gtid_binlog_pos"));
    }

    @Override
    public Mark received() throws DatabaseException {
        try {
            return mark(
                    GtidPosition.parse(
                            ReplicaStatus.of(standby, ANSWER)
                                    .orElseThrow(
                                            () -> new SQLException("replication is not configured"))
                                    .received()));
        } catch (SQLException e) {
            throw new DatabaseException(Phrase.cause(e), e);
        }
    }

    private Mark mark(GtidPosition target) {
        return () -> position(standby, "@@gtid_slave_pos").covers(target);
    }

    private static GtidPosition position(Connections server, String variable)
            throws DatabaseException {
        try {
            return GtidPosition.parse(
                    server.rows(ANSWER, server.translate("SELECT " + variable + " position"))
                            .get(0)
                            .get("position"));
        } catch (SQLException e) {
            throw new DatabaseException(Phrase.cause(e), e);
        }
    }

    /** The connections are the engine's. */
    @Override
    public void close() {}
}
