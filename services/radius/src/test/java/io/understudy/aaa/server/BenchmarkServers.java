package io.understudy.aaa.server;

import static org.awaitility.Awaitility.await;

import io.understudy.aaa.session.Postgres;
import io.understudy.part.store.BoundSql;
import io.understudy.testsupport.EmbeddedPostgres;
import io.understudy.testsupport.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.stream.IntStream;

/**
 * The servers of {@link RadiusBenchmark}, on loopback with the same users and certificate:
 * Understudy with its PostgreSQL, and FreeRADIUS with a users file.
 */
final class BenchmarkServers {

    static final int USERS = 10_000;
    static final String SECRET = "of-the-benchmark";

    private static final Duration START_LIMIT = Duration.ofMinutes(2);

    private final Deque<Stop> running = new ArrayDeque<>();
    private final int ourPort;
    private final int theirPort;
    private final Path directory;
    private Postgres postgres;
    private Connection connection;
    private RadiusProcess ours;
    private Process theirs;

    private interface Stop {
        void run() throws Exception;
    }

    /** CPU time so far, of each server with its child processes. */
    record CpuTime(Duration understudy, Duration database, Duration freeRadius) {}

    BenchmarkServers() throws IOException {
        ourPort = FreePorts.next();
        theirPort = FreePorts.next();
        directory = Files.createTempDirectory("understudy-benchmark-");
        running.push(() -> EmbeddedPostgres.delete(directory));
    }

    static String user(int number) {
        return "user" + number;
    }

    static String password(int number) {
        return "password" + number;
    }

    synchronized void start() throws Exception {
        new TestAuthority(directory, "authority").sign("server", "radius.test");
        startDatabase();
        startUnderstudy();
        startFreeRadius();
    }

    private void startDatabase() throws Exception {
        postgres = new Postgres(true);
        running.push(postgres::close);
        // With the locale of the databases that a node creates.
        postgres.query(
                "CREATE DATABASE benchmark TEMPLATE template0"
                        + " LOCALE_PROVIDER builtin BUILTIN_LOCALE 'C.UTF-8' LOCALE 'C'");
        connection =
                DriverManager.getConnection(
                        "jdbc:postgresql://" + postgres.place().addresses() + "/benchmark",
                        "radius",
                        "");
        running.push(connection::close);
    }

    private void startUnderstudy() throws Exception {
        Path settings =
                Files.writeString(
                        directory.resolve("radius.properties"),
                        """
                        radius.addresses=127.0.0.1
                        radius.auth-port=%s
                        radius.acct-port=%s
                        radius.limit-per-device=1000000
                        radius.certificate-file=server.pem
                        radius.certificate-key-file=server.key
                        database.addresses=%s
                        database.name=benchmark
                        """
                                .formatted(
                                        ourPort, FreePorts.next(), postgres.place().addresses()));
        ours = new RadiusProcess(settings, "-Xmx1g", "-XX:-UsePerfData");
        running.push(ours::kill);
        await("the tables")
                .atMost(START_LIMIT)
                .until(
                        () ->
                                number("SELECT count(to_regclass('understudy_login_index_schema'))")
                                        == 1);
        BoundSql.change(
                connection,
                """
                INSERT INTO nas (nasname, shortname, secret) VALUES ('127.0.0.0/8', 'load', '%s');
                INSERT INTO radcheck (username, attribute, op, value)
                    SELECT 'user' || i, 'Cleartext-Password', ':=', 'password' || i
                    FROM generate_series(0, %s) i
                """
                        .formatted(SECRET, USERS - 1));
        await("the first login").atMost(START_LIMIT).until(() -> PapLoad.accepts(ourPort));
        await("its row in the login log")
                .atMost(START_LIMIT)
                .until(() -> number("SELECT count(*) FROM radpostauth WHERE reply ~ 'Accept'") > 0);
    }

    private void startFreeRadius() throws IOException {
        Path home = Files.createDirectory(directory.resolve("freeradius"));
        try (InputStream template = getClass().getResourceAsStream("benchmark-radiusd.conf")) {
            Files.writeString(
                    home.resolve("radiusd.conf"),
                    "auth_port = %s\nshared = %s\n".formatted(theirPort, SECRET)
                            + new String(template.readAllBytes(), StandardCharsets.UTF_8));
        }
        Files.write(
                home.resolve("users"),
                IntStream.range(0, USERS)
                        .mapToObj(i -> user(i) + " Cleartext-Password := \"" + password(i) + "\"")
                        .toList());
        LogTail log = new LogTail(home.resolve("radius.log"));
        theirs =
                new ProcessBuilder("/usr/sbin/freeradius", "-f", "-d", ".")
                        .directory(home.toFile())
                        .inheritIO()
                        .start();
        running.push(() -> theirs.destroyForcibly().waitFor());
        log.awaitLine(LogTail.FREERADIUS_READY);
    }

    /** Returns the directory with the CA's certificate, {@code authority.pem}. */
    Path directory() {
        return directory;
    }

    int understudyPort() {
        return ourPort;
    }

    int freeRadiusPort() {
        return theirPort;
    }

    /** Returns the ID of the last committed row of the login log, which is quick to read. */
    long lastLogRow() throws SQLException {
        return number("SELECT max(id) FROM radpostauth");
    }

    long countLogRows(long afterId) throws SQLException {
        return number("SELECT count(*) FROM radpostauth WHERE id > " + afterId);
    }

    private long number(String sql) throws SQLException {
        return BoundSql.number(connection, sql);
    }

    CpuTime cpuTime() {
        return new CpuTime(cpuTime(ours.pid()), cpuTime(postgres.pid()), cpuTime(theirs.pid()));
    }

    /** Includes children that have ended, such as autovacuum workers; see proc(5). */
    private static Duration cpuTime(long pid) {
        try {
            String[] fields =
                    Files.readString(Path.of("/proc/" + pid + "/stat"))
                            .replaceFirst(".*\\) ", "")
                            .split(" ", -1);
            long ticks = IntStream.range(11, 15).mapToLong(i -> Long.parseLong(fields[i])).sum();
            return ProcessHandle.of(pid).stream()
                    .flatMap(ProcessHandle::children)
                    .map(child -> cpuTime(child.pid()))
                    .reduce(Duration.ofMillis(ticks * 10), Duration::plus);
        } catch (IOException hasEnded) {
            return Duration.ZERO;
        }
    }

    /** Ends whatever has been started, and deletes its files. */
    synchronized void stop() {
        while (!running.isEmpty()) {
            try {
                running.pop().run();
            } catch (Exception e) {
                System.err.println("Cleaning up failed: " + e);
            }
        }
    }
}
