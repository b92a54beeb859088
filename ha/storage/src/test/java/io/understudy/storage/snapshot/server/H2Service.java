package io.understudy.storage.snapshot.server;

import io.understudy.storage.snapshot.Access;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.TimeUnit;

/** A service of its own process that has an H2 database open and writes a row again and again. */
public final class H2Service implements AutoCloseable {

    private final Process process;
    private final BufferedReader said;

    /**
     * @param options of its JDBC URL
     */
    public H2Service(Access access, String options) throws IOException {
        process =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-XX:+UseSerialGC",
                                "-cp",
                                System.getProperty("java.class.path"),
                                H2Service.class.getName(),
                                "jdbc:h2:file:" + access.host() + "/" + access.database() + options,
                                access.user())
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start();
        said = process.inputReader();
        process.outputWriter().append(access.password()).append("\n").flush();
    }

    /** Waits until it has written so many more rows. */
    public void awaitRows(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            if (said.readLine() == null) {
                throw new IOException("the service has ended");
            }
        }
    }

    @Override
    public void close() throws IOException {
        process.destroyForcibly().onExit().join();
        said.close();
    }

    /** Takes URL and user; the password is the first line of its input. */
    public static void main(String[] arguments) throws Exception {
        String password = new BufferedReader(new InputStreamReader(System.in)).readLine();
        while (true) {
            try (Connection connection =
                            DriverManager.getConnection(arguments[0], arguments[1], password);
                    Statement statement = connection.createStatement()) {
                statement.execute("CREATE TABLE IF NOT EXISTS written (v INT, t VARCHAR)");
                while (true) {
                    statement.execute("INSERT INTO written VALUES (1, REPEAT('x', 3000))");
                    // A byte each: what nobody reads must not fill the pipe.
                    System.out.println();
                    TimeUnit.MILLISECONDS.sleep(3);
                }
            } catch (SQLException disconnected) {
                if (disconnected.getErrorCode() == 28000) {
                    throw disconnected;
                }
            }
        }
    }
}
