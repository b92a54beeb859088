package io.understudy.part.store;

import io.understudy.testsupport.EmbeddedPostgres;
import io.understudy.testsupport.FreePorts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The embedded PostgreSQL server, as a child of the test. */
public class PartPostgres implements AutoCloseable {

    private static final String USER = "part";

    private final Path directory;
    private final Process server;
    private final int port;

    public PartPostgres() throws Exception {
        directory = EmbeddedPostgres.createDirectory();
        port = FreePorts.next();
        String data = directory.resolve("data").toString();
        EmbeddedPostgres.initialize(Path.of(data), USER);
        server =
                builder(
                                EmbeddedPostgres.command(
                                        "postgres",
                                        "-D",
                                        data,
                                        "-p",
                                        Integer.toString(port),
                                        "-h",
                                        "127.0.0.1",
                                        "-k",
                                        "",
                                        "-F"))
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start();
        awaitAnswer();
    }

    private static ProcessBuilder builder(List<String> command) {
        return new ProcessBuilder(command).directory(new File("/")).redirectErrorStream(true);
    }

    private void awaitAnswer() throws Exception {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (true) {
            try {
                query("SELECT 1");
                return;
            } catch (SQLException notYet) {
                if (System.nanoTime() > end) {
                    throw notYet;
                }
                TimeUnit.MILLISECONDS.sleep(50);
            }
        }
    }

    public int port() {
        return port;
    }

    public PartDatabase place() {
        return new PartDatabase("127.0.0.1:" + port, "postgres", USER, "", "test");
    }

    /** Returns the first column of the first row; null if there is none. */
    public final String query(String sql) throws SQLException {
        try (Connection connection =
                        DriverManager.getConnection(
                                "jdbc:postgresql://127.0.0.1:" + port + "/postgres", USER, "");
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
            // A fast shutdown: after SIGTERM it would wait for pooled connections.
            builder(List.of("sh", "-c", "kill -INT " + server.pid())).start().waitFor();
            if (!server.waitFor(10, TimeUnit.SECONDS)) {
                server.destroyForcibly().waitFor();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        EmbeddedPostgres.delete(directory);
    }
}
