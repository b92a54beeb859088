package io.understudy.storage.postgresql.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.storage.snapshot.Access;
import io.understudy.storage.snapshot.Beside;
import io.understudy.storage.snapshot.Snapshots;
import io.understudy.storage.snapshot.SnapshotsContract;
import io.understudy.storage.snapshot.server.RealPostgres;
import io.understudy.testsupport.Timing;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Clients of a cold copy when a restore replaces it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("servers")
@Tag("full")
class PostgresSwapTest {

    private final RealPostgres server;
    private final Snapshots engine;

    PostgresSwapTest() throws Exception {
        server = new RealPostgres();
        engine = server.engine();
    }

    @AfterAll
    void end() throws Exception {
        server.close();
    }

    private Access copied(String name) throws Exception {
        server.create(name);
        server.run(name, "CREATE TABLE t (i int)", "INSERT INTO t VALUES (1)");
        Access access = server.access(name);
        SnapshotsContract.copy(engine, access, Beside.INCOMING);
        return access;
    }

    @Test
    void aTransactionThatWasLeftOpenIsEndedWithinSeconds() throws Exception {
        Access access = copied("open_db");
        try (Connection reader = server.connect("open_db");
                Statement statement = reader.createStatement()) {
            reader.setAutoCommit(false);
            statement.executeQuery("SELECT * FROM t").close();
            List<String> ended = new ArrayList<>();
            long began = System.nanoTime();
            engine.swap(access, ended::add);
            Timing.recordSince(
                    "PostgreSQL swap beside an open transaction", began, Duration.ofSeconds(30));
            assertEquals(1, ended.size(), ended::toString);
            assertTrue(ended.get(0).startsWith("user 'open_db' from "), ended::toString);
            assertThrows(SQLException.class, () -> statement.execute("SELECT 1"));
        }
        assertEquals("1", server.ask("open_db", "SELECT i FROM t"));
    }

    @Test
    void aShortQuestionIsAnsweredBeforeItsClientIsDisconnected() throws Exception {
        Access access = copied("asked_db");
        ExecutorService one = Executors.newSingleThreadExecutor();
        try {
            Future<String> answer =
                    one.submit(() -> server.ask("asked_db", "SELECT i FROM t, pg_sleep(1)"));
            long begun = System.nanoTime();
            while (!server.ask(
                            "postgres",
                            "SELECT count(*) FROM pg_stat_activity"
                                    + " WHERE query LIKE '%pg_sleep(1)' AND state = 'active'")
                    .equals("1")) {
                if (System.nanoTime() - begun > TimeUnit.SECONDS.toNanos(60)) {
                    throw new AssertionError("the question does not begin");
                }
            }
            engine.swap(access, client -> {});
            assertEquals("1", answer.get(60, TimeUnit.SECONDS));
        } finally {
            one.shutdownNow();
        }
    }
}
