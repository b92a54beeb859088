package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.core.view.ClusterView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;

/** A cluster that version 0.1 has made goes on under this build, after a full stop. */
@Tag("system")
@Tag("slow")
@Order(18)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class UpgradeIT {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    private static BuiltDistribution released;
    private static Cluster cluster;
    private static boolean failed;

    @RegisterExtension
    static final TestExecutionExceptionHandler NOTE =
            (context, cause) -> {
                failed = true;
                throw cause;
            };

    @BeforeAll
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    static void makeFilesOfTheReleasedVersion() throws Exception {
        assumeTrue(Host.obstacle().isEmpty(), Host::obstacle);
        Optional<BuiltDistribution> found = ReleasedBuild.find();
        assumeTrue(
                found.isPresent(),
                "needs commit %s in the history, or -D%s=its target/dist"
                        .formatted(ReleasedBuild.COMMIT, ReleasedBuild.PROPERTY));
        released = found.get();
        cluster = Cluster.make();
        // The secret of that version is one line.
        Path secret = cluster.layout().directory().resolve("secret");
        Files.writeString(secret, Files.readAllLines(secret).get(0));
    }

    @AfterAll
    static void end() throws IOException {
        if (cluster != null) {
            try {
                if (failed) {
                    cluster.keepLogs("UpgradeIT");
                }
            } finally {
                cluster.close();
            }
        }
    }

    /** The backup stays off, with the old build, for the next test. */
    @Test
    @Order(1)
    void groupRowsAndEventsAreThereAfterAFullStop() throws IOException {
        Layout.MEMBERS.forEach(name -> cluster.member(name).install(released));
        cluster.startAll(Layout.MEMBERS);
        cluster.apply();
        cluster.awaitNormal();
        try (Load load = cluster.load()) {
            cluster.act("switchover");
            cluster.bringHome();
            load.awaitWritesAfter(System.nanoTime(), LIMIT);
            load.finish().assertGood();
        }
        cluster.node(Layout.ALPHA).awaitTold("LEASE_CLAIMED", 3);
        ClusterView before = cluster.status(Layout.ALPHA).orElseThrow();
        long epoch = cluster.instance(Layout.ALPHA).orElseThrow().epoch();
        cluster.endMembers();

        for (String name : List.of(Layout.ALPHA, Layout.WITNESS)) {
            cluster.member(name).install(cluster.distribution());
            cluster.member(name).start();
        }
        cluster.awaitServing(Layout.ALPHA, Cluster.SETTLE);

        ClusterView after = cluster.status(Layout.ALPHA).orElseThrow();
        assertEquals(before.configuration(), after.configuration());
        assertEquals(Layout.INSTANCE, after.groups().get(0).name());
        assertTrue(cluster.instance(Layout.ALPHA).orElseThrow().epoch() > epoch, cluster::describe);
        cluster.node(Layout.ALPHA).awaitTold("LEASE_CLAIMED", 4);
        // A load looks for the rows of all loads before it.
        try (Load load = cluster.load()) {
            load.finish().assertGood();
        }
    }

    @Test
    @Order(2)
    void aNodeThatWasLeftBehindIsRefusedWithTheReasonAndServesNothing() {
        assumeTrue(!failed, "a scenario before has failed");
        Member beta = cluster.member(Layout.BETA);
        try (Load load = cluster.load()) {
            long began = System.nanoTime();
            beta.start();
            Await.until(
                    "beta runs, or has given up",
                    Cluster.SETTLE,
                    beta::lastWords,
                    () -> !beta.isRunning() || cluster.status(Layout.BETA).isPresent());
            Await.until(
                    "the log of alpha says why beta is refused, and what to do",
                    LIMIT,
                    beta::lastWords,
                    () ->
                            logs(Layout.ALPHA)
                                    .contains("older version, stop all members and upgrade"));
            ClusterView view = cluster.status(Layout.ALPHA).orElseThrow();
            assertFalse(view.redundant(), cluster::describe);
            assertTrue(
                    view.redundancyProblem().toString().contains(Layout.BETA),
                    () -> String.valueOf(view.redundancyProblem()));
            load.awaitWritesAfter(System.nanoTime(), LIMIT);
            assertEquals(List.of(), load.watch().servingSince(Layout.BETA, began));
            load.finish().assertGood();
        }
    }

    private static String logs(String member) {
        StringBuilder all = new StringBuilder();
        try (Stream<Path> files = Files.list(cluster.layout().data(member).resolve("logs"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                all.append(Files.readString(file, StandardCharsets.ISO_8859_1));
            }
            return all.toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    @Order(3)
    void withThisBuildItFollowsAndTakesOverWithAllRows() {
        assumeTrue(!failed, "a scenario before has failed");
        Member beta = cluster.member(Layout.BETA);
        beta.askToStop();
        assertTrue(beta.awaitEnd(LIMIT).isPresent(), beta::lastWords);
        beta.install(cluster.distribution());
        beta.start();
        cluster.awaitNormal();

        FaultTrial.of(Fault.KILL_ACTIVE, cluster).result().assertGood();
    }
}
