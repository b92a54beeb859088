package io.understudy.web;

import static org.awaitility.Awaitility.await;

import io.understudy.testsupport.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Objects;

/** The host's MariaDB server on loopback, without accounts, and with a database {@code radius}. */
final class SourceMariaDb implements AutoCloseable {

    private final Process server;
    private final int port;

    SourceMariaDb(Path directory) throws IOException {
        port = FreePorts.next();
        Files.createDirectories(directory.resolve("radius"));
        server =
                new ProcessBuilder(
                                "/usr/sbin/mariadbd",
                                "--no-defaults",
                                "--user=" + System.getProperty("user.name"),
                                "--datadir=" + directory,
                                "--tmpdir=" + directory,
                                "--socket=s",
                                "--bind-address=127.0.0.1",
                                "--port=" + port,
                                "--skip-grant-tables",
                                "--character-set-server=latin1",
                                "--default-time-zone=+08:00",
                                "--innodb-buffer-pool-size=32M",
                                "--innodb-log-file-size=8M")
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve("log").toFile())
                        .start();
    }

    String url() {
        return "mariadb://127.0.0.1:" + port + "/radius";
    }

    /** Runs statements as soon as the server is up. */
    void execute(String sql) throws SQLException {
        try (Connection connection =
                        await().atMost(Duration.ofSeconds(60))
                                .ignoreExceptions()
                                .until(this::connect, Objects::nonNull);
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private Connection connect() throws SQLException {
        return DriverManager.getConnection(
                "jdbc:" + url() + "?allowMultiQueries=true", "radius", "");
    }

    @Override
    public void close() {
        server.destroyForcibly().onExit().join();
    }
}
