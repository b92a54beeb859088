package io.understudy.storage.mariadb.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.storage.snapshot.Access;
import io.understudy.storage.snapshot.Beside;
import io.understudy.storage.snapshot.Dump;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.storage.snapshot.LoadingDump;
import io.understudy.storage.snapshot.Snapshots;
import io.understudy.storage.snapshot.SnapshotsContract;
import io.understudy.storage.snapshot.server.RealMaria;
import io.understudy.text.Phrase;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** A MariaDB database arrives whole and unchanged on a standby that never had it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("servers")
@Tag("full")
class WholeCopyTest {

    private final RealMaria server;
    private final Snapshots engine;

    WholeCopyTest() throws Exception {
        server = new RealMaria();
        engine = server.engine();
    }

    @AfterAll
    void end() throws Exception {
        server.close();
    }

    /** Does what only an administrator may, in a database. */
    private void root(String database, String... commands) throws SQLException {
        try (Connection root = server.connect(database, "root", "");
                Statement statement = root.createStatement()) {
            statement.setEscapeProcessing(false);
            for (String command : commands) {
                statement.execute(command);
            }
        }
    }

    /**
     * Copies a database to where there is none of that name.
     *
     * @param missing what an administrator does so that the standby lacks something else too
     * @return what is told of the copy
     */
    private List<String> copyToAnother(String name, String... missing) throws Exception {
        Access access = server.access(name);
        byte[] set;
        Map<String, Long> rows;
        try (Dump dump = engine.dump(access)) {
            set = dump.content().readAllBytes();
            rows = dump.finish();
        }
        root("", "DROP DATABASE " + name);
        root("", missing);
        try (LoadingDump load = engine.load(access, Beside.INCOMING)) {
            load.content().write(set);
            load.finish();
            assertEquals(rows, engine.rows(access, Beside.INCOMING));
            engine.swap(access, client -> {});
            return load.lacks().stream().map(Phrase::toString).toList();
        }
    }

    /** Copies a database to another server; the answers must be the same there. */
    private void assertKept(String name, String... questions) throws Exception {
        List<String> before = answers(name, questions);
        assertEquals(List.of(), copyToAnother(name));
        assertEquals(before, answers(name, questions));
    }

    private List<String> answers(String name, String... questions) throws SQLException {
        List<String> answers = new java.util.ArrayList<>();
        for (String question : questions) {
            answers.add(server.ask(name, question));
        }
        return answers;
    }

    @Test
    void theHistoryOfATableArrivesWithItsTimes() throws Exception {
        server.create("history_db");
        server.run(
                "history_db",
                "CREATE TABLE cfg (id INT PRIMARY KEY, v VARCHAR(20)) WITH SYSTEM VERSIONING",
                "INSERT INTO cfg VALUES (1, 'old')",
                "UPDATE cfg SET v = 'new'",
                "INSERT INTO cfg VALUES (2, 'x')",
                "DELETE FROM cfg WHERE id = 2");
        String all =
                "SELECT group_concat(id, v, row_start, row_end ORDER BY row_start)"
                        + " FROM cfg FOR SYSTEM_TIME ALL";
        assertTrue(server.ask("history_db", all).contains("old"));
        assertKept("history_db", all, "SELECT group_concat(id, v) FROM cfg");
    }

    @Test
    void historyThatGoesByTransactionsIsToldToBeMissing() throws Exception {
        server.create("counted_db");
        server.run(
                "counted_db",
                "CREATE TABLE t (id INT, a BIGINT UNSIGNED GENERATED ALWAYS AS ROW START,"
                        + " b BIGINT UNSIGNED GENERATED ALWAYS AS ROW END,"
                        + " PERIOD FOR SYSTEM_TIME (a, b)) WITH SYSTEM VERSIONING",
                "INSERT INTO t (id) VALUES (1)",
                "UPDATE t SET id = 2");
        assertEquals(
                List.of("the history of its tables (that of t goes by transactions)"),
                copyToAnother("counted_db"));
        assertEquals("2", server.ask("counted_db", "SELECT group_concat(id) FROM t"));
    }

