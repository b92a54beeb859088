package io.understudy.aaa.session;

import io.understudy.part.store.PartDatabase;
import io.understudy.testsupport.EmbeddedPostgres;
import io.understudy.testsupport.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The embedded PostgreSQL server, as a child of the test. */
public final class Postgres implements AutoCloseable {

    private final Path directory;
    private final int port;
    private final String sync;
    private Process server;

    /** A server that promises nothing about the loss of power, and so is quick. */
    public Postgres() throws Exception {
        this(false);
    }

    /**
     * @param sync whether what is committed is on the disk
     */
    public Postgres(boolean sync) throws Exception {
        this.sync = "fsync=" + (sync ? "on" : "off");
        directory = EmbeddedPostgres.createDirectory();
        port = FreePorts.next();
        EmbeddedPostgres.initialize(directory.resolve("data"), "radius");
        start();
        query("CREATE DATABASE radius", "postgres");
    }

    /** Stops a server, copies it, and starts both; the copy as a streaming standby. */
    public Postgres(Postgres primary) throws Exception {
        sync = primary.sync;
        directory = EmbeddedPostgres.createDirectory();
        port = FreePorts.next();
        primary.server.destroy();
        if (!primary.server.waitFor(60, TimeUnit.SECONDS)) {
            throw new IOException("the primary still has clients");
        }
        Path data = directory.resolve("data");
        run(List.of("cp", "-a", primary.directory.resolve("data").toString(), data.toString()));
        Files.setOwner(Files.createFile(data.resolve("standby.signal")), Files.getOwner(data));
        Files.writeString(
                data.resolve("postgresql.auto.conf"),
                "primary_conninfo = 'host=127.0.0.1 user=radius port=" + primary.port + "'\n");
        primary.start();
        start();
    }

    private static void run(List<String> command) throws Exception {
        Process process =
                new ProcessBuilder(command)
                        .directory(new java.io.File("/"))
                        .redirectErrorStream(true)
                        .start();
        String said = new String(process.getInputStream().readAllBytes());
        if (process.waitFor() != 0) {
            throw new IOException(command + ": " + said);
        }
    }

    public void start() throws Exception {
        server =
                new ProcessBuilder(
                                EmbeddedPostgres.command(
                                        "postgres",
                                        "-D",
                                        directory.resolve("data").toString(),
                                        "-c",
                                        "port=" + port,
                                        "-c",
                                        "listen_addresses=127.0.0.1",
                                        "-c",
                                        "unix_socket_directories=",
                                        "-c",
                                        sync))
                        .directory(new java.io.File("/"))
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start();
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (true) {
            try {
                query("SELECT 1", "postgres");
                return;
            } catch (SQLException notYet) {
                if (System.nanoTime() > end) {
                    throw notYet;
                }
                TimeUnit.MILLISECONDS.sleep(50);
            }
        }
    }

    /** Ends it at once, as a crash does. */
    public void kill() throws InterruptedException {
        // Its children notice, and end by themselves.
        server.destroyForcibly().waitFor();
        TimeUnit.MILLISECONDS.sleep(300);
    }

    public long pid() {
        return server.pid();
    }

    public PartDatabase place() {
        return new PartDatabase("127.0.0.1:" + port, "radius", "radius", "", "test");
    }

    /** Returns the first column of the first row; null if there is none. */
    public String query(String sql) throws SQLException {
        return query(sql, "radius");
    }

    private String query(String sql, String database) throws SQLException {
        try (Connection connection =
                        DriverManager.getConnection(
                                "jdbc:postgresql://127.0.0.1:" + port + "/" + database,
                                "radius",
                                "");
                Statement statement = connection.createStatement()) {
            if (!statement.execute(sql)) {
                return null;
            }
            try (ResultSet found = statement.getResultSet()) {
                return found.next() ? found.getString(1) : null;
            }
        }
    }

    @Override
    public void close() throws IOException {
        try {
            server.destroy();
            server.waitFor(10, TimeUnit.SECONDS);
            server.destroyForcibly().waitFor();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        EmbeddedPostgres.delete(directory);
    }
}
