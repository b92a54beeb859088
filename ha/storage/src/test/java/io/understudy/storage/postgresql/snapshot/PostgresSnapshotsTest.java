package io.understudy.storage.postgresql.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.storage.snapshot.Access;
import io.understudy.storage.snapshot.Beside;
import io.understudy.storage.snapshot.Dump;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.storage.snapshot.LoadingDump;
import io.understudy.storage.snapshot.SnapshotsContract;
import io.understudy.storage.snapshot.server.Reader;
import io.understudy.storage.snapshot.server.RealPostgres;
import io.understudy.text.Phrase;
import java.io.OutputStream;
import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** PostgreSQL of this host. */
@Tag("servers")
@Tag("full")
class PostgresSnapshotsTest extends SnapshotsContract {

    private final RealPostgres server;

    PostgresSnapshotsTest() throws Exception {
        super(new RealPostgres());
        server = (RealPostgres) place;
    }

    @Test
    void countsTheRowsOfTheDumpWhileOthersWrite() throws Exception {
        server.create("busy_db");
        generation("busy_db", 1);
        Access access = server.access("busy_db");
        try (Dump dump = engine.dump(access);
                LoadingDump load = engine.load(access, Beside.DRILL)) {
            server.run("busy_db", "INSERT INTO left_half SELECT 1 FROM generate_series(1, 1000)");
            dump.content().transferTo(load.content());
            assertEquals(Map.of("public.left_half", 1L, "public.right_half", 1L), dump.finish());
            load.finish();
        }
        assertEquals(1L, engine.rows(access, Beside.DRILL).get("public.left_half"));
    }

    @Test
    void aDumpThatTheServerEndsIsNoDump() throws Exception {
        assertCutDumpIsTold(
                "INSERT INTO big SELECT repeat('x', 1000) FROM generate_series(1, 20000)",
                user -> {
                    try (Connection superuser = server.connect("postgres", "postgres");
                            Statement statement = superuser.createStatement()) {
                        statement.execute(
                                "SELECT pg_terminate_backend(pid) FROM pg_stat_activity"
                                        + " WHERE usename = '"
                                        + user
                                        + "'");
                    }
                });
    }

    @Test
    void aSuperuserKeepsOwnersRightsAndSettings() throws Exception {
        server.create("owned_db");
        generation("owned_db", 1);
        server.run(
                "owned_db",
                "ALTER DATABASE owned_db CONNECTION LIMIT 17",
                "ALTER DATABASE owned_db SET search_path TO \"$user\", public, \"a; b\"",
                "ALTER DATABASE owned_db SET work_mem TO '5MB'",
                "REVOKE ALL ON DATABASE owned_db FROM PUBLIC",
                "GRANT CONNECT ON DATABASE owned_db TO pg_monitor");
        String said =
                "SELECT concat_ws(' ', datconnlimit, datacl, pg_get_userbyid(datdba),"
                        + " (SELECT array_agg(c ORDER BY c) FROM pg_db_role_setting s,"
                        + " unnest(setconfig) c WHERE setdatabase = d.oid),"
                        + " (SELECT tableowner FROM pg_tables WHERE tablename = 'left_half'))"
                        + " FROM pg_database d WHERE datname = 'owned_db'";
        String before = server.ask("owned_db", said);
        Access access = server.asSuperuser("owned_db");
        copy(engine, access, Beside.INCOMING);
        engine.swap(access, client -> {});
        assertEquals(before, server.ask("owned_db", said));
        assertTrue(before.contains("17") && before.contains("5MB"), before);
    }

    @Test
    void aSuperuserLetsNobodyFindTheDatabaseMissing() throws Exception {
        server.create("waiting_db");
        Access access = server.asSuperuser("waiting_db");
        generation("waiting_db", 1);
        copy(engine, access, Beside.INCOMING);
        generation("waiting_db", 2);
        engine.swap(access, client -> {});
        try (Reader one = new Reader(server, "waiting_db");
                Reader two = new Reader(server, "waiting_db")) {
            for (int turn = 0; turn < 20; turn++) {
                one.awaitAnswers(3);
                two.awaitAnswers(3);
                engine.back(access, client -> {});
            }
            assertEquals(List.of(), one.wrong());
            List<String> missing =
                    one.refused().stream().filter(said -> said.startsWith("3D000")).toList();
            assertEquals(List.of(), missing);
        }
    }

