package io.understudy.systemtests;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.view.ClusterView;
import io.understudy.core.view.MoveView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/** What operators do on purpose: moves, and stops in good order. */
@Tag("system")
@Order(3)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(ClusterExtension.OnPayara.class)
class OperatorIT {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    @Test
    @Order(1)
    void switchoverAndBack(Cluster cluster) {
        Outages.hold(Fault.SWITCHOVER, cluster);
        cluster.awaitWhole(Layout.BETA);
        Outages.hold(Fault.FALLBACK, cluster);
        cluster.awaitNormal();
    }

    @Test
    @Order(1)
    void aTokenCreatedOnOneNodeIsListedAndAuditedOnTheOther(Cluster cluster) throws IOException {
        cluster.awaitNormal();
        NodeApi alpha = cluster.node(Layout.ALPHA);
        NodeApi beta = cluster.node(Layout.BETA);

        NodeApi.Answer created = alpha.part("POST", "people/tokens", "{\"name\":\"dashboard\"}");
        assertEquals(201, created.status(), created.body());

        for (String path : List.of("people/tokens", "audit")) {
            await(path)
                    .atMost(LIMIT)
                    .until(
                            () -> beta.part("GET", path, null).body(),
                            body -> body.contains("dashboard"));
        }
        assertEquals(200, beta.part("DELETE", "people/tokens/dashboard", null).status());
    }

    /** Covers whatever the product has written by now, also what a later release adds. */
    @Test
    @Order(1)
    void otherUsersCanReadNoData(Cluster cluster) throws IOException {
        cluster.awaitNormal();
        List<Path> readable = new ArrayList<>();
        for (String member : List.of(Layout.ALPHA, Layout.BETA, Layout.WITNESS)) {
            collectReadable(cluster.layout().data(member), readable);
        }
        // Programs, and a script without secrets.
        readable.removeIf(file -> file.toString().matches(".*/(cache/.*|start-by-hand.sh)"));
        assertEquals(List.of(), readable);
    }

    private static void collectReadable(Path path, List<Path> readable) throws IOException {
        try {
            Set<PosixFilePermission> mode = Files.getPosixFilePermissions(path);
            if (Files.isDirectory(path) && mode.contains(PosixFilePermission.OTHERS_EXECUTE)) {
                try (Stream<Path> entries = Files.list(path)) {
                    for (Path entry : entries.toList()) {
                        collectReadable(entry, readable);
                    }
                }
            } else if (Files.isRegularFile(path)
                    && mode.contains(PosixFilePermission.OTHERS_READ)) {
                readable.add(path);
            }
        } catch (NoSuchFileException renamedMeanwhile) {
            return;
        }
    }

    @Test
    @Order(2)
    @Tag("full")
    void stoppedInGoodOrderNobodyTakesOver(Cluster cluster) {
        cluster.awaitNormal();
        Member alpha = cluster.member(Layout.ALPHA);
        alpha.askToStop();
        assertEquals(Optional.of(0), alpha.awaitEnd(LIMIT), alpha::lastWords);
        ClusterView.Instance seen = cluster.instance(Layout.BETA).orElseThrow();
        assertTrue(seen.parked(), seen::toString);
        // Longer than any failover takes.
        Await.pass(Fault.HANG_ACTIVE.worst());
        seen = cluster.instance(Layout.BETA).orElseThrow();
        assertEquals(null, seen.active(), seen::toString);
        assertTrue(seen.promotableReasons().contains("PARKED"), seen::toString);

        alpha.start(true);
        // What was stopped on purpose comes back with its node.
        cluster.awaitNormal();
    }

    @Test
    @Order(3)
    @Tag("full")
    void stoppedWithHandOverTheOtherServes(Cluster cluster) {
        cluster.awaitNormal();
        Member alpha = cluster.member(Layout.ALPHA);
        restartToHandOver(alpha, cluster);
        try (Load load = cluster.load()) {
            long began = System.nanoTime();
            alpha.askToStop();
            cluster.awaitServing(Layout.BETA, LIMIT);
            load.awaitWritesAfter(System.nanoTime(), LIMIT);
            assertEquals(Optional.of(0), alpha.awaitEnd(LIMIT), alpha::lastWords);
            Duration outage = load.outageSince(began);
            load.finish().assertGood();
            System.out.println("stop with hand-over: no write for " + outage.toMillis() + " ms");
            MoveView move =
                    Await.value(
                            "the move to beta is told",
                            LIMIT,
                            () ->
                                    cluster.instance(Layout.BETA)
                                            .filter(
                                                    i ->
                                                            i.lastMove() != null
                                                                    && i.lastMove().epoch()
                                                                            == i.epoch())
                                            .map(ClusterView.Instance::lastMove));
            assertEquals("PEER_REBOOT", move.reason(), "given away, not found dead");
        }
        alpha.start();
        cluster.bringHome();
    }

    /** Only needed where the test before did not leave it so. */
    private static void restartToHandOver(Member alpha, Cluster cluster) {
        if (alpha.handsOver()) {
            return;
        }
        cluster.act("switchover");
        alpha.askToStop();
        assertEquals(Optional.of(0), alpha.awaitEnd(LIMIT), alpha::lastWords);
        alpha.start(true);
        cluster.bringHome();
    }
}
