package io.understudy.systemtests.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.view.ClusterView;
import io.understudy.systemtests.Await;
import io.understudy.systemtests.Cluster;
import io.understudy.systemtests.Layout;
import io.understudy.systemtests.Load;
import io.understudy.testsupport.Timing;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/** Each of the two networks between the nodes is cut in turn, under load; in the lab of LabIT. */
@Tag("system")
@Order(21)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(LabExtension.class)
@Tag("slow")
class DirectLinkIT {

    private static final Duration LIMIT = Duration.ofSeconds(20);

    private static final String SECOND_ADDRESS = Wires.DIRECT_NETWORK + ".100/24";

    /** How long a cut lasts. */
    private static final Duration CUT = Duration.ofSeconds(6);

    /** What a stream needs that has to be made anew by the other network. */
    private static final Duration PAUSE = Duration.ofMillis(2000);

    @AfterAll
    static void close(LabExtension.Shared shared) {
        shared.close();
    }

    private static boolean is(Cluster cluster, String node, String path, String state) {
        return cluster.status(node).stream()
                .flatMap(view -> view.members().stream())
                .filter(member -> member.name().equals(Layout.other(node)))
                .flatMap(member -> member.paths().stream())
                .anyMatch(p -> p.path().equals(path) && p.state().equals(state));
    }

    private static void await(Cluster cluster, String node, String path, String state) {
        Await.until(
                path + " is " + state + " on " + node,
                LIMIT,
                cluster::describe,
                () -> is(cluster, node, path, state));
    }

    private static long told(Cluster cluster, String code) throws IOException {
        return cluster.node(cluster.active()).told(code);
    }

    private static ClusterView.Instance seen(Cluster cluster, String node) {
        return Await.value("the state of " + node, LIMIT, () -> cluster.instance(node));
    }

    /**
     * Both nodes miss the path; nothing else comes of it, and the alarm ends with the cut.
     *
     * @param missing the nodes that can be asked meanwhile
     */
    private static void onlyAnAlarm(
            Lab lab, String path, List<String> missing, Runnable cut, Runnable mend)
            throws IOException {
        Cluster cluster = lab.cluster();
        String active = cluster.active();
        String standby = Layout.other(active);
        cluster.awaitWhole(active);
        for (String node : Layout.NODES) {
            await(cluster, node, "MAIN", "UP");
            await(cluster, node, "DIRECT", "UP");
        }
        long epoch = seen(cluster, active).epoch();
        String before = path + "_LINK_LOST";
        long lost = told(cluster, before);
        long returned = told(cluster, path + "_LINK_RETURNED");
        try (Load load = cluster.load()) {
            long began = System.nanoTime();
            cut.run();
            for (String node : missing) {
                await(cluster, node, path, "LOST");
            }
            while (System.nanoTime() - began < CUT.toNanos()) {
                assertEquals("SYNCHRONOUS", seen(cluster, active).protection());
                Await.pass(Duration.ofMillis(200));
            }
            mend.run();
            for (String node : Layout.NODES) {
                await(cluster, node, path, "UP");
            }
            load.awaitWritesAfter(System.nanoTime(), LIMIT);
            Duration pause = load.gapSince(began).length();
            Timing.record("write outage when the " + path + " link is lost", pause, PAUSE);
            load.finish().assertGood();
            assertEquals(active, cluster.active());
            assertEquals(epoch, seen(cluster, active).epoch());
            cluster.awaitWhole(active);
            // Each node says so, also one that cannot be asked meanwhile.
            cluster.node(active).awaitTold(before, lost + Layout.NODES.size());
            cluster.node(active).awaitTold(path + "_LINK_RETURNED", returned + 1);
            assertEquals(lost + Layout.NODES.size(), told(cluster, before));
        }
        assertTrue(cluster.instance(standby).isPresent());
    }

    @Test
    @Order(1)
    void theDirectLinkIsLost(Lab lab) throws IOException {
        lab.asClient(
                () -> {
                    onlyAnAlarm(lab, "DIRECT", Layout.NODES, lab::separateDirect, lab::pass);
                    return null;
                });
    }

    /** Only the standby's cable to everybody else is drawn: it goes on following. */
    @Test
    @Order(2)
    void theOtherNetworkOfTheStandbyIsLost(Lab lab) throws IOException {
        lab.asClient(
                () -> {
                    String active = lab.cluster().active();
                    String standby = Layout.other(active);
                    onlyAnAlarm(
                            lab,
                            "MAIN",
                            List.of(active),
                            () -> lab.unplugMain(standby),
                            () -> lab.plug(standby));
                    return null;
                });
    }

    /** The lease decides: that the active is heard by the link does not keep it in its place. */
    @Test
    @Order(3)
    void theOtherNetworkOfTheActiveIsLost(Lab lab) throws IOException {
        LabTrial trial = LabTrial.of(LabFault.CUT_MAIN, lab, false);
        System.out.println(trial);
        trial.assertSafe();
    }

    @Test
    @Order(4)
    void theOtherNetworkBetweenThemIsLost(Lab lab) throws IOException {
        LabTrial trial = LabTrial.of(LabFault.CUT_MAIN_BETWEEN, lab, false);
        System.out.println(trial);
        trial.assertSafe();
    }

    /**
     * The witness is not on the second network, and the failed host's kernel still answers there.
     */
    @Test
    @Order(5)
    void addressOnASecondNetworkFailsOverWithoutAnAlarm(Lab lab) throws IOException {
        lab.asClient(
                () -> {
                    failOverOnTwoNetworks(lab);
                    return null;
                });
    }

    private static void failOverOnTwoNetworks(Lab lab) throws IOException {
        Cluster cluster = lab.cluster();
        String active = cluster.active();
        String standby = Layout.other(active);
        cluster.awaitWhole(active);
        String original = lab.group("delay: 5s, restarts: 3");
        String group = original.replace("addresses: [", "addresses: [\"" + SECOND_ADDRESS + "\", ");
        String refusal =
                cluster.node(active).apply(group.replace(SECOND_ADDRESS, "10.79.0.100/24")).body();
        assertTrue(refusal.contains("is not in any subnet of that host"), refusal);
        cluster.apply(group);
        awaitSecondAddress(cluster, active, "CONFIRMED");
        cluster.awaitWhole(active);
        long unheard = told(cluster, "ADDRESS_UNHEARD");

        lab.killAll(active);
        cluster.awaitServing(standby, Cluster.SETTLE);
        awaitSecondAddress(cluster, standby, "UNKNOWN");
        lab.restorePower(active);
        awaitSecondAddress(cluster, standby, "CONFIRMED");

        assertEquals(
                List.of(),
                cluster.status(standby).orElseThrow().alarms().stream()
                        .filter(alarm -> SECOND_ADDRESS.equals(alarm.object() + "/24"))
                        .toList());
        cluster.awaitWhole(standby);
        assertEquals(unheard, told(cluster, "ADDRESS_UNHEARD"));
        cluster.apply(original);
    }

    private static void awaitSecondAddress(Cluster cluster, String node, String verdict) {
        String address = SECOND_ADDRESS + " dev " + Wires.DIRECT;
        Await.until(
                address + " is " + verdict + " on " + node,
                Cluster.SETTLE,
                cluster::describe,
                () ->
                        seen(cluster, node).addressStates().stream()
                                .filter(state -> state.address().equals(address))
                                .filter(state -> state.node().equals(node))
                                .anyMatch(state -> state.reached().equals(verdict)));
    }
}
