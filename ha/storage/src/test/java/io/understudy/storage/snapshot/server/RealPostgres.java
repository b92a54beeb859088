package io.understudy.storage.snapshot.server;

import io.understudy.os.process.ProgramSearch;
import io.understudy.storage.postgresql.PostgresEngine;
import io.understudy.storage.postgresql.PostgresPrograms;
import io.understudy.storage.postgresql.snapshot.PostgresSnapshots;
import io.understudy.storage.snapshot.Access;
import io.understudy.storage.snapshot.Snapshots;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;

/** The host's own PostgreSQL server. */
public final class RealPostgres implements RealEngine {

    private final Daemon daemon;
    private final Path scratch;

    public RealPostgres() throws Exception {
        List<Path> programs = PostgresPrograms.search(System.getenv()).all("postgres");
        Assumptions.assumeFalse(programs.isEmpty(), "there is no PostgreSQL server");
        Path bin = programs.get(programs.size() - 1).getParent();
        daemon = new Daemon("postgres");
        scratch = Files.createTempDirectory("understudy-scratch-");
        Path password = Files.writeString(daemon.directory.resolve("password"), PASSWORD + "\n");
        String data = daemon.directory.resolve("data").toString();
        daemon.command(
                bin.resolve("initdb").toString(),
                "--pgdata=" + data,
                "--username=postgres",
                "--pwfile=" + password,
                "--auth=scram-sha-256",
                "--encoding=UTF8",
                "--locale=C.UTF-8",
                "--no-sync");
        daemon.start(
                () -> connect("postgres", "postgres"),
                bin.resolve("postgres").toString(),
                "-D",
                data,
                "-c",
                "listen_addresses=127.0.0.1",
                "-c",
                "port=" + daemon.port,
                "-c",
                "unix_socket_directories=" + daemon.directory,
                "-c",
                "shared_buffers=128MB",
                "-c",
                "max_connections=200");
    }

    @Override
    public Snapshots engine() {
        return new PostgresEngine().snapshots();
    }

    @Override
    public Optional<Snapshots> engine(ProgramSearch programs) {
        return Optional.of(new PostgresSnapshots(programs));
    }

    @Override
    public void create(String database) throws SQLException {
        String name = '"' + database.replace("\"", "\"\"") + '"';
        try (Connection connection = connect("postgres", "postgres");
                Statement statement = connection.createStatement()) {
            statement.execute(
                    "CREATE ROLE "
                            + name
                            + " LOGIN CREATEDB PASSWORD '"
                            + PASSWORD.replace("'", "''")
                            + "'");
            statement.execute("CREATE DATABASE " + name + " OWNER " + name);
        }
    }

    @Override
    public Access access(String database) {
        return new Access(database, "127.0.0.1", daemon.port, database, PASSWORD, scratch);
    }

    /** Returns how a superuser reaches it. */
    public Access asSuperuser(String database) {
        return new Access(database, "127.0.0.1", daemon.port, "postgres", PASSWORD, scratch);
    }

    @Override
    public Connection connect(String database) throws SQLException {
        return connect(database, database);
    }

    /** Connects as any user. */
    public Connection connect(String database, String user) throws SQLException {
        return DriverManager.getConnection(
                "jdbc:postgresql://127.0.0.1:"
                        + daemon.port
                        + "/"
                        + URLEncoder.encode(database, StandardCharsets.UTF_8)
                        + "?sslmode=disable",
                user,
                PASSWORD);
    }

    @Override
    public List<String> oddities() {
        return List.of(
                "CREATE SCHEMA \"Other-One\"",
                "CREATE SEQUENCE \"Other-One\".tickets START 41",
                "SELECT nextval('\"Other-One\".tickets')",
                "CREATE TABLE \"Größe \"\"x\"\"\" (id int PRIMARY KEY, t text, b bytea, j jsonb)",
                "INSERT INTO \"Größe \"\"x\"\"\" SELECT i, 'O''Neil \\ \"' || chr(10) || '日本' || i,"
                        + " decode(lpad(to_hex(i), 2, '0'), 'hex'), '{\"a\": [1]}'"
                        + " FROM generate_series(0, 255) i",
                "CREATE TABLE \"Other-One\".child (id int GENERATED ALWAYS AS IDENTITY,"
                        + " parent int REFERENCES \"Größe \"\"x\"\"\" ON DELETE CASCADE)",
                "INSERT INTO \"Other-One\".child (parent) SELECT 7 FROM generate_series(1, 10)",
                "CREATE TABLE parts (at int, v text) PARTITION BY RANGE (at)",
                "CREATE TABLE parts_one PARTITION OF parts FOR VALUES FROM (0) TO (10)",
                "INSERT INTO parts VALUES (1, 'one'), (2, NULL)",
                "CREATE TABLE empty (id int)",
                "CREATE VIEW seen AS SELECT count(*) AS n FROM \"Other-One\".child",
                "CREATE MATERIALIZED VIEW kept AS SELECT n FROM seen",
                "CREATE FUNCTION mark() RETURNS trigger LANGUAGE plpgsql AS"
                        + " $$ BEGIN NEW.v := 'marked; ' || NEW.at; RETURN NEW; END $$",
                "CREATE TRIGGER marking BEFORE INSERT ON parts FOR EACH ROW EXECUTE FUNCTION"
                        + " mark()",
                "SELECT lo_from_bytea(4711, '\\xdeadbeef')");
    }

    @Override
    public List<String> probes() {
        return List.of(
                "SELECT md5(string_agg(x::text, '|' ORDER BY id)) FROM \"Größe \"\"x\"\"\" x",
                "SELECT last_value FROM \"Other-One\".tickets",
                "SELECT n FROM seen",
                "SELECT n FROM kept",
                "SELECT string_agg(at || coalesce(v, '?'), ',' ORDER BY at) FROM parts",
                "SELECT string_agg(pg_get_constraintdef(oid), ',' ORDER BY conname)"
                        + " FROM pg_constraint WHERE contype IN ('f', 'p')",
                "SELECT string_agg(pg_get_triggerdef(oid), ',' ORDER BY tgname) FROM pg_trigger"
                        + " WHERE NOT tgisinternal",
                "SELECT encode(lo_get(4711), 'hex')");
    }

    @Override
    public Access down(Access access) {
        return Daemon.silent(access);
    }

    @Override
    public void close() throws IOException {
        daemon.stop("INT");
        daemon.close();
        Files.delete(scratch);
    }
}
