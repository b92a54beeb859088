package io.understudy.storage.postgresql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.database.ReplicationMode;
import io.understudy.core.lease.Epoch;
import io.understudy.host.Wait;
import io.understudy.storage.replica.Progress;
import io.understudy.storage.replica.Upstream;
import io.understudy.testsupport.FreePorts;
import io.understudy.testsupport.Timing;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A standby that streams by one network, and by the other when that is lost. */
@Tag("servers")
class TwoPathsTest {

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final Epoch EPOCH = new Epoch(2);
    private static final int PORT = FreePorts.next();

    /** On which nobody listens. */
    private static final String NOWHERE = "127.83.0.99";

    @TempDir(factory = QuickDirectory.class)
    Path directory;

    private static Upstream at(DatabasePair.Side side, String... hosts) {
        return new Upstream(side.member.name(), List.of(hosts), PORT);
    }

    private static String streamsFrom(DatabasePair.Side standby) throws SQLException {
        try (Sessions own = Sessions.own(standby.place)) {
            return own.run(
                    Duration.ofSeconds(2),
                    connection ->
                            Queries.text(
                                            connection,
                                            "SELECT sender_host FROM pg_stat_wal_receiver"
                                                    + " WHERE status = 'streaming'")
                                    .orElse(""));
        }
    }

    @Test
    void theStreamMovesAndNobodyIsLetGo() throws Exception {
        PostgresBinaries binaries = SharedBinaries.get();
        directory.toFile().setExecutable(true, false);
        try (DatabasePair pair = new DatabasePair(directory, binaries, PORT)) {
            DatabasePair.Side alpha = pair.alpha;
            DatabasePair.Side beta = pair.beta;
            String main = alpha.member.address();
            String direct = DatabasePair.direct(alpha.member);
            alpha.engine.primary(EPOCH, ReplicationMode.ASYNCHRONOUS, true, LIMIT);
            beta.engine.standby(EPOCH, at(alpha, direct, main), LIMIT, Progress.ignored());
            assertEquals(direct, streamsFrom(beta));
            String clients = Files.readString(alpha.root().resolve("settings/pg_hba.conf"));
            for (String from : List.of(beta.member.address(), DatabasePair.direct(beta.member))) {
                assertTrue(clients.contains("replicator " + from + "/32 scram"), clients);
            }
            alpha.engine.replicate(EPOCH, ReplicationMode.SYNCHRONOUS, LIMIT);
            alpha.execute("CREATE TABLE t (id int)");

            beta.engine.pathsChanged(at(alpha, main, direct), Optional.of(direct));
            alpha.engine.pathsChanged(
                    at(beta, beta.member.address()), Optional.of(DatabasePair.direct(beta.member)));
            long began = System.nanoTime();
            alpha.execute("INSERT INTO t VALUES (1)");
            Timing.recordSince(
                    "commit while replication changes its path", began, Duration.ofSeconds(3));
            Wait.until("by the other", LIMIT, () -> streamsFrom(beta).equals(main));
            assertTrue(alpha.engine.observe().standbyAttached());
            assertEquals(ReplicationMode.SYNCHRONOUS, alpha.engine.observe().replication());

            beta.engine.pathsChanged(at(alpha, direct, main), Optional.empty());
            Wait.until("back again", LIMIT, () -> streamsFrom(beta).equals(direct));
            alpha.execute("INSERT INTO t VALUES (2)");
            assertEquals("2", beta.ask("SELECT count(*) FROM t"));
        }
    }

    @Test
    void anAddressWhereNobodyListensIsPassedOver() throws Exception {
        PostgresBinaries binaries = SharedBinaries.get();
        directory.toFile().setExecutable(true, false);
        try (DatabasePair pair = new DatabasePair(directory, binaries, PORT)) {
            DatabasePair.Side alpha = pair.alpha;
            DatabasePair.Side beta = pair.beta;
            String main = alpha.member.address();
            alpha.engine.primary(EPOCH, ReplicationMode.ASYNCHRONOUS, true, LIMIT);
            beta.engine.standby(EPOCH, at(alpha, NOWHERE, main), LIMIT, Progress.ignored());
            assertEquals(main, streamsFrom(beta));
        }
    }
}
