package io.understudy.storage.mariadb.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.storage.snapshot.Access;
import io.understudy.storage.snapshot.Beside;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.storage.snapshot.SnapshotsContract;
import io.understudy.storage.snapshot.server.RealMaria;
import io.understudy.testsupport.Timing;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** MariaDB of this host. */
@Tag("servers")
@Tag("full")
class MariaDbSnapshotsTest extends SnapshotsContract {

    private final RealMaria server;

    MariaDbSnapshotsTest() throws Exception {
        super(new RealMaria());
        server = (RealMaria) place;
    }

    /** Does what only an administrator may. */
    private void root(String... commands) throws SQLException {
        try (Connection root = server.connect("", "root", "");
                Statement statement = root.createStatement()) {
            for (String command : commands) {
                statement.execute(command);
            }
        }
    }

    @Test
    void aDumpThatTheServerEndsIsNoDump() throws Exception {
        assertCutDumpIsTold(
                "INSERT INTO big SELECT repeat('x', 1000) FROM seq_1_to_20000",
                user -> {
                    try (Connection root = server.connect("", "root", "");
                            Statement statement = root.createStatement()) {
                        statement.execute("KILL USER `" + user + "`");
                    }
                });
    }

    @Test
    void viewsAndTriggersOfBothGenerationsComeAndGo() throws Exception {
        server.create("made_db");
        Access access = server.access("made_db");
        generation("made_db", 1);
        server.run("made_db", "CREATE VIEW older AS SELECT v FROM left_half");
        copy(engine, access, Beside.INCOMING);
        server.run(
                "made_db",
                "DROP VIEW older",
                "CREATE VIEW newer AS SELECT v FROM left_half",
                "CREATE TRIGGER t BEFORE INSERT ON left_half FOR EACH ROW SET NEW.v = 7");
        engine.swap(access, client -> {});
        String made =
                "SELECT concat((SELECT group_concat(table_name) FROM information_schema.views"
                        + " WHERE table_schema = database()), (SELECT count(*)"
                        + " FROM information_schema.triggers WHERE trigger_schema = database()))";
        assertEquals("older0", server.ask("made_db", made));
        engine.back(access, client -> {});
        assertEquals("newer1", server.ask("made_db", made));
    }

    @Test
    void whatBelongsToAnotherUserBecomesTheOwnersWhereItMayNotBeGivenAway() throws Exception {
        server.create("foreign_db");
        generation("foreign_db", 1);
        try (Connection root = server.connect("foreign_db", "root", "");
                Statement statement = root.createStatement()) {
            statement.execute("CREATE VIEW roots AS SELECT v FROM left_half");
        }
        Access access = server.access("foreign_db");
        copy(engine, access, Beside.INCOMING);
        engine.swap(access, client -> {});
        assertEquals("1", server.ask("foreign_db", "SELECT v FROM roots"));
        assertEquals(
                "foreign_db@%",
                server.ask(
                        "foreign_db",
                        "SELECT definer FROM information_schema.views WHERE table_name = 'roots'"));
    }

    @Test
    void aRestoreGoesOnWithinSecondsWhileAReaderKeepsATransactionOpen() throws Exception {
        server.create("open_db");
        root("GRANT PROCESS, CONNECTION ADMIN ON *.* TO open_db");
        Access access = server.access("open_db");
        generation("open_db", 1);
        server.run(
                "open_db",
                "CREATE TRIGGER t BEFORE INSERT ON left_half FOR EACH ROW SET NEW.v = 7");
        copy(engine, access, Beside.INCOMING);
        engine.swap(access, client -> {});
        copy(engine, access, Beside.INCOMING);
        try (Connection reader = server.connect("open_db", "root", "");
                Statement statement = reader.createStatement()) {
            reader.setAutoCommit(false);
            statement.executeQuery("SELECT * FROM left_half").close();
            List<String> ended = new ArrayList<>();
            long began = System.nanoTime();
            engine.swap(access, ended::add);
            Timing.recordSince(
                    "MariaDB swap beside an open transaction", began, Duration.ofSeconds(20));
            assertTrue(ended.get(0).startsWith("user 'root' from "), ended::toString);
            assertThrows(SQLException.class, () -> statement.execute("SELECT 1"));
        }
        assertEquals(
                "t",
                server.ask(
                        "open_db",
                        "SELECT group_concat(trigger_name) FROM"
                                + " information_schema.triggers WHERE trigger_schema = database()"));
    }

