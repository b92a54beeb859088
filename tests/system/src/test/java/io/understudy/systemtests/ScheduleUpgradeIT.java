package io.understudy.systemtests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.cli.remote.NodeClient;
import io.understudy.core.view.ClusterBackupView;
import io.understudy.core.view.ClusterBackupView.BackupArchive;
import io.understudy.core.view.ClusterBackupView.BackupArchives;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A schedule of 1.0.0 goes on through an upgrade and its rollback, also while the pair is mixed.
 */
@Tag("system")
@Tag("slow")
@Order(103)
class ScheduleUpgradeIT {
    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void noScheduledTimeRunsTwice() throws Exception {
        BuiltDistribution released =
                ReleasedBuild.find("7a257fb2", BuiltDistribution.find().jdk()).orElseThrow();
        Cluster cluster = Cluster.make();
        try {
            upgradeAndRollBack(cluster, released);
            restoreWhatTheReleaseSaves(cluster);
        } catch (Exception | AssertionError e) {
            cluster.abandon("ScheduleUpgradeIT", e);
            throw e;
        }
        cluster.close();
    }

    private static void upgradeAndRollBack(Cluster cluster, BuiltDistribution released)
            throws IOException {
        Layout.MEMBERS.forEach(name -> cluster.member(name).install(released));
        cluster.startAll(Layout.MEMBERS);
        cluster.apply();
        cluster.bringHome();
        Path passphrase =
                Files.writeString(
                        cluster.layout().directory().resolve("passphrase"),
                        "a passphrase of the test");
        WokenReader.run(
                cluster,
                Layout.ALPHA,
                "backup",
                "schedule",
                "* * * * *",
                "--keep",
                "100",
                "--passphrase-file",
                passphrase.toString());
        awaitBackupOfAlpha(cluster);
        for (BuiltDistribution build : List.of(cluster.distribution(), released)) {
            Member alpha = cluster.member(Layout.ALPHA);
            cluster.act("switchover");
            alpha.askToStop();
            assertTrue(alpha.awaitEnd(Cluster.SETTLE).isPresent(), alpha::lastWords);
            alpha.install(build);
            alpha.start();
            cluster.awaitWhole(Layout.BETA);
            cluster.bringHome();
            awaitBackupOfAlpha(cluster);
        }
        List<Instant> minutes =
                archives(cluster).stream()
                        .map(one -> Instant.parse(one.created()).truncatedTo(ChronoUnit.MINUTES))
                        .toList();
        assertEquals(minutes.stream().distinct().toList(), minutes);
    }

    /** Both nodes run 1.0.0 again. The row is only in the log, and the command is of this build. */
    private static void restoreWhatTheReleaseSaves(Cluster cluster)
            throws IOException, InterruptedException {
        Path home = cluster.layout().directory();
        WokenReader.run(
                cluster,
                Layout.ALPHA,
                "backup",
                "schedule",
                "0 0 1 1 *",
                "--directory",
                home + "/archives",
                "--point-in-time");
        awaitSavedLog(cluster);
        WokenReader.run(
                cluster,
                Layout.ALPHA,
                "db",
                "shell",
                "-c",
                "CREATE TABLE notes AS SELECT 'only in the log'::text AS note");
        awaitSavedLog(cluster);
        Process export =
                new ProcessBuilder(
                                cluster.distribution().checkout() + "/bin/understudy",
                                "backup",
                                "export",
                                "archives",
                                "--passphrase-file",
                                "passphrase",
                                "--output",
                                "dump.sql")
                        .directory(home.toFile())
                        .redirectErrorStream(true)
                        .start();
        String output = new String(export.getInputStream().readAllBytes(), UTF_8);
        assertEquals(0, export.waitFor(), output);
        assertTrue(Files.readString(home.resolve("dump.sql")).contains("only in the log"), output);
    }

    private static void awaitSavedLog(Cluster cluster) {
        Instant since = Instant.now();
        Await.until(
                "the saved log",
                Duration.ofMinutes(4),
                cluster::describe,
                () ->
                        get(cluster, "cluster-backup", ClusterBackupView.class)
                                .stores()
                                .get(0)
                                .windows()
                                .stream()
                                .anyMatch(window -> Instant.parse(window.to()).isAfter(since)));
    }

    private static void awaitBackupOfAlpha(Cluster cluster) {
        Instant since = Instant.now();
        Await.until(
                "a scheduled backup of alpha",
                Cluster.SETTLE,
                cluster::describe,
                () ->
                        archives(cluster).stream()
                                .anyMatch(
                                        one ->
                                                one.node().equals(Layout.ALPHA)
                                                        && Instant.parse(one.created())
                                                                .isAfter(since)));
    }

    private static List<BackupArchive> archives(Cluster cluster) {
        return get(cluster, "cluster-backup/archives", BackupArchives.class).archives();
    }

    private static <T> T get(Cluster cluster, String path, Class<T> type) {
        try {
            return NodeClient.JSON.readValue(
                    cluster.node(Layout.ALPHA).part("GET", path, null).body(), type);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
