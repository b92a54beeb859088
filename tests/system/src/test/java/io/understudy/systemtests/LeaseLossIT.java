package io.understudy.systemtests;

import static io.understudy.systemtests.Layout.ALPHA;
import static io.understudy.systemtests.Layout.BETA;
import static io.understudy.systemtests.Layout.WITNESS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The active node loses its lease twice in a row, as on an overloaded host. */
@Tag("system")
@Tag("full")
@Order(3)
@ExtendWith(ClusterExtension.class)
class LeaseLossIT {

    private static final Duration LIMIT = Duration.ofSeconds(120);
    private static final String KILLED = "killed the frozen instance";

    @Test
    void aStepThatWaitsForTheFrozenDatabaseDoesNotDelayTheRestart(Cluster cluster) {
        cluster.bringHome();
        cluster.awaitWhole(ALPHA);
        try (Load load = cluster.load()) {
            // The standby rejoins after a checkpoint, so that step now hangs.
            cluster.stop(backend(cluster, "checkpointer").orElseThrow().pid());
            loseLease(cluster, "is thawed");
            Await.value(
                    "alpha waits for a checkpoint", LIMIT, () -> backend(cluster, "CHECKPOINT"));

            loseLease(cluster, KILLED);

            List<String> kills = guardLog(cluster, KILLED);
            String kill = kills.get(kills.size() - 1);
            assertEquals("it cannot resume", kill.substring(kill.lastIndexOf(": ") + 2));
            load.awaitWritesAfter(System.nanoTime(), LIMIT);
            cluster.awaitWhole(ALPHA);
            load.finish().assertGood();
        }
    }

    /**
     * Pauses both other voters until the lease is lost. Beta returns last, so that alpha claims.
     */
    private static void loseLease(Cluster cluster, String then) {
        int losses = guardLog(cluster, "frozen").size();
        int earlier = guardLog(cluster, then).size();
        long witness = cluster.server(WITNESS);
        long beta = cluster.server(BETA);
        cluster.stop(beta);
        cluster.stop(witness);
        Await.until("alpha freezes", LIMIT, () -> guardLog(cluster, "frozen").size() > losses);
        cluster.cont(witness);
        Await.until(
                "the guard logs: " + then, LIMIT, () -> guardLog(cluster, then).size() > earlier);
        cluster.cont(beta);
    }

    /** Returns the child of alpha's PostgreSQL that has this text in its title. */
    private static Optional<ProcessHandle> backend(Cluster cluster, String title) {
        return ProcessHandle.of(cluster.postgres(ALPHA))
                .orElseThrow()
                .children()
                .filter(child -> titleOf(child).contains(title))
                .findFirst();
    }

    private static String titleOf(ProcessHandle process) {
        try {
            return Files.readString(Path.of("/proc/" + process.pid() + "/cmdline"));
        } catch (IOException ended) {
            return "";
        }
    }

    private static List<String> guardLog(Cluster cluster, String text) {
        try {
            return Files.readAllLines(cluster.layout().launcherLog(ALPHA)).stream()
                    .filter(line -> line.contains(text))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