    @Test
    void whatTheAccountMayNotSeeIsToldWithTheMissingGrant() throws Exception {
        server.create("hidden_db");
        root(
                "hidden_db",
                "CREATE TABLE t (i INT)",
                "CREATE EVENT e ON SCHEDULE EVERY 1 DAY STARTS '2037-01-01' DO SELECT 1",
                "REVOKE EVENT ON `hidden\\_db%`.* FROM hidden_db");
        String grant = "GRANT ALL ON `hidden\\_db%`.* TO `hidden_db`@`%`;";
        assertEquals(
                List.of("objects that the backup user cannot see on the source (" + grant + ")"),
                copyToAnother("hidden_db", grant));
    }

    @Test
    void viewsAndInsertsWorkWhereTheirDefinerHasNoAccount() throws Exception {
        server.create("definer_db");
        root(
                "definer_db",
                "GRANT SET USER ON *.* TO definer_db",
                "CREATE USER ops@'192.0.2.%' IDENTIFIED BY 'x'",
                "GRANT ALL ON definer_db.* TO ops@'192.0.2.%'",
                "CREATE TABLE device (id INT)",
                "INSERT INTO device VALUES (1)",
                "CREATE DEFINER=ops@'192.0.2.%' VIEW seen AS SELECT count(*) AS n FROM device",
                "CREATE DEFINER=ops@'192.0.2.%' TRIGGER t BEFORE INSERT ON device"
                        + " FOR EACH ROW SET NEW.id = NEW.id + 1");
        copyToAnother("definer_db", "DROP USER ops@'192.0.2.%'");
        server.run("definer_db", "INSERT INTO device VALUES (5)");
        assertEquals("2", server.ask("definer_db", "SELECT n FROM seen"));
        assertEquals("6", server.ask("definer_db", "SELECT max(id) FROM device"));
    }

    @Test
    void aViewWhoseDefinerIsGoneIsCopiedAndABrokenOneStopsNothing() throws Exception {
        server.create("broken_db");
        root(
                "broken_db",
                "CREATE TABLE t (i INT, j INT)",
                "INSERT INTO t VALUES (1, 2)",
                "CREATE VIEW broken AS SELECT i FROM t",
                "ALTER TABLE t DROP COLUMN i",
                "CREATE DEFINER=nobody@nowhere VIEW orphan AS SELECT j FROM t");
        copyToAnother("broken_db");
        assertEquals("2", server.ask("broken_db", "SELECT j FROM orphan"));
        assertEquals(
                "orphan",
                server.ask(
                        "broken_db",
                        "SELECT group_concat(table_name) FROM information_schema.views"
                                + " WHERE table_schema = database()"));
    }

    @Test
    void aRoutineOfAnotherAccountArrivesOnceTheGrantIsGivenThatIsNamed() throws Exception {
        server.create("routine_db");
        root(
                "routine_db",
                "CREATE FUNCTION twice(a INT) RETURNS INT DETERMINISTIC RETURN 2 * a",
                "SET SESSION sql_mode = 'ORACLE'",
                "CREATE PACKAGE tools AS FUNCTION one RETURN INT; END",
                "CREATE PACKAGE BODY tools AS FUNCTION one RETURN INT AS BEGIN RETURN 1; END; END");
        EngineException said =
                assertThrows(
                        EngineException.class,
                        () -> engine.dump(server.access("routine_db")).close());
        String grant = "GRANT SELECT ON mysql.proc TO `routine_db`@`%`;";
        assertTrue(said.next().toString().contains(grant), said.next()::toString);
        root("", grant);
        copyToAnother("routine_db");
        assertEquals("8", server.ask("routine_db", "SELECT twice(4)"));
        assertEquals(
                "FUNCTION twice,PACKAGE tools,PACKAGE BODY tools",
                server.ask(
                        "routine_db",
                        "SELECT group_concat(routine_type, ' ', routine_name ORDER BY 1)"
                                + " FROM information_schema.routines"
                                + " WHERE routine_schema = database()"));
    }

    @Test
    void aDefaultFromASequenceGoesOnWithTheSequenceOfItsOwnDatabase() throws Exception {
        server.create("numbered_db");
        server.run(
                "numbered_db",
                "CREATE SEQUENCE s NOCACHE",
                "CREATE TABLE job (id BIGINT DEFAULT nextval(s), v TEXT DEFAULT"
                        + " 'nextval(`numbered_db`.`s`)')",
                "INSERT INTO job VALUES ()",
                "INSERT INTO job VALUES ()");
        copyToAnother("numbered_db");
        server.run("numbered_db", "INSERT INTO job VALUES ()");
        assertEquals(
                "1,2,3", server.ask("numbered_db", "SELECT group_concat(id ORDER BY id) FROM job"));
        assertEquals(
                "nextval(`numbered_db`.`s`)", server.ask("numbered_db", "SELECT max(v) FROM job"));
    }

