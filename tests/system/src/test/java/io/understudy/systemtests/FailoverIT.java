package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.view.ClusterView;
import io.understudy.core.view.MoveView;
import io.understudy.testsupport.Timing;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;

/** The active node fails; the other serves on, and nothing that was acknowledged is lost. */
@Tag("system")
@ResourceLock("the class archives, which a member on another JDK replaces")
@Order(1)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(ClusterExtension.OnPayara.class)
class FailoverIT {

    private static SnmpManager manager;

    @AfterAll
    static void end() {
        if (manager != null) {
            manager.close();
        }
    }

    @Test
    @Order(0)
    void aNewClusterReachesNormal(Cluster cluster) {
        cluster.awaitNormal();
        assertEquals(Layout.ALPHA, cluster.active());
    }

    /** It is first, because the members build their class archives while it waits. */
    @Test
    @Order(1)
    void hungThenGoingOnItNeverServes(Cluster cluster) {
        Outages.hold(Fault.HANG_ACTIVE, cluster);
        ClusterView.Instance after = cluster.instance(Layout.BETA).orElseThrow();
        cluster.awaitWhole(Layout.BETA);
        // The holder has had the votes all along: the tenure is the same.
        ClusterView.Instance later = cluster.instance(Layout.BETA).orElseThrow();
        assertEquals(Layout.BETA, later.holder());
        assertEquals(after.epoch(), later.epoch());
        cluster.bringHome();
    }

    /**
     * Every later start of a member takes a third less processor time for them. They are built at
     * the lowest priority, which a busy host may never serve.
     */
    @Test
    @Order(2)
    @Tag("full")
    void runningMembersMakeTheClassArchivesOfTheirNextStart(Cluster cluster) {
        Path cache = cluster.distribution().home().resolve("cache");
        for (String kind : List.of("command", "witness", "server")) {
            Path stamp =
                    cache.resolve(
                            kind + "-" + cluster.distribution().jdk().version() + ".jsa.stamp");
            Await.until(stamp + " is made", Cluster.SETTLE, () -> Files.exists(stamp));
        }
    }

    @Test
    @Order(3)
    void killedWithItsDatabase(Cluster cluster) {
        Outages.hold(Fault.KILL_ACTIVE, cluster);
        cluster.bringHome();
    }

    /** Later tests look at what comes to it. */
    @Test
    @Order(4)
    @Tag("full")
    void aManagerIsReachedFromEachNodeAndReadsWhatRestTells(Cluster cluster) throws Exception {
        manager = new SnmpManager(cluster.layout());
        NodeApi.Answer set = cluster.node(Layout.ALPHA).notices(manager.settings());
        assertEquals(200, set.status(), set::body);
        Await.until(
                "both nodes reach the manager",
                Duration.ofSeconds(30),
                () -> cluster.node(Layout.BETA).reaching("noc").equals(Layout.NODES));
        manager.awaitActive(Layout.NODES, Layout.ALPHA);
    }

    @Test
    @Order(5)
    @Tag("full")
    void killedAloneTheGuardEndsItsDatabase(Cluster cluster) throws Exception {
        Outages.hold(Fault.KILL_ACTIVE_SERVER, cluster);
        manager.awaitTold("FAILOVER_ACTIVE");
        manager.awaitActive(List.of(Layout.BETA), Layout.BETA);
        cluster.node(Layout.BETA).notices("{}");
        cluster.bringHome();
    }

    /** As {@code LabIT} does on hosts of their own. */
    @Test
    @Order(6)
    @Tag("slow")
    void killedWithItsGuard(Cluster cluster) {
        Outages.hold(Fault.KILL_ACTIVE_NODE, cluster);
        cluster.bringHome();
    }

    @Test
    @Order(7)
    @Tag("full")
    void theOtherServesThoughTheWitnessRestartsDuringTheFailover(Cluster cluster) {
        cluster.bringHome();
        long before = cluster.instance(Layout.ALPHA).orElseThrow().epoch();
        Outages.hold(Fault.KILL_ACTIVE_NODE_AND_WITNESS, cluster);
        cluster.awaitWhole(Layout.BETA);
        long after = cluster.instance(Layout.BETA).orElseThrow().epoch();
        assertTrue(after > before, "the epoch rises from " + before + ", and is " + after);
        cluster.bringHome();
    }

    @Test
    @Order(8)
    void fallbackBringsItHome(Cluster cluster) {
        if (cluster.active().equals(Layout.ALPHA)) {
            cluster.act("switchover");
        }
        cluster.awaitWhole(Layout.BETA);
        Outages.hold(Fault.FALLBACK, cluster);
        cluster.awaitNormal();
    }

    @Test
    @Order(9)
    void bothNodesTellWhatTheLastMoveTook(Cluster cluster) {
        for (String node : List.of(Layout.ALPHA, Layout.BETA)) {
            MoveView move =
                    Await.value(
                            "the fallback's times at " + node,
                            Duration.ofSeconds(20),
                            () ->
                                    cluster.instance(node)
                                            .map(ClusterView.Instance::lastMove)
                                            .filter(m -> m.kind().equals("FALLBACK")));
            assertEquals(Layout.ALPHA, move.to());
            assertTrue(move.succeeded(), move::toString);
            long sum =
                    move.phases().stream()
                            .filter(p -> p.millis() != null)
                            .mapToLong(MoveView.Phase::millis)
                            .sum();
            assertEquals(move.totalMillis(), sum, move::toString);
            for (String needed : List.of("FENCE", "PROMOTE", "START", "FIRST_SUCCESS")) {
                assertTrue(
                        move.phases().stream()
                                .anyMatch(p -> p.phase().equals(needed) && p.millis() != null),
                        needed + " is missing: " + move);
            }
            Timing.record(
                    "failback as " + node + " reports it",
                    Duration.ofMillis(move.totalMillis()),
                    Duration.ofSeconds(20));
        }
    }
}
