package io.understudy.cli.database;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import io.understudy.cli.Terminal;
import io.understudy.cli.remote.FakeNode;
import io.understudy.part.store.PartPostgres;
import io.understudy.storage.postgresql.tools.ClientTools;
import io.understudy.storage.postgresql.tools.DatabaseLogin;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** {@code db shell} and {@code db dump} on a real PostgreSQL, with and without its clients. */
@Tag("servers")
@Tag("full")
class DatabaseToolsTest {

    private static final AtomicInteger DATABASES = new AtomicInteger();
    private static PartPostgres postgres;

    @TempDir private Path data;
    private final Map<String, String> environment = new HashMap<>();
    private FakeNode node;
    private Terminal terminal;
    private String source;
    private String target;

    @BeforeAll
    static void startServer() throws Exception {
        postgres = new PartPostgres();
    }

    @AfterAll
    static void stopServer() throws Exception {
        postgres.close();
    }

    @BeforeEach
    void startNode() throws Exception {
        source = createDatabase();
        target = createDatabase();
        node = new FakeNode();
        node.answers("GET /api/v1/cluster", 200, cluster("beta"));
        node.answers(
                "GET /api/v1/groups/campus",
                200,
                """
                {"group": {"instances": [{"name": "nms", "databases": [
                  {"name": "%s", "port": %3$d}, {"name": "%s", "port": %3$d}]}]}}"""
                        .formatted(source, target, postgres.port()));
        environment.put("UNDERSTUDY_URL", node.url());
        environment.put("UNDERSTUDY_FILE", data.resolve("none").toString());
        environment.put("UNDERSTUDY_ENDPOINTS", data.resolve("none").toString());
        environment.put(
                "UNDERSTUDY_TOKEN_FILE",
                Files.writeString(data.resolve("token"), FakeNode.TOKEN).toString());
        environment.put(ClientTools.DIRECTORY_VARIABLE, data.toString());
        terminal = new Terminal(environment, Locale.ROOT);
    }

    @AfterEach
    void stopNode() {
        node.close();
    }

    /** As a node creates it: owned by a role of the same name, which is no superuser. */
    private String createDatabase() throws Exception {
        String name = "db" + DATABASES.incrementAndGet();
        postgres.query("CREATE ROLE " + name + " LOGIN");
        postgres.query("CREATE DATABASE " + name + " OWNER " + name);
        Path directory = Files.createDirectories(data.resolve("databases/nms/" + name));
        Files.writeString(directory.resolve("password"), "unchecked\n");
        return name;
    }

    /** Alpha is lost, and its last report still names it as the primary. */
    private String cluster(String holder) {
        return """
        {"members": [{"name": "alpha", "address": "127.84.9.9"},
                     {"name": "beta", "address": "127.0.0.1"}],
         "groups": [{"name": "campus", "instances": [{"name": "nms", "holder": "%s",
           "databases": [{"name": "%2$s", "node": "alpha", "role": "PRIMARY"},
                         {"name": "%2$s", "node": "beta", "role": "PRIMARY"},
                         {"name": "%3$s", "node": "beta", "role": "PRIMARY"}]}]}]}"""
                .formatted(holder, source, target);
    }

    private void runScript(String database, byte[] script) {
        DatabaseShellCommand shell =
                new DatabaseShellCommand(terminal.console(), new ByteArrayInputStream(script));
        new CommandLine(shell).parseArgs(database);
        assertEquals(ExitCode.DONE, shell.call());
    }

    private void loadSample() throws Exception {
        try (InputStream sample = getClass().getResourceAsStream("sample.sql")) {
            runScript(source, sample.readAllBytes());
        }
    }

    private String succeed(String... arguments) {
        assertEquals(ExitCode.DONE, terminal.run(arguments), terminal.err());
        return terminal.out();
    }

    private String fail(String... arguments) {
        assertEquals(ExitCode.FAILED, terminal.run(arguments), terminal.out());
        return terminal.err();
    }