    @Test
    void aRowArrivesThatIsLargerThanMaxAllowedPacketWhenItIsWrittenDown() throws Exception {
        server.create("firmware_db");
        server.run(
                "firmware_db",
                "CREATE TABLE firmware (id INT PRIMARY KEY, image LONGBLOB, notes LONGTEXT)",
                "INSERT INTO firmware VALUES (1, repeat(x'00', 12 * 1024 * 1024), 'zeros')",
                "INSERT INTO firmware SELECT 2, group_concat(unhex(sha2(seq, 512)) SEPARATOR ''),"
                        + " repeat('Größe ''日本''\\\\ \\n', 500000) FROM seq_1_to_10000");
        assertEquals("16777216", server.ask("firmware_db", "SELECT @@max_allowed_packet"));
        assertKept(
                "firmware_db",
                "SELECT group_concat(id, ' ', length(image), md5(image), length(notes),"
                        + " md5(notes)) FROM firmware");
    }

    @Test
    void aValueThatIsTooLargeForTheStandbyNamesTheSetting() throws Exception {
        server.create("small_db");
        server.run(
                "small_db",
                "CREATE TABLE firmware (image LONGBLOB)",
                "INSERT INTO firmware VALUES (repeat('x', 3 * 1024 * 1024))");
        try {
            EngineException said =
                    assertThrows(
                            EngineException.class,
                            () ->
                                    copyToAnother(
                                            "small_db", "SET GLOBAL max_allowed_packet = 1048576"));
            assertTrue(said.getMessage().contains("max_allowed_packet"), said::getMessage);
        } finally {
            root("", "SET GLOBAL max_allowed_packet = 16777216");
        }
    }

    @Test
    void whatBelongsToADatabaseBesideItsRowsArrives() throws Exception {
        server.create("odds_db");
        root("", "GRANT SELECT ON mysql.proc TO odds_db");
        server.run(
                "odds_db",
                "ALTER DATABASE CHARACTER SET latin2 COLLATE latin2_bin COMMENT 'a''b\\\\c'",
                "CREATE TABLE t (id INT AUTO_INCREMENT PRIMARY KEY, hidden INT INVISIBLE DEFAULT 4,"
                        + " g INT AS (id + 1) VIRTUAL, CHECK (hidden > 0)) COMMENT 'x'",
                "INSERT INTO t (id) VALUES (1), (40)",
                "DELETE FROM t WHERE id = 40",
                "CREATE TRIGGER second BEFORE INSERT ON t FOR EACH ROW SET NEW.hidden = 2",
                "CREATE TRIGGER first BEFORE INSERT ON t FOR EACH ROW PRECEDES second"
                        + " SET NEW.hidden = 1",
                "SET SESSION timestamp = 1",
                "CREATE EVENT past ON SCHEDULE AT '2020-01-01' DISABLE DO SELECT 1",
                "SET SESSION timestamp = DEFAULT",
                "CREATE EVENT paused ON SCHEDULE EVERY 1 DAY STARTS '2037-01-01' DISABLE"
                        + " DO SELECT 1",
                "CREATE EVENT nightly ON SCHEDULE EVERY 1 DAY STARTS '2037-01-01' DO SELECT 1",
                "SET SESSION sql_mode = 'PIPES_AS_CONCAT,ANSI_QUOTES'",
                "CREATE FUNCTION joined() RETURNS VARCHAR(9) DETERMINISTIC RETURN 'a' || 'b'");
        assertKept(
                "odds_db",
                "SELECT concat(default_collation_name, schema_comment)"
                        + " FROM information_schema.schemata WHERE schema_name = database()",
                "SELECT concat(auto_increment, table_comment) FROM information_schema.tables"
                        + " WHERE table_schema = database()",
                "SELECT group_concat(column_name, extra, coalesce(column_default, '-')"
                        + " ORDER BY ordinal_position) FROM information_schema.columns"
                        + " WHERE table_schema = database()",
                "SELECT group_concat(id, hidden, g) FROM t",
                "SELECT group_concat(trigger_name ORDER BY action_order)"
                        + " FROM information_schema.triggers WHERE trigger_schema = database()",
                "SELECT group_concat(event_name, status, coalesce(execute_at, starts)"
                        + " ORDER BY event_name) FROM information_schema.events"
                        + " WHERE event_schema = database()",
                "SELECT concat(joined(), sql_mode) FROM information_schema.routines"
                        + " WHERE routine_schema = database()");
    }