    @Test
    void saysWhetherTheUserMayMakeDatabasesBesideTheLiveOne() throws Exception {
        server.create("lent_db");
        Access owner = server.access("lent_db");
        assertEquals(true, engine.facts(owner).creates());
        assertEquals(true, engine.facts(renamed(owner, "none_db")).creates());
        assertEquals(true, engine.facts(server.asSuperuser("lent_db")).creates());
        server.create("guest_db");
        Access guest = renamed(server.access("guest_db"), "lent_db");
        assertEquals(false, engine.facts(guest).creates());
    }

    @Test
    void aNameThatWouldBeCutIsRefused() throws Exception {
        String longName = "x".repeat(60);
        server.create(longName);
        assertSaid("too long", () -> engine.load(server.access(longName), Beside.INCOMING));
        assertTrue(engine.facts(server.access(longName)).exists());
    }

    @Test
    void aMissingRoleIsNamed() throws Exception {
        server.create("roles_db");
        generation("roles_db", 1);
        Access access = server.asSuperuser("roles_db");
        server.run("roles_db", "CREATE TABLE gone (id int)");
        try (var superuser = server.connect("roles_db", "postgres");
                var statement = superuser.createStatement()) {
            statement.execute("CREATE ROLE passing");
            statement.execute("ALTER TABLE gone OWNER TO passing");
            try (Dump dump = engine.dump(access);
                    LoadingDump load = engine.load(access, Beside.DRILL)) {
                byte[] all = dump.content().readAllBytes();
                dump.finish();
                statement.execute("DROP TABLE gone");
                statement.execute("DROP ROLE passing");
                load.content().write(all);
                EngineException said = assertThrows(EngineException.class, load::finish);
                assertTrue(said.getMessage().contains("role \"passing\""), said::getMessage);
                assertEquals("Create that role on this node too.", said.next().toString());
            }
        }
    }

    /** Loads the live database into a scratch one; returns what that lacks. */
    private List<String> drilled(Access access) throws Exception {
        try (Dump dump = engine.dump(access);
                LoadingDump load = engine.load(access, Beside.DRILL)) {
            dump.content().transferTo(load.content());
            dump.finish();
            load.finish();
            return load.lacks().stream().map(Phrase::toString).toList();
        }
    }

    @Test
    void whatBelongsToADatabaseComesWithItsDumpAndNotFromTheReplacedOne() throws Exception {
        try (var superuser = server.connect("postgres", "postgres");
                var statement = superuser.createStatement()) {
            statement.execute("CREATE ROLE \"reader; x\"");
            statement.execute(
                    "CREATE DATABASE \"settled; db\" TEMPLATE template0 ENCODING 'LATIN1' LOCALE 'C'");
            statement.execute("COMMENT ON DATABASE \"settled; db\" IS 'it''s ours; x'");
        }
        Access access = server.asSuperuser("settled; db");
        try (var session = server.connect("settled; db", "postgres");
                var statement = session.createStatement()) {
            String alter = "ALTER DATABASE \"settled; db\" ";
            statement.execute("CREATE SCHEMA perf");
            statement.execute("CREATE TABLE perf.hist (i int)");
            statement.execute(alter + "SET search_path = public, perf");
            statement.execute(alter + "SET default_transaction_read_only = on");
            statement.execute(alter + "CONNECTION LIMIT 17");
            statement.execute(alter + "IS_TEMPLATE true");
            statement.execute("GRANT CREATE ON DATABASE \"settled; db\" TO \"reader; x\"");
            statement.execute(
                    "ALTER ROLE \"reader; x\" IN DATABASE \"settled; db\" SET work_mem = '5MB'");
        }
        String said =
                "SELECT concat_ws(' ', datconnlimit, datacl, datistemplate, datcollate,"
                        + " pg_encoding_to_char(encoding), shobj_description(d.oid, 'pg_database'),"
                        + " (SELECT string_agg(setrole::regrole || setconfig::text, ' '"
                        + " ORDER BY setrole) FROM pg_db_role_setting s"
                        + " WHERE setdatabase = d.oid)) FROM pg_database d WHERE datname = '%s'";
        String before = superuserSays(said.formatted("settled; db"));
        assertTrue(before.contains("LATIN1") && before.contains("ours; x"), before);

        copy(engine, access, Beside.INCOMING);
        try (var superuser = server.connect("postgres", "postgres");
                var statement = superuser.createStatement()) {
            statement.execute("ALTER DATABASE \"settled; db\" RESET ALL");
            statement.execute("ALTER DATABASE \"settled; db\" CONNECTION LIMIT 3");
        }
        engine.swap(access, client -> {});
        assertEquals(before, superuserSays(said.formatted("settled; db")));
        engine.drop(access, Beside.PREVIOUS);
        assertFalse(engine.has(access, Beside.PREVIOUS), "a template can be dropped");
    }