    @Test
    void aDumpRestoresThroughTheBuiltInShell() throws Exception {
        loadSample();
        Path file = data.resolve("dump.sql");
        succeed("db", "dump", source, "--output", file.toString());
        assertEquals(
                "rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));

        runScript(target, Files.readAllBytes(file));

        String restored = succeed("db", "dump", "nms/" + target);
        assertEquals(Files.readString(file), restored);
        for (String setting :
                List.of(
                        "a SET STATISTICS 500",
                        "(n_distinct=-0.5)",
                        "STORAGE EXTERNAL",
                        "COMPRESSION pglz",
                        "1 SET STATISTICS 300",
                        "IDENTITY USING INDEX tuned_a")) {
            assertTrue(restored.contains(setting), setting);
        }
        assertEquals(
                List.of(
                        "select | twice | next",
                        "-------+-------+-----",
                        "张伟   | 200   | 77",
                        "(rows: 1)"),
                succeed(
                                "db",
                                "shell",
                                target,
                                "-c",
                                "SELECT \"select\", twice, nextval('restarted') AS next"
                                        + " FROM \"Office 2\".\"用户\" WHERE id = 100")
                        .lines()
                        .toList());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "CREATE TABLE t (a int) PARTITION BY LIST (a) | table public.t (PARTITION BY)",
                "CREATE TABLE p (); CREATE TABLE t () INHERITS (p) | public.t (INHERITS)",
                "CREATE TABLE t (); ALTER TABLE t ENABLE ROW LEVEL SECURITY | (ROW LEVEL SECURITY)",
                "CREATE MATERIALIZED VIEW t AS SELECT 1 | materialized view public.t",
                "CREATE TABLE t (); CREATE POLICY p ON t USING (true) | policy p",
                "CREATE AGGREGATE t (int) (sfunc = int4pl, stype = int) | function public.t",
                "CREATE COLLATION t FROM \"C\" | collation public.t",
                "CREATE TYPE t AS RANGE (subtype = text) | t_multirange",
                "SELECT lo_create(7) | large object 7"
            })
    void objectsThatWouldBeLostRefuseTheDumpAndKeepTheOldFile(String sql, String named)
            throws Exception {
        succeed("db", "shell", source, "-c", sql);
        Path directory = Files.createDirectory(data.resolve("out"));
        Path file = Files.writeString(directory.resolve("dump.sql"), "yesterday");

        String error = fail("db", "dump", source, "-o", file.toString());

        assertTrue(error.contains("only pg_dump can dump") && error.contains(named), error);
        assertEquals("yesterday", Files.readString(file));
        try (Stream<Path> files = Files.list(directory)) {
            assertEquals(List.of(file), files.toList());
        }
    }

    @Test
    void aTruncatedDumpRestoresNothing() throws Exception {
        loadSample();
        String dump = succeed("db", "dump", source);
        byte[] half = dump.substring(0, dump.indexOf("\\.\n")).getBytes(UTF_8);

        Failure failure = assertThrows(Failure.class, () -> runScript(target, half));

        assertTrue(failure.getMessage().contains("ends inside the data"), failure.getMessage());
        assertTrue(succeed("db", "shell", target, "-c", "\\dt").contains("(rows: 0)"));
    }

    @Test
    void aScriptStopsAtItsFirstErrorAndNamesTheLine() {
        String script = "\uFEFFCREATE TABLE a ();\r\nSELECT wrong;\r\nCREATE TABLE b ();\r\n";

        Failure failure =
                assertThrows(Failure.class, () -> runScript(source, script.getBytes(UTF_8)));

        assertTrue(failure.getMessage().startsWith("Line 2: "), failure.getMessage());
        assertTrue(succeed("db", "shell", source, "-c", "\\dt").contains("(rows: 1)"));
    }

    @Test
    void aScriptInAnotherEncodingIsRefused() {
        byte[] script = "CREATE TABLE 用户 ();".getBytes(Charset.forName("GBK"));
        Failure failure = assertThrows(Failure.class, () -> runScript(source, script));
        assertTrue(failure.getMessage().contains("UTF-8"), failure.getMessage());
    }

