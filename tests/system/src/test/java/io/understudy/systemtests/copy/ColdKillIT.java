package io.understudy.systemtests.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.core.view.CopyRunView;
import io.understudy.systemtests.Await;
import io.understudy.systemtests.Cluster;
import io.understudy.systemtests.Host;
import io.understudy.systemtests.Layout;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Either node is killed at random moments of backup, transfer and restore. The run ends well by
 * itself, and whoever reads the standby's databases meanwhile finds a whole generation.
 */
@Tag("system")
@Order(31)
@Tag("full")
class ColdKillIT {

    /** Names the seed of a failed run, to have the same moments again. */
    private static final String SEED = "understudy.seed";

    private static final List<ReferenceDatabase> DATABASES = ReferenceDatabase.ALL.subList(0, 4);
    private static final int ROWS = 60_000;
    private static final Duration LIMIT = Duration.ofMinutes(5);

    /** What dies of a node, all at once by SIGKILL. */
    private enum Blow {
        /** The JVM; its launcher starts it again. */
        SERVER,
        /** Every process of Understudy; it is started again. */
        NODE,
        /** The database server too, as when the power fails. */
        HOST
    }

    @Test
    @Tag("slow")
    void threeKills() throws Exception {
        strike(EnginePair.Kind.POSTGRESQL, 3);
    }

    @Test
    @Tag("slow")
    @Tag("campaign")
    @Timeout(value = 90, unit = TimeUnit.MINUTES)
    void twentyKillsWithPostgres() throws Exception {
        strike(EnginePair.Kind.POSTGRESQL, 20);
    }

    @Test
    @Tag("slow")
    @Tag("campaign")
    @Timeout(value = 90, unit = TimeUnit.MINUTES)
    void twentyKillsWithMaria() throws Exception {
        strike(EnginePair.Kind.MARIADB, 20);
    }

    private static void strike(EnginePair.Kind kind, int kills) throws Exception {
        assumeTrue(ColdCluster.obstacle(List.of(kind)).isEmpty(), kind.obstacle());
        long seed = Long.getLong(SEED, System.nanoTime());
        System.out.println(kind + ": moments of -D" + SEED + "=" + seed);
        try (EnginePair pair = EnginePair.started(kind)) {
            for (ReferenceDatabase database : DATABASES) {
                database.fill(pair, Layout.ALPHA, ROWS);
                database.fill(pair, Layout.BETA, 1);
            }
            ColdInstance instance =
                    ColdInstance.of(Layout.INSTANCE, pair, DATABASES, "schedule: \"off\", keep: 2");
            try (ColdCluster cold = ColdCluster.started(List.of(instance));
                    GenerationWatch watch = new GenerationWatch(pair, Layout.BETA, DATABASES)) {
                try {
                    strike(cold, pair, watch, kills, new Random(seed));
                } catch (Exception | AssertionError e) {
                    System.out.println(watch.describe());
                    cold.abandon("cold-kill-" + kind, e);
                    throw e;
                }
            }
        }
    }

    /** A moment at which the copy has already ended is no moment of it: it does not count. */
    private static void strike(
            ColdCluster cold, EnginePair pair, GenerationWatch watch, int kills, Random random)
            throws SQLException, IOException {
        copy(cold, pair, watch, 0, run -> {});
        // The first copy takes longer than all that follow.
        long undisturbed = copy(cold, pair, watch, 1, run -> {});
        AtomicInteger killed = new AtomicInteger();
        for (int round = 2; killed.get() < kills; round++) {
            assertTrue(round < 3 * kills + 2, "copies end before they can be disturbed");
            long moment = (long) (undisturbed * random.nextDouble());
            String node = Layout.NODES.get(random.nextInt(Layout.NODES.size()));
            Blow blow = Blow.values()[random.nextInt(Blow.values().length)];
            copy(
                    cold,
                    pair,
                    watch,
                    round,
                    begun -> {
                        Await.pass(Duration.ofNanos(moment));
                        CopyRunView run = seen(cold, begun);
                        if (run.state().equals("RUNNING")) {
                            System.out.println(
                                    killed.incrementAndGet()
                                            + (": " + blow + " of " + node + " at " + steps(run)));
                            kill(cold.cluster(), pair, node, blow);
                        }
                    });
        }
        System.out.println(watch.describe());
    }

    /** Makes a new generation and copies it; returns the nanoseconds that the copy took. */
    private static long copy(
            ColdCluster cold,
            EnginePair pair,
            GenerationWatch watch,
            int generation,
            Consumer<CopyRunView> meanwhile)
            throws SQLException, IOException {
        for (ReferenceDatabase database : DATABASES) {
            database.advance(pair, Layout.ALPHA, generation);
        }
        watch.expect(Layout.ALPHA);
        long began = System.nanoTime();
        CopyRunView run = cold.backUp(Layout.INSTANCE, List.of());
        meanwhile.accept(run);
        cold.awaitDone(run, LIMIT);
        long took = System.nanoTime() - began;
        assertCopied(pair);
        Await.withoutRetry(
                () ->
                        Await.until(
                                "the reader sees what was restored",
                                Duration.ofSeconds(30),
                                watch::describe,
                                watch::seesNewest));
        watch.assertGood();
        cold.cluster().awaitNormal();
        return took;
    }

    private static CopyRunView seen(ColdCluster cold, CopyRunView run) {
        return cold.cluster().node(Layout.ALPHA).copyRun(run.instance(), run.id()).orElse(run);
    }

    private static List<String> steps(CopyRunView run) {
        return run.parts().stream()
                .map(p -> p.database() + " " + p.step() + " " + p.percent() + " %")
                .toList();
    }

    private static void kill(Cluster cluster, EnginePair pair, String node, Blow blow) {
        if (blow == Blow.SERVER) {
            Host.signal("KILL", cluster.server(node));
            return;
        }
        cluster.killNodes(List.of(node));
        if (blow == Blow.HOST) {
            pair.at(node).kill();
            pair.at(node).start();
        }
        cluster.member(node).start();
    }

    private static void assertCopied(EnginePair pair) throws SQLException, IOException {
        for (ReferenceDatabase database : DATABASES) {
            assertEquals(
                    database.contents(pair, Layout.ALPHA),
                    database.contents(pair, Layout.BETA),
                    database.name());
        }
    }
}
