package io.understudy.storage.postgresql;

import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.storage.replica.StandbyProgress;
import java.sql.SQLException;
import java.time.Duration;

/** Compares log positions, on a connection to the standby that stays open until it is closed. */
final class PostgresStandbyProgress implements StandbyProgress {

    /** The first encrypted connection of a process is slow. */
    private static final Duration ANSWER = Duration.ofSeconds(3);

    private final Sessions own;
    private final Sessions standby;

    PostgresStandbyProgress(DatabasePlace place, Sessions own) {
        this.own = own;
        this.standby = Sessions.other(place, place.peerAddresses().get(), place.port());
    }

    @Override
    public Mark written() throws DatabaseException {
        return mark(position(own, "SELECT pg_current_wal_flush_lsn()"));
    }

    @Override
    public Mark received() throws DatabaseException {
        return mark(position(standby, "SELECT pg_last_wal_receive_lsn()"));
    }

    private Mark mark(LogPosition target) {
        return () -> !target.isAfter(position(standby, "SELECT pg_last_wal_replay_lsn()"));
    }

    private static LogPosition position(Sessions server, String sql) throws DatabaseException {
        try {
            return server.run(ANSWER, connection -> Queries.position(connection, sql))
                    .orElseThrow(() -> new SQLException("replication has not started"));
        } catch (SQLException e) {
            throw new DatabaseException(Sessions.words(e), e);
        }
    }

    @Override
    public void close() {
        standby.close();
    }
}