    @Test
    void aLargeResultIsCutWithAnErrorButCopyStreamsAll() {
        String query = "SELECT generate_series(1, " + (SqlShell.MAX_ROWS + 1) + ")";
        assertTrue(fail("db", "shell", source, "-c", query).contains("TO STDOUT"));
        assertEquals(
                SqlShell.MAX_ROWS + 1,
                succeed("db", "shell", source, "-c", "COPY (" + query + ") TO STDOUT")
                        .lines()
                        .count());
    }

    @Test
    void refusalsNameTheirCause() throws Exception {
        assertEquals(ExitCode.USAGE, terminal.run("db", "dump"));
        assertTrue(terminal.err().contains("nms/" + source + ", nms/" + target), terminal.err());
        assertTrue(fail("db", "dump", "other").contains("no database \"other\""));
        assertTrue(fail("db", "dump", source, "--format", "custom").contains("needs pg_dump 18"));
        assertTrue(fail("db", "dump", source, "-o", data.toString()).contains("regular file"));
        assertTrue(fail("db", "dump", source, "-o", data + "/no/file").contains("be written"));

        Files.delete(data.resolve("databases/nms/" + source + "/password"));
        assertTrue(fail("db", "shell", source).contains("on node beta"));

        node.answers("GET /api/v1/cluster", 200, cluster(""));
        succeed("db", "dump", target);
        assertTrue(fail("db", "dump", target).contains("has no primary"));
    }

    @Test
    void pgDumpFindsNoDifferenceAfterPsqlRestoresTheBuiltInDump() throws Exception {
        loadSample();
        for (String schema :
                List.of(
                        "radius/src/main/resources/io/understudy/aaa/store/1.sql",
                        "licences/src/main/resources/io/understudy/licences/store/1.sql",
                        "presence/src/main/resources/io/understudy/presence/store/1.sql")) {
            runScript(source, Files.readAllBytes(Path.of("../../services", schema)));
        }
        Path file = data.resolve("dump.sql");
        succeed("db", "dump", source, "-o", file.toString());

        client(target, "psql", "--set=ON_ERROR_STOP=1", "--file=" + file);

        assertEquals(pgDump(source), pgDump(target));
    }

    @Test
    void theHostsPgDumpWritesArchivesAndScriptsThatRestore() throws Exception {
        loadSample();
        succeed("db", "shell", source, "-c", "CREATE TABLE parted (a int) PARTITION BY LIST (a)");
        environment.put(ClientTools.DIRECTORY_VARIABLE, clients().toString());
        Path archive = data.resolve("dump.pgdump");
        succeed("db", "dump", source, "--format", "custom", "-o", archive.toString());
        String script = succeed("db", "dump", source);

        client(target, "pg_restore", "--no-owner", "--dbname=" + target, archive.toString());
        assertEquals(pgDump(source), pgDump(target));

        String before = pgDump(source);
        postgres.query("DROP DATABASE " + target + " WITH (FORCE)");
        postgres.query("CREATE DATABASE " + target + " OWNER " + target);
        environment.put(ClientTools.DIRECTORY_VARIABLE, data.toString());
        runScript(target, script.getBytes(UTF_8));
        assertEquals(before, pgDump(target));
    }

    private static Path clients() {
        Path debian = Path.of("/usr/lib/postgresql/18/bin");
        return Files.isDirectory(debian)
                ? debian
                : Path.of("/opt/understudy-test-tools/postgresql/bin");
    }

    private String pgDump(String database) throws Exception {
        String dump = client(database, "pg_dump", "--no-owner", "--restrict-key=same");
        assertFalse(dump.isBlank());
        return dump;
    }

    private String client(String database, String program, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(clients().resolve(program).toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        new DatabaseLogin("127.0.0.1", postgres.port(), database, database, "")
                .exportTo(builder.environment());
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertEquals(0, process.waitFor(), output);
        return output;
    }
}