    @Test
    void aReaderThatMayNotBeEndedIsToldWithTheMissingGrantAndTheLiveOneStaysWhole()
            throws Exception {
        server.create("kept_db");
        Access access = server.access("kept_db");
        generation("kept_db", 1);
        server.run(
                "kept_db",
                "CREATE TRIGGER t BEFORE INSERT ON right_half FOR EACH ROW SET NEW.v = 7");
        copy(engine, access, Beside.INCOMING);
        generation("kept_db", 2);
        server.run(
                "kept_db",
                "CREATE TRIGGER t BEFORE INSERT ON right_half FOR EACH ROW SET NEW.v = 7");
        try (Connection reader = server.connect("kept_db", "root", "");
                Statement statement = reader.createStatement()) {
            reader.setAutoCommit(false);
            statement.executeQuery("SELECT * FROM left_half").close();
            EngineException said =
                    assertThrows(EngineException.class, () -> engine.swap(access, client -> {}));
            assertTrue(
                    said.next()
                            .toString()
                            .contains("GRANT PROCESS, CONNECTION ADMIN ON *.* TO `kept_db`@`%`"),
                    said.next()::toString);
            assertEquals("22", generation("kept_db"));
            assertEquals(
                    "1",
                    server.ask(
                            "kept_db",
                            "SELECT count(*) FROM information_schema.triggers"
                                    + " WHERE trigger_schema = database()"));
        }
        engine.swap(access, client -> {});
        assertEquals("11", generation("kept_db"));
    }

    @Test
    void saysWhetherTheUserMayMakeDatabasesBesideTheLiveOne() throws Exception {
        server.create("lent_db");
        Access access = server.access("lent_db");
        String ending = "GRANT PROCESS, CONNECTION ADMIN ON *.* TO `lent_db`@`%`;";
        assertEquals(List.of(ending), engine.facts(access).grants());
        root("CREATE FUNCTION lent_db.f() RETURNS INT DETERMINISTIC RETURN 1", ending);
        assertEquals(
                List.of("GRANT SELECT ON mysql.proc TO `lent_db`@`%`;"),
                engine.facts(access).grants());
        assertEquals(false, engine.facts(access).creates());
        root("DROP FUNCTION lent_db.f");
        root(
                "REVOKE ALL ON `lent\\_db%`.* FROM lent_db",
                "CREATE ROLE copies",
                "GRANT ALL ON `lent\\_%`.* TO copies",
                "GRANT copies TO lent_db");
        assertEquals(false, engine.facts(access).creates());
        root("SET DEFAULT ROLE copies FOR lent_db");
        assertEquals(true, engine.facts(access).creates());
    }

    @Test
    void anAccountThatHasNoPasswordIsNotToldToCorrectIt() throws Exception {
        server.create("socket_db");
        root("ALTER USER socket_db IDENTIFIED VIA unix_socket");
        EngineException said =
                assertThrows(EngineException.class, () -> engine.facts(server.access("socket_db")));
        assertTrue(said.next().toString().contains("CREATE USER"), said.next()::toString);
    }

    @Test
    void aClientThatReadOldRowsDoesNotGoOnWithNewOnes() throws Exception {
        server.create("mixed_db");
        Access access = server.access("mixed_db");
        generation("mixed_db", 1);
        copy(engine, access, Beside.INCOMING);
        generation("mixed_db", 2);
        try (Connection reader = server.connect("mixed_db");
                Statement statement = reader.createStatement()) {
            statement.executeQuery("SELECT v FROM left_half").close();
            engine.swap(access, client -> {});
            assertThrows(
                    SQLException.class, () -> statement.executeQuery("SELECT v FROM right_half"));
        }
    }
}
