package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The copy that a node has set aside when its pair was taken apart. */
record LeftCopy(Path directory, String address) {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final int OWN_PORT = 15499;

    /** Waits until a node has no copy in use any more; returns the one that it set aside last. */
    static LeftCopy await(Cluster cluster, String node) {
        Path databases = cluster.layout().data(node).resolve("databases");
        Path left =
                Await.withoutRetry(
                        () ->
                                Await.value(
                                        "what " + node + " kept is set aside",
                                        LIMIT,
                                        () -> {
                                            if (Files.exists(
                                                    databases
                                                            .resolve(Layout.INSTANCE)
                                                            .resolve(Layout.INSTANCE)
                                                            .resolve("data"))) {
                                                return Optional.empty();
                                            }
                                            try (Stream<Path> entries = Files.list(databases)) {
                                                return entries.filter(
                                                                one ->
                                                                        one.getFileName()
                                                                                .toString()
                                                                                .startsWith(
                                                                                        Layout
                                                                                                        .INSTANCE
                                                                                                + ".unpaired-"))
                                                        .max(Comparator.naturalOrder());
                                            } catch (IOException e) {
                                                return Optional.empty();
                                            }
                                        }));
        return new LeftCopy(left, cluster.layout().address(node));
    }

    /** Starts the copy by itself, as its note says, and counts the rows of a table. */
    long rows(String table) throws Exception {
        Path copy = directory.resolve(Layout.INSTANCE);
        Process script =
                new ProcessBuilder("./start-by-hand.sh", Integer.toString(OWN_PORT))
                        .directory(copy.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve("start.log").toFile())
                        .start();
        try {
            String url = "jdbc:postgresql://" + address + ":" + OWN_PORT + "/" + Layout.INSTANCE;
            String password = Files.readString(copy.resolve("password")).strip();
            return Await.value(
                    "the copy takes connections",
                    LIMIT,
                    () -> {
                        try (Connection connection =
                                        DriverManager.getConnection(
                                                url, Layout.INSTANCE, password);
                                ResultSet rows =
                                        connection
                                                .createStatement()
                                                .executeQuery("SELECT count(*) FROM " + table)) {
                            rows.next();
                            return Optional.of(rows.getLong(1));
                        } catch (SQLException notYet) {
                            return Optional.empty();
                        }
                    });
        } finally {
            script.destroy();
            assertTrue(script.waitFor(20, TimeUnit.SECONDS), "the script ends");
        }
    }
}