    private String superuserSays(String question) throws Exception {
        try (var superuser = server.connect("postgres", "postgres");
                var statement = superuser.createStatement();
                var rows = statement.executeQuery(question)) {
            assertTrue(rows.next());
            return rows.getString(1);
        }
    }

    @Test
    void whatTheUserMayNotGiveADatabaseIsSaidWithoutItsValue() throws Exception {
        server.create("given_db");
        try (var superuser = server.connect("postgres", "postgres");
                var statement = superuser.createStatement()) {
            statement.execute("ALTER ROLE postgres IN DATABASE given_db SET my.token = 'hidden'");
            statement.execute("ALTER DATABASE given_db SET work_mem = '5MB'");
        }
        List<String> lacks = drilled(server.access("given_db"));
        assertEquals(1, lacks.size(), lacks::toString);
        assertTrue(lacks.get(0).startsWith("ALTER ROLE postgres IN DATABASE"), lacks::toString);
        assertFalse(lacks.get(0).contains("hidden"), lacks::toString);
    }

    @Test
    void constraintsAndIndexesMayCallFunctionsThatReadOtherTables() throws Exception {
        server.create("check_db");
        server.run(
                "check_db",
                "CREATE SCHEMA perf",
                "CREATE TABLE perf.zone (code text PRIMARY KEY)",
                "INSERT INTO perf.zone VALUES ('f1')",
                "ALTER DATABASE check_db SET search_path = public, perf",
                "SET search_path = public, perf",
                "CREATE FUNCTION known(c text) RETURNS boolean LANGUAGE sql STABLE AS"
                        + " 'SELECT EXISTS (SELECT FROM zone WHERE code = c)'",
                "CREATE FUNCTION low(c text) RETURNS text LANGUAGE sql IMMUTABLE AS"
                        + " 'SELECT lower(c)'",
                "CREATE FUNCTION key(c text) RETURNS text LANGUAGE plpgsql IMMUTABLE AS"
                        + " 'BEGIN RETURN low(c); END'",
                "CREATE TABLE ap (id int, z text CHECK (known(z)), CHECK (key(z) <> ''))",
                "COMMENT ON CONSTRAINT ap_z_check ON ap IS 'a zone that is there'",
                "CREATE TABLE ap_more (more int) INHERITS (ap)",
                "CREATE INDEX ap_key ON ap (key(z))",
                "INSERT INTO ap VALUES (1, 'f1')",
                "INSERT INTO ap_more VALUES (2, 'f1', 2)",
                "CREATE TABLE aged (z text CHECK (known(z)))",
                "INSERT INTO aged VALUES ('f1')",
                "INSERT INTO perf.zone VALUES ('f2')",
                "INSERT INTO aged VALUES ('f2')",
                "DELETE FROM perf.zone WHERE code = 'f2'");
        String constraints =
                "SELECT string_agg(concat_ws(' ', conrelid::regclass, conname, conislocal,"
                        + " coninhcount, pg_get_constraintdef(oid),"
                        + " obj_description(oid, 'pg_constraint')), '; ' ORDER BY conrelid::regclass"
                        + "::text, conname) FROM pg_constraint WHERE contype = 'c'";
        String functions =
                "SELECT count(*) FROM pg_proc WHERE array_to_string(proconfig, ' ') <> ''";
        String before = server.ask("check_db", constraints);
        Access access = server.access("check_db");
        List<String> lacks;
        try (Dump dump = engine.dump(access);
                LoadingDump load = engine.load(access, Beside.INCOMING)) {
            dump.content().transferTo(load.content());
            Map<String, Long> rows = dump.finish();
            load.finish();
            lacks = load.lacks().stream().map(Phrase::toString).toList();
            assertEquals(rows, engine.rows(access, Beside.INCOMING));
        }
        assertEquals(List.of("constraint aged_z_check of public.aged"), lacks);
        engine.swap(access, client -> {});
        String after = server.ask("check_db", constraints);
        assertEquals(before, after.replace(" NOT VALID", ""));
        assertTrue(after.contains("NOT VALID"), "rows break it at home too");
        assertEquals("0", server.ask("check_db", functions));
    }

