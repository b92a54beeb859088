package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.testsupport.Timing;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The shared cluster loses its witness for good, and fails over as two servers with a share. Only
 * {@link CleanEndIT} uses it afterwards.
 */
@Tag("system")
@Order(13)
@ExtendWith(ClusterExtension.OnPayara.class)
class TwoServersIT {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    @Test
    void theStandbyTakesOverWithEveryRowWhenTheActiveNodeIsKilled(Cluster cluster)
            throws IOException {
        cluster.bringHome();
        try (Load load = cluster.load()) {
            cluster.killNodes(List.of(Layout.WITNESS));
            load.awaitWritesAfter(System.nanoTime(), LIMIT);
            removeWitness(cluster);
            cluster.awaitNormal();
            assertEquals(2, cluster.status(Layout.BETA).orElseThrow().members().size());

            long killed = System.nanoTime();
            cluster.killNodes(List.of(Layout.ALPHA));

            cluster.awaitServing(Layout.BETA, LIMIT);
            load.awaitWritesAfter(System.nanoTime(), LIMIT);
            Timing.record(
                    "two servers with a share: no write after a kill",
                    load.outageSince(killed),
                    Duration.ofSeconds(4));
            load.finish().assertGood();
        }
    }

    private static void removeWitness(Cluster cluster) throws IOException {
        Layout layout = cluster.layout();
        List<String> arguments =
                List.of(
                        "cluster",
                        "witness",
                        "remove",
                        Layout.WITNESS,
                        "--share=" + Files.createDirectory(layout.directory().resolve("share")),
                        "--url=" + layout.url(Layout.BETA),
                        "--token-file=" + layout.token(Layout.BETA));
        Command removed = Command.run(cluster.distribution(), Cluster.SETTLE, arguments);
        assertEquals(0, removed.status(), removed::output);
    }
}
