package io.understudy.storage.postgresql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.core.database.ReplicationMode;
import io.understudy.core.lease.Epoch;
import io.understudy.host.process.StopMode;
import io.understudy.storage.replica.Progress;
import io.understudy.testsupport.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The packaged PostgreSQL on one node, and one that the host's owner installed on the other. */
@Tag("servers")
@Tag("full")
class TwoBuildsTest {

    /** Names the directory of a PostgreSQL 18 for this test. */
    private static final String VARIABLE = "UNDERSTUDY_TEST_POSTGRESQL";

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final int PORT = FreePorts.next();

    /** Where PostgreSQL notes by which rules it sorted, and what the present build's are. */
    private static final String OTHER_ORDER =
            "SELECT count(*) FROM pg_database WHERE datcollversion <>"
                    + " pg_database_collation_actual_version(oid)";

    @TempDir(factory = QuickDirectory.class)
    Path directory;

    @Test
    void eachOpensWhatTheOtherWrote() throws Exception {
        String own =
                Stream.of(System.getenv(VARIABLE), "/usr/lib/postgresql/18")
                        .filter(home -> home != null && Files.isDirectory(Path.of(home)))
                        .findFirst()
                        .orElse("/opt/understudy-test-tools/postgresql");
        assumeTrue(
                Files.exists(Path.of(own, "bin/postgres")),
                "there is no PostgreSQL 18 in " + own + "; name one by " + VARIABLE);
        PostgresBinaries packaged = PostgresBinaries.unpacked(directory);
        PostgresBinaries hosts = PostgresBinaries.of(Optional.of(own), directory);
        directory.toFile().setExecutable(true, false);
        try (DatabasePair pair = new DatabasePair(directory, packaged, hosts, PORT)) {
            DatabasePair.Side from = pair.alpha;
            DatabasePair.Side to = pair.beta;
            Epoch epoch = new Epoch(2);
            from.engine.primary(epoch, ReplicationMode.ASYNCHRONOUS, true, LIMIT);
            from.execute("CREATE TABLE t (id int, words text)");
            from.execute("CREATE INDEX ON t (words)");
            from.execute("CREATE INDEX ON t (upper(words))");
            to.engine.standby(epoch, from.asUpstream(), LIMIT, Progress.ignored());
            for (int moves = 1; moves <= 2; moves++) {
                from.engine.replicate(epoch, ReplicationMode.SYNCHRONOUS, LIMIT);
                from.execute(
                        "INSERT INTO t SELECT i, chr(33 + i) || 'é' || i"
                                + " FROM generate_series(1, 2000) i");
                from.engine.stop(epoch, StopMode.ORDERLY, LIMIT);
                epoch = new Epoch(epoch.value() + 1);
                to.engine.primary(epoch, ReplicationMode.ASYNCHRONOUS, false, LIMIT);
                // As it is: nothing has to be copied for the sake of the build.
                assertFalse(
                        from.engine
                                .standby(epoch, to.asUpstream(), LIMIT, Progress.ignored())
                                .seeded());
                DatabasePair.Side former = from;
                from = to;
                to = former;
                assertEquals(Integer.toString(moves * 2000), from.ask("SELECT count(*) FROM t"));
                assertEquals("0", from.ask(OTHER_ORDER));
            }
        }
    }
}
