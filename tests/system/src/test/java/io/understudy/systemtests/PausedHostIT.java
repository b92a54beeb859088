package io.understudy.systemtests;

import static io.understudy.systemtests.Layout.ALPHA;
import static io.understudy.systemtests.Layout.BETA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.view.Headline;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** All processes of the active host stand still, as for a snapshot of its virtual machine. */
@Tag("system")
@Tag("full")
@Order(3)
@ExtendWith(ClusterExtension.class)
class PausedHostIT {

    private static final Duration LIMIT = Duration.ofSeconds(120);
    private static final Duration PAUSE = Duration.ofSeconds(4);
    private static final String EVENT = "FAILOVER_BY_PAUSE";

    @Test
    void theAdvisedLeaseRidesOutThePauseThatCausedAFailover(Cluster cluster) throws IOException {
        cluster.bringHome();
        cluster.awaitWhole(ALPHA);
        long earlier = cluster.node(BETA).told(EVENT);
        try (Load load = cluster.load()) {
            pauseAlpha(cluster);
            cluster.awaitWhole(BETA);
            cluster.node(BETA).awaitTold(EVENT, earlier + 1);
            Headline headline =
                    Await.value(
                            "the status advises a lease",
                            LIMIT,
                            () ->
                                    cluster.instance(ALPHA)
                                            .map(instance -> instance.headline())
                                            .filter(h -> h.next().values().containsKey("setting")));
            assertTrue(headline.why().text().contains("alpha was paused"), headline::toString);

            String setting = String.valueOf(headline.next().values().get("setting"));
            cluster.apply(
                    Files.readString(cluster.layout().groupFile())
                            .replace("timers: fast", setting));
            cluster.bringHome();
            cluster.awaitWhole(ALPHA);
            long losses = cluster.node(BETA).told("LEASE_LOST");
            long database = cluster.postgres(ALPHA);
            pauseAlpha(cluster);
            load.awaitWritesAfter(System.nanoTime(), LIMIT);

            cluster.awaitWhole(ALPHA);
            assertEquals(database, cluster.postgres(ALPHA));
            assertEquals(losses, cluster.node(BETA).told("LEASE_LOST"));
            load.finish().assertGood();
        }
        cluster.apply();
    }

    private static void pauseAlpha(Cluster cluster) {
        long[] processes = cluster.processesOf(List.of(ALPHA));
        Host.signal("STOP", processes);
        try {
            Await.pass(PAUSE);
        } finally {
            Host.signal("CONT", processes);
        }
    }
}
