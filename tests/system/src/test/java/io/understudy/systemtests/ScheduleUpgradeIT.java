package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.cli.remote.NodeClient;
import io.understudy.core.view.ClusterBackupView.BackupArchive;
import io.understudy.core.view.ClusterBackupView.BackupArchives;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
        try {
            return NodeClient.JSON
                    .readValue(
                            cluster.node(Layout.ALPHA)
                                    .part("GET", "cluster-backup/archives", null)
                                    .body(),
                            BackupArchives.class)
                    .archives();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
