package io.understudy.storage.postgresql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.database.ReplicationMode;
import io.understudy.core.lease.Epoch;
import io.understudy.host.Wait;
import io.understudy.host.process.StopMode;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.storage.replica.Progress;
import io.understudy.storage.replica.StandbyResult;
import io.understudy.storage.snapshot.Sql;
import io.understudy.testsupport.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Properties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Databases whose nodes have another secret than when they were made. */
@Tag("servers")
class RolePasswordsTest {

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final int PORT = FreePorts.next();
    private static final String COUNT = "SELECT count(*) FROM rows";

    @TempDir(factory = QuickDirectory.class)
    Path directory;

    @Test
    void aPairServesOnAfterItsSecretWasChangedWhicheverCopyComesFirst() throws Exception {
        PostgresBinaries binaries = SharedBinaries.get();
        String first;
        try (DatabasePair pair = new DatabasePair(directory, binaries, PORT, "first-")) {
            pair.alpha.engine.primary(new Epoch(2), ReplicationMode.ASYNCHRONOUS, true, LIMIT);
            pair.alpha.execute("CREATE TABLE rows AS SELECT 1 AS id");
            follow(pair, 2);
            first = password(pair.alpha);
            stop(pair, 2);
        }
        try (DatabasePair pair = new DatabasePair(directory, binaries, PORT, "second-")) {
            pair.alpha.engine.primary(new Epoch(4), ReplicationMode.ASYNCHRONOUS, false, LIMIT);
            assertNotEquals(first, password(pair.alpha));
            assertEquals("1", pair.alpha.ask(COUNT));
            assertFalse(follow(pair, 4).seeded(), "the other copy needs nothing but the log");
            pair.alpha.execute("INSERT INTO rows VALUES (2)");
            pair.alpha.engine.replicate(new Epoch(4), ReplicationMode.SYNCHRONOUS, LIMIT);
            stop(pair, 4);
        }
        try (DatabasePair pair = new DatabasePair(directory, binaries, PORT, "third-")) {
            pair.beta.engine.primary(new Epoch(6), ReplicationMode.ASYNCHRONOUS, false, LIMIT);
            assertEquals("2", pair.beta.ask(COUNT));
        }
    }

    @Test
    void aStandbyThatHasNotComeToItsPasswordsTakesOver() throws Exception {
        PostgresBinaries binaries = SharedBinaries.get();
        String role = DatabasePlace.SUPERUSER;
        String sessions = " FROM pg_stat_activity WHERE pid <> pg_backend_pid() AND usename = ";
        String end = "SELECT pg_terminate_backend(pid)" + sessions + "'" + role + "'";
        try (DatabasePair pair = new DatabasePair(directory, binaries, PORT, "first-")) {
            pair.alpha.engine.primary(new Epoch(2), ReplicationMode.ASYNCHRONOUS, true, LIMIT);
            pair.alpha.execute("CREATE TABLE rows AS SELECT 1 AS id");
            follow(pair, 2);
            String other = "ALTER ROLE " + role + " PASSWORD 'former'";
            assertTrue(isDone(pair.alpha, "first-superuser", other));
            Wait.until("the other password", LIMIT, () -> isDone(pair.beta, "former", end));
            // Each look finds that one more of the sessions that were open has ended.
            for (int i = 0; i < 4; i++) {
                pair.beta.engine.observe();
            }
            pair.alpha.engine.stop(new Epoch(2), StopMode.KILL, LIMIT);
            pair.beta.engine.primary(new Epoch(4), ReplicationMode.ASYNCHRONOUS, false, LIMIT);
            assertEquals("1", pair.beta.ask(COUNT));
        }
    }

    /** Does something as the node itself; returns whether it was let in. */
    private static boolean isDone(DatabasePair.Side side, String password, String sql) {
        Properties properties = new Properties();
        properties.setProperty("user", DatabasePlace.SUPERUSER);
        properties.setProperty("password", password);
        String url = "jdbc:postgresql://" + side.member.address() + ":" + side.port + "/postgres";
        try (Connection connection = new org.postgresql.Driver().connect(url, properties)) {
            Sql.execute(connection, sql);
            return true;
        } catch (SQLException refused) {
            return false;
        }
    }

    private static StandbyResult follow(DatabasePair pair, long epoch) throws Exception {
        return pair.beta.engine.standby(
                new Epoch(epoch), pair.alpha.asUpstream(), LIMIT, Progress.ignored());
    }

    private static void stop(DatabasePair pair, long epoch) throws Exception {
        pair.alpha.engine.stop(new Epoch(epoch), StopMode.ORDERLY, LIMIT);
        pair.beta.engine.stop(new Epoch(epoch), StopMode.ORDERLY, LIMIT);
    }

    private static String password(DatabasePair.Side side) throws Exception {
        return Files.readString(side.engine.access().passwordFile().orElseThrow());
    }
}
