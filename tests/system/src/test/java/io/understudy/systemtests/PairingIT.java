package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.view.ClusterView;
import io.understudy.core.view.ExplanationView;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/** A pair is taken apart, either side is of use, and it is a pair again. */
@Tag("system")
@Order(8)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(ClusterExtension.class)
@Tag("full")
class PairingIT {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    @Test
    @Order(1)
    void takenApartTheOneServesOnAndTheOtherHasItsCopy(Cluster cluster) throws Exception {
        cluster.awaitNormal();
        try (Load load = cluster.load()) {
            load.awaitWritesAfter(System.nanoTime(), LIMIT);
            long events = cluster.node(Layout.ALPHA).told("UNPROTECTED");
            long epoch = cluster.instance(Layout.ALPHA).orElseThrow().epoch();
            long began = System.nanoTime();
            NodeApi.Answer refused =
                    cluster.node(Layout.BETA).shape("unpair", "{\"keep\":\"beta\"}");
            assertEquals(409, refused.status(), refused::body);
            NodeApi.Answer done = cluster.node(Layout.BETA).shape("unpair", "{}");
            assertEquals(200, done.status(), done::body);
            awaitAlone(cluster, Layout.ALPHA);
            assertEquals(
                    List.of(Layout.ALPHA),
                    cluster
                            .node(Layout.ALPHA)
                            .explanation(Layout.INSTANCE)
                            .orElseThrow()
                            .nodes()
                            .stream()
                            .map(ExplanationView.NodePart::node)
                            .toList());
            load.awaitWritesAfter(System.nanoTime(), LIMIT);
            Duration outage = load.outageSince(began);
            System.out.println("unpair: no write for " + outage.toMillis() + " ms");
            assertEquals(
                    epoch, cluster.instance(Layout.ALPHA).orElseThrow().epoch(), "alpha served on");
            assertTrue(LeftCopy.await(cluster, Layout.BETA).rows("writes") > 0);
            // What would have been told before that is in the log with it.
            cluster.node(Layout.ALPHA).awaitTold("UNPAIRED", 1);
            assertEquals(events, cluster.node(Layout.ALPHA).told("UNPROTECTED"));

            NodeApi.Answer paired = cluster.node(Layout.ALPHA).shape("pair", "{\"node\":\"beta\"}");
            assertEquals(200, paired.status(), paired::body);
            cluster.awaitNormal();
            load.finish().assertGood();
        }
    }

    @Test
    @Order(2)
    void theBackupCanBeTheOneThatIsKept(Cluster cluster) throws Exception {
        cluster.awaitNormal();
        try (Load load = cluster.load()) {
            load.awaitWritesAfter(System.nanoTime(), LIMIT);
            cluster.act("switchover");
            cluster.awaitWhole(Layout.BETA);
            cluster.killNodes(List.of(Layout.ALPHA));
            NodeApi.Answer done = cluster.node(Layout.BETA).shape("unpair", "{}");
            assertEquals(200, done.status(), done::body);
            awaitAlone(cluster, Layout.BETA);
            load.awaitWritesAfter(System.nanoTime(), LIMIT);

            // Away while it was taken out: it learns of it and does not serve.
            cluster.member(Layout.ALPHA).start();
            awaitAlone(cluster, Layout.ALPHA);
            LeftCopy.await(cluster, Layout.ALPHA);
            assertFalse(cluster.node(Layout.ALPHA).active());
            assertTrue(cluster.node(Layout.BETA).active());

            NodeApi.Answer paired =
                    cluster.node(Layout.BETA).shape("pair", "{\"node\":\"alpha\",\"home\":true}");
            assertEquals(200, paired.status(), paired::body);
            cluster.awaitWhole(Layout.BETA);
            load.finish().assertGood();
        }
        cluster.bringHome();
    }

    /** Waits until a node says that this one serves alone, and that nothing is wrong with it. */
    private static void awaitAlone(Cluster cluster, String keeps) {
        for (String node : Layout.NODES) {
            if (!cluster.member(node).isRunning()) {
                continue;
            }
            Await.until(
                    node + " sees " + keeps + " alone",
                    Cluster.SETTLE,
                    cluster::describe,
                    () -> cluster.status(node).filter(v -> isAlone(v, keeps)).isPresent());
        }
    }

    private static boolean isAlone(ClusterView view, String keeps) {
        ClusterView.Group group = view.groups().get(0);
        ClusterView.Instance instance = group.instances().get(0);
        boolean mine = keeps.equals(view.node());
        return group.nodes().size() == 1
                && group.states().get(0).state().equals("NORMAL")
                && group.states().get(0).advice().equals("stand-alone")
                && instance.protection().equals("ALONE")
                && group.nodes().get(0).equals(instance.active())
                && (!mine || instance.inSync().size() <= 1);
    }
}