    @Test
    void whatOthersMayDoWithTheReplacedDatabaseTheyMayDoWithTheNewOne() throws Exception {
        server.create("granted_db");
        root(
                "granted_db",
                "GRANT SELECT ON mysql.proc TO granted_db",
                "CREATE TABLE t (id INT, secret INT)",
                "CREATE VIEW seen AS SELECT id FROM t",
                "CREATE FUNCTION f() RETURNS INT DETERMINISTIC RETURN 1",
                "CREATE USER guest IDENTIFIED BY 'x'",
                "GRANT SELECT (id) ON t TO guest",
                "GRANT SELECT ON seen TO guest",
                "GRANT EXECUTE ON FUNCTION f TO guest");
        Access access = server.access("granted_db");
        SnapshotsContract.copy(engine, access, Beside.INCOMING);
        engine.swap(access, client -> {});
        try (Connection guest = server.connect("granted_db", "guest", "x");
                Statement statement = guest.createStatement()) {
            statement.execute("SELECT id, f() FROM t");
            statement.execute("SELECT id FROM seen");
            assertThrows(SQLException.class, () -> statement.execute("SELECT secret FROM t"));
        }
    }

    @Test
    void tablesOfOtherDatabasesReferToTheNewRowsAfterEachRestore() throws Exception {
        server.create("parent_db");
        server.create("child_db");
        root(
                "child_db",
                "GRANT ALL ON child_db.* TO parent_db",
                "CREATE TABLE parent_db.t (a INT, b INT, PRIMARY KEY (a, b))",
                "INSERT INTO parent_db.t VALUES (1, 1)",
                "CREATE TABLE c (a INT, b INT, CONSTRAINT known FOREIGN KEY (a, b)"
                        + " REFERENCES parent_db.t (a, b) ON DELETE CASCADE)");
        Access access = server.access("parent_db");
        for (int restore = 2; restore < 5; restore++) {
            String row = "(" + restore + ", 1)";
            root("parent_db", "INSERT INTO t VALUES " + row);
            SnapshotsContract.copy(engine, access, Beside.INCOMING);
            root("parent_db", "DELETE FROM t WHERE a = " + restore);
            engine.swap(access, client -> {});
            root("child_db", "INSERT INTO c VALUES " + row);
        }
        assertEquals(
                "known parent_db CASCADE",
                server.ask(
                        "child_db",
                        "SELECT group_concat(constraint_name, ' ', unique_constraint_schema, ' ',"
                                + " delete_rule) FROM information_schema.referential_constraints"
                                + " WHERE constraint_schema = database()"));
    }

    @Test
    void aDatabaseThatMayNotBeChangedAndRefersToTheCopyIsNamedWithTheGrant() throws Exception {
        server.create("lender_db");
        server.create("borrower_db");
        root(
                "lender_db",
                "CREATE TABLE t (a INT PRIMARY KEY)",
                "CREATE TABLE borrower_db.c (a INT REFERENCES lender_db.t (a))",
                "GRANT SELECT ON borrower_db.* TO lender_db");
        Access access = server.access("lender_db");
        SnapshotsContract.copy(engine, access, Beside.INCOMING);
        engine.swap(access, client -> {});
        SnapshotsContract.copy(engine, access, Beside.INCOMING);
        EngineException said =
                assertThrows(EngineException.class, () -> engine.swap(access, client -> {}));
        assertTrue(
                said.next().toString().contains("GRANT ALL ON that other database"),
                said.next()::toString);
        root("", "GRANT ALL ON borrower_db.* TO lender_db");
        engine.swap(access, client -> {});
        assertEquals("0", server.ask("lender_db", "SELECT count(*) FROM t"));
    }
}
