package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.timing.Timers;
import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two of three voters are lost at once, or one stays away from a cold start: each choice. */
@Tag("slow")
@Order(7)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(ClusterExtension.class)
class EmergencyIT {

    @Test
    @Order(1)
    void twoServersKilledAndRestartedByTheirLaunchersServeAgain(Cluster cluster) throws Exception {
        for (List<String> two :
                List.of(
                        List.of(Layout.ALPHA, Layout.WITNESS),
                        List.of(Layout.BETA, Layout.WITNESS),
                        List.of(Layout.ALPHA, Layout.BETA))) {
            cluster.awaitNormal();
            long before = epoch(cluster);
            try (Load load = cluster.load()) {
                Host.signal("KILL", two.stream().mapToLong(cluster::server).toArray());
                long killed = System.nanoTime();
                // The survivor may serve on for as long as its last renewal lets it.
                load.awaitWritesAfter(killed + Timers.FAST.lease().toNanos(), Cluster.SETTLE);
                System.out.println(
                        "servers of "
                                + two
                                + " killed: no write for "
                                + load.outageSince(killed).toMillis()
                                + " ms");
                load.finish().assertGood();
            }
            cluster.bringHome();
            assertTrue(epoch(cluster) > before, "the epoch rises from " + before);
        }
    }

    @ParameterizedTest(name = "without {0}")
    @ValueSource(strings = {Layout.ALPHA, Layout.BETA, Layout.WITNESS})
    @Order(2)
    void twoOfThreeServeAfterAColdStart(String absent, Cluster cluster) {
        ColdStart.servesWithout(absent, cluster);
    }

    private static long epoch(Cluster cluster) {
        return cluster.instance(cluster.active()).orElseThrow().epoch();
    }
}