    @Test
    void anArchiveThatIsDownKeepsNoDatabaseFromBeingRestored() throws Exception {
        server.create("remote_db");
        server.run(
                "remote_db",
                "CREATE FUNCTION remote() RETURNS int LANGUAGE plpgsql AS $$ BEGIN"
                        + " IF current_database() <> 'remote_db' THEN"
                        + " RAISE 'could not connect to server \"archive\"'; END IF;"
                        + " RETURN 1; END $$",
                "CREATE MATERIALIZED VIEW old AS SELECT remote() AS n",
                "CREATE TABLE own (id int)");
        List<String> lacks = drilled(server.access("remote_db"));
        assertEquals(
                List.of(
                        "content of materialized views"
                                + " (could not connect to server \"archive\")"),
                lacks);
    }

    @Test
    void whatOnlyASuperuserMayMakeIsLeftOutAndSaid() throws Exception {
        server.create("trigger_db");
        generation("trigger_db", 1);
        try (var superuser = server.connect("trigger_db", "postgres");
                var statement = superuser.createStatement()) {
            statement.execute(
                    "CREATE FUNCTION f() RETURNS event_trigger LANGUAGE plpgsql AS 'BEGIN END'");
            statement.execute("CREATE EVENT TRIGGER e ON ddl_command_end EXECUTE FUNCTION f()");
        }
        assertEquals(
                List.of(
                        "event triggers or publications"
                                + " (permission denied to create event trigger \"e\")"),
                drilled(server.access("trigger_db")));
        assertEquals(List.of(), drilled(server.asSuperuser("trigger_db")));
    }

    @Test
    void aDatabaseWithoutTablesIsEmpty() throws Exception {
        server.create("empty_db");
        assertTrue(engine.isEmpty(server.access("empty_db")));
        generation("empty_db", 1);
        assertFalse(engine.isEmpty(server.access("empty_db")));
    }

    @Test
    void rowLevelSecurityIsToldWithItsMend() throws Exception {
        server.create("tenant_db");
        server.run(
                "tenant_db",
                "CREATE TABLE account (t text)",
                "INSERT INTO account VALUES ('a'), ('b')",
                "ALTER TABLE account ENABLE ROW LEVEL SECURITY",
                "ALTER TABLE account FORCE ROW LEVEL SECURITY",
                "CREATE POLICY own ON account USING (t = current_setting('app.t', true))");
        Access access = server.access("tenant_db");
        EngineException said =
                assertThrows(EngineException.class, () -> copy(engine, access, Beside.DRILL));
        assertTrue(said.getMessage().contains("row-level security"), said::getMessage);
        assertTrue(
                said.next().toString().contains("ALTER ROLE \"tenant_db\" BYPASSRLS"),
                said.next()::toString);
        try (Dump outline = engine.outline(access)) {
            outline.content().transferTo(OutputStream.nullOutputStream());
            EngineException before = assertThrows(EngineException.class, outline::finish);
            assertEquals(said.next(), before.next(), "the preflight says the same, and earlier");
        }

        try (var superuser = server.connect("postgres", "postgres");
                var statement = superuser.createStatement()) {
            statement.execute("ALTER ROLE tenant_db BYPASSRLS");
        }
        copy(engine, access, Beside.DRILL);
        assertEquals(Map.of("public.account", 2L), engine.rows(access, Beside.DRILL));
    }
}
