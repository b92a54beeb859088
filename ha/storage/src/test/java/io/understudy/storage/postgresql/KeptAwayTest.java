package io.understudy.storage.postgresql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.database.ReplicationMode;
import io.understudy.core.lease.Epoch;
import io.understudy.host.Wait;
import io.understudy.host.process.StopMode;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.Progress;
import io.understudy.storage.replica.StandbyResult;
import io.understudy.storage.snapshot.Sql;
import io.understudy.testsupport.FreePorts;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.PGConnection;
import org.postgresql.replication.LogSequenceNumber;

/** A healthy standby whose stream cannot come for a while. */
@Tag("servers")
class KeptAwayTest {

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final Epoch FIRST = new Epoch(2);
    private static final Epoch SECOND = new Epoch(4);
    private static final int PORT = FreePorts.next();

    @TempDir(factory = QuickDirectory.class)
    Path directory;

    @Test
    void isNotCopiedAnewThoughItsControlFileKnowsOnlyTheFormerTimeline() throws Exception {
        PostgresBinaries binaries = SharedBinaries.get();
        directory.toFile().setExecutable(true, false);
        try (DatabasePair pair = new DatabasePair(directory, binaries, PORT)) {
            DatabasePair.Side alpha = pair.alpha;
            DatabasePair.Side beta = pair.beta;
            alpha.engine.primary(FIRST, ReplicationMode.ASYNCHRONOUS, true, LIMIT);
            alpha.execute("CREATE TABLE t (id int)");
            beta.engine.standby(FIRST, alpha.asUpstream(), LIMIT, Progress.ignored());
            alpha.engine.stop(FIRST, StopMode.ORDERLY, LIMIT);
            beta.engine.primary(SECOND, ReplicationMode.ASYNCHRONOUS, false, LIMIT);
            assertFalse(follow(alpha, beta, LIMIT).seeded());
            beta.execute("INSERT INTO t VALUES (1)");
            Wait.until("the row", LIMIT, () -> "1".equals(alpha.ask("SELECT max(id) FROM t")));
            assertEquals(1, ControlFile.read(alpha.root().resolve("data")).timeline());

            try (Sessions log = Sessions.ownLog(beta.place);
                    Connection other = log.open(LIMIT)) {
                // It answers nothing, and is not to be sent away for that.
                Sql.execute(other, "SET wal_sender_timeout = 0");
                Wait.until("its place taken", LIMIT, () -> takesThePlaceOfAlpha(beta, other));
                DatabaseException late =
                        assertThrows(
                                DatabaseException.class,
                                () -> follow(alpha, beta, Duration.ofSeconds(2)));
                assertTrue(late.getMessage().contains("no progress"), late.getMessage());
            }
            assertFalse(follow(alpha, beta, LIMIT).seeded());
            beta.execute("INSERT INTO t VALUES (2)");
            Wait.until("the next", LIMIT, () -> "2".equals(alpha.ask("SELECT max(id) FROM t")));
        }
    }

    private static StandbyResult follow(
            DatabasePair.Side side, DatabasePair.Side primary, Duration limit) throws Exception {
        return side.engine.standby(SECOND, primary.asUpstream(), limit, Progress.ignored());
    }

    /** One slot has one reader: as long as this one reads, the standby is kept away. */
    private static boolean takesThePlaceOfAlpha(DatabasePair.Side beta, Connection other)
            throws SQLException {
        String end =
                "SELECT pg_current_wal_flush_lsn() FROM (SELECT"
                        + " count(pg_terminate_backend(active_pid, 1000))"
                        + " FROM pg_replication_slots WHERE active_pid IS NOT NULL) ended";
        String from;
        try (Sessions own = Sessions.own(beta.place)) {
            from = own.run(LIMIT, connection -> Queries.text(connection, end)).orElseThrow();
        }
        try {
            other.unwrap(PGConnection.class)
                    .getReplicationAPI()
                    .replicationStream()
                    .physical()
                    .withSlotName("understudy_alpha")
                    .withStartPosition(LogSequenceNumber.valueOf(from))
                    .start();
            return true;
        } catch (SQLException taken) {
            return false;
        }
    }
}
