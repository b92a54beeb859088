package io.understudy.storage.postgresql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.database.ReplicationMode;
import io.understudy.core.lease.Epoch;
import io.understudy.host.Wait;
import io.understudy.host.process.StopMode;
import io.understudy.storage.replica.Progress;
import io.understudy.storage.snapshot.Sql;
import io.understudy.testsupport.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A pair taken apart: both copies go their own way, with every row. */
@Tag("servers")
class LeftBehindTest {

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final int PORT = FreePorts.next();
    private static final int OWN_PORT = FreePorts.next();

    @TempDir(factory = QuickDirectory.class)
    Path directory;

    @Test
    void bothCopiesGoTheirOwnWay() throws Exception {
        PostgresBinaries binaries = SharedBinaries.get();
        directory.toFile().setExecutable(true, false);
        try (DatabasePair pair = new DatabasePair(directory, binaries, PORT)) {
            DatabasePair.Side alpha = pair.alpha;
            DatabasePair.Side beta = pair.beta;
            Epoch epoch = new Epoch(2);
            alpha.engine.primary(epoch, ReplicationMode.ASYNCHRONOUS, true, LIMIT);
            beta.engine.standby(epoch, alpha.asUpstream(), LIMIT, Progress.ignored());
            alpha.engine.replicate(epoch, ReplicationMode.SYNCHRONOUS, LIMIT);
            alpha.execute("CREATE TABLE t (id int)");
            alpha.execute("INSERT INTO t VALUES (1)");

            alpha.partner = Optional.empty();
            alpha.engine.partnerChanged();
            assertTrue(hba(alpha).contains("replicator"), "relaxed before it was on record");
            alpha.engine.replicate(epoch, ReplicationMode.ASYNCHRONOUS, LIMIT);
            assertFalse(hba(alpha).contains("replicator"));
            alpha.execute("INSERT INTO t VALUES (2)");
            Wait.until(
                    "no log kept for beta",
                    LIMIT,
                    () -> alpha.ask("SELECT count(*) FROM pg_replication_slots").equals("0"));

            beta.engine.stop(epoch, StopMode.ORDERLY, LIMIT);
            beta.engine.close();
            beta.engine.leaveBehind(false);
            Path aside = beta.root().resolveSibling("aside");
            Files.move(beta.root(), aside);
            startsByItself(aside, beta.member.address());

            alpha.partner = Optional.of(beta.member);
            alpha.engine.partnerChanged();
            assertTrue(hba(alpha).contains("replicator"));
            assertEquals(
                    "understudy_beta", alpha.ask("SELECT slot_name FROM pg_replication_slots"));
        }
    }

    private static String hba(DatabasePair.Side side) throws Exception {
        return Files.readString(side.root().resolve("settings/pg_hba.conf"));
    }

    /** Starts a copy that has row 1 in table t by its script, and writes to it. */
    static void startsByItself(Path copy, String host) throws Exception {
        Process script =
                new ProcessBuilder("./start-by-hand.sh", Integer.toString(OWN_PORT))
                        .directory(copy.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(copy.resolve("start.log").toFile())
                        .start();
        try {
            Wait.until("writable copy", LIMIT, () -> writes(copy, host));
        } finally {
            script.destroy();
            assertTrue(script.waitFor(10, TimeUnit.SECONDS), "the script ends with its server");
        }
    }

    private static boolean writes(Path copy, String host) {
        Properties properties = new Properties();
        properties.setProperty("user", DatabasePair.NAME);
        properties.setProperty("sslmode", "disable");
        properties.setProperty("connectTimeout", "1");
        try {
            properties.setProperty("password", Files.readString(copy.resolve("password")).strip());
            try (Connection connection =
                    new org.postgresql.Driver()
                            .connect(
                                    "jdbc:postgresql://"
                                            + host
                                            + ":"
                                            + OWN_PORT
                                            + "/"
                                            + DatabasePair.NAME,
                                    properties)) {
                Sql.execute(connection, "INSERT INTO t VALUES (3)");
                return Queries.text(connection, "SELECT min(id) FROM t")
                        .filter("1"::equals)
                        .isPresent();
            }
        } catch (SQLException | java.io.IOException notYet) {
            return false;
        }
    }
}
