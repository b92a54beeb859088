package io.understudy.storage.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.core.database.ReplicationMode;
import io.understudy.host.Wait;
import io.understudy.testsupport.BenchmarkComparison;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Commits per second of an adopted server, beside the engine's own synchronous replication on the
 * same disk. The two take turns; the medians are printed.
 */
@Tag("servers")
@Tag("slow")
@Tag("campaign")
class CommitBenchmarkTest {

    private static final int CLIENTS = 8;
    private static final Duration TURN = Duration.ofSeconds(3);

    @TempDir Path directory;

    private final AtomicLong ids = new AtomicLong();

    @Test
    void postgresql() throws Exception {
        Optional<Path> programs = PostgresInstallation.distribution();
        assumeTrue(programs.isPresent(), "this host has no PostgreSQL");
        try (EnginePair ours =
                        adopted(
                                (home, port) ->
                                        Optional.of(
                                                new PostgresInstallation(
                                                        home, port, programs.get())));
                EnginePair theirs =
                        plain(
                                (home, port) ->
                                        Optional.of(
                                                new PostgresInstallation(
                                                        home, port, programs.get())))) {
            compare("PostgreSQL", ours, theirs);
        }
    }

    @Test
    void mariadb() throws Exception {
        assumeTrue(
                Files.exists(Path.of("/usr/bin/mariadb-backup")),
                "this host has no mariadb-backup");
        EnginePair.Installer installer =
                (home, port) -> Optional.of(new MariaDbInstallation(home, port, Path.of("/usr")));
        try (EnginePair ours = adopted(installer);
                EnginePair theirs = plain(installer)) {
            compare("MariaDB, whose own standby acknowledges without fsync", ours, theirs);
            theirs.beta.site().admin("SET GLOBAL sync_relay_log = 1");
            compare("MariaDB, with sync_relay_log = 1 on both", ours, theirs);
            assertTrue(
                    theirs.alpha
                            .site()
                            .admin("SHOW STATUS LIKE 'Rpl_semi_sync_master_status'")
                            .endsWith("ON"));
        }
    }

    private EnginePair adopted(EnginePair.Installer installer) throws Exception {
        EnginePair pair = new EnginePair(directory.resolve("adopted"), installer);
        pair.install();
        pair.pair();
        return pair;
    }

    private EnginePair plain(EnginePair.Installer installer) throws Exception {
        EnginePair pair = new EnginePair(directory.resolve("plain"), installer);
        pair.install();
        pair.alpha.site().replicateTo(pair.beta.site(), pair.alpha.place.host());
        pair.alpha.sql("CREATE TABLE items (id bigint PRIMARY KEY)");
        return pair;
    }

    private void compare(String what, EnginePair ours, EnginePair theirs) throws Exception {
        BenchmarkComparison commits =
                new BenchmarkComparison(what + ": commits per second", "the engine's own");
        for (int run = 0; run < BenchmarkComparison.RUNS; run++) {
            commits.add(commitsPerSecond(ours), commitsPerSecond(theirs));
        }
        assertEquals(ReplicationMode.SYNCHRONOUS, ours.alpha.engine.observe().replication());
        System.out.println(commits);
    }

    private long commitsPerSecond(EnginePair pair) throws Exception {
        long end = System.nanoTime() + TURN.toNanos();
        List<Future<Long>> clients = new ArrayList<>();
        for (int i = 0; i < CLIENTS; i++) {
            clients.add(pair.workers.submit(() -> insertUntil(pair.alpha, end)));
        }
        while (System.nanoTime() - end < 0) {
            // As a node does; the plain pair's engines have nothing to ask.
            pair.alpha.engine.observe();
            pair.beta.engine.observe();
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
        }
        long commits = 0;
        for (Future<Long> client : clients) {
            commits += client.get();
        }
        // A standby that is still applying would slow the next turn down.
        String count = "SELECT count(*) FROM items";
        String written = pair.alpha.site().admin(count);
        Wait.until(
                "the standby",
                EnginePair.LIMIT,
                () -> pair.beta.site().admin(count).equals(written));
        return commits / TURN.toSeconds();
    }

    private long insertUntil(EnginePair.Node node, long end) throws Exception {
        long commits = 0;
        try (Connection connection = node.connect();
                Statement statement = connection.createStatement()) {
            while (System.nanoTime() - end < 0) {
                commits +=
                        statement.executeUpdate(
                                "INSERT INTO items VALUES (" + ids.incrementAndGet() + ")");
            }
        }
        return commits;
    }
}
