package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.view.ClusterView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** A cold start: all members are killed at once, and only two of them come back at first. */
final class ColdStart {

    private ColdStart() {}

    /**
     * Fails unless the two serve in a later epoch, with all that was acknowledged, and name the one
     * that is missing. Then that one comes too, and all is Normal.
     */
    static void servesWithout(String absent, Cluster cluster) {
        cluster.awaitNormal();
        long before = cluster.instance(Layout.ALPHA).orElseThrow().epoch();
        List<String> two = new ArrayList<>(Layout.MEMBERS);
        two.remove(absent);
        Collections.shuffle(two);
        List<String> nodes = two.stream().filter(Layout.NODES::contains).toList();
        try (Load load = cluster.load()) {
            cluster.killNodes(Layout.MEMBERS);
            System.out.println("all killed; started again in the order " + two);
            long began = System.nanoTime();
            cluster.startAll(two);
            Await.until(
                    nodes + " answer",
                    Cluster.SETTLE,
                    cluster::describe,
                    () -> nodes.stream().allMatch(node -> cluster.status(node).isPresent()));
            long ready = System.nanoTime();
            Await.until(
                    "one of " + nodes + " serves without " + absent,
                    Cluster.SETTLE,
                    cluster::describe,
                    () -> nodes.stream().anyMatch(node -> serves(node, cluster)));
            Duration served = Duration.ofNanos(System.nanoTime() - ready);
            load.awaitWritesAfter(ready, Cluster.SETTLE);
            System.out.printf(
                    "cold start without %s: served %d ms after the nodes answered; no write for"
                            + " %d ms%n",
                    absent, served.toMillis(), load.outageSince(began).toMillis());

            String active = cluster.active();
            long after = cluster.instance(active).orElseThrow().epoch();
            assertTrue(after > before, "the epoch rises from " + before + ", and is " + after);
            ClusterView view = cluster.status(active).orElseThrow();
            assertFalse(view.redundant(), cluster::describe);
            assertTrue(
                    view.redundancyProblem().toString().contains(absent),
                    () -> String.valueOf(view.redundancyProblem()));
            load.finish().assertGood();
        }
        cluster.member(absent).start();
        cluster.bringHome();
    }

    private static boolean serves(String node, Cluster cluster) {
        return cluster.instance(node).filter(i -> node.equals(i.active())).isPresent();
    }
}
