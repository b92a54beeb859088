package io.understudy.systemtests.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.core.view.CopiesView;
import io.understudy.core.view.CopyRunView;
import io.understudy.systemtests.Await;
import io.understudy.systemtests.Layout;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The eleven databases of the reference, once in PostgreSQL and once in MariaDB, each with a user
 * of its own, come to the standby by schedule.
 */
@Tag("system")
@Order(30)
@Tag("slow")
class ColdStandbyIT {

    private static final List<EnginePair.Kind> KINDS = List.of(EnginePair.Kind.values());
    private static final int ROWS = 2000;
    private static final int OLD_ROWS = 10;
    private static final Duration RUN_LIMIT = Duration.ofMinutes(5);

    private final List<EnginePair> pairs = new ArrayList<>();

    @Test
    void allComeByScheduleAndChoicesAreHonoured() throws Exception {
        assumeTrue(ColdCluster.obstacle(KINDS).isEmpty(), ColdCluster.obstacle(KINDS));
        try {
            for (EnginePair.Kind kind : KINDS) {
                pairs.add(EnginePair.started(kind));
                fill(pairs.get(pairs.size() - 1));
            }
            try (ColdCluster cold = ColdCluster.started(instances("schedule: \"off\"", Map.of()))) {
                try {
                    comesBySchedule(cold);
                    choicesAreHonoured(cold);
                    aSingleNodeKeepsItsSets(cold);
                } catch (Exception | AssertionError e) {
                    cold.abandon("cold-standby", e);
                    throw e;
                }
            }
        } finally {
            pairs.forEach(EnginePair::close);
        }
    }

    /** The standby has an installation of its own, some of it with data that is to go. */
    private static void fill(EnginePair pair) throws SQLException, IOException {
        for (int i = 0; i < ReferenceDatabase.ALL.size(); i++) {
            ReferenceDatabase database = ReferenceDatabase.ALL.get(i);
            database.fill(pair, Layout.ALPHA, ROWS + 100 * i);
            pair.create(Layout.BETA, database.name(), database.user());
            if (i % 2 == 0) {
                database.fill(pair, Layout.BETA, OLD_ROWS);
            }
        }
    }

    private static String instance(EnginePair pair) {
        return pair.kind() == EnginePair.Kind.POSTGRESQL ? Layout.INSTANCE : "archive";
    }

    private List<ColdInstance> instances(String copies, Map<String, String> choices) {
        return pairs.stream()
                .map(p -> ColdInstance.of(instance(p), p, ReferenceDatabase.ALL, copies))
                .map(i -> i.with(choices))
                .toList();
    }

    private void comesBySchedule(ColdCluster cold) throws Exception {
        // To the minute, and at least 15 s away.
        LocalTime time =
                LocalTime.now(ZoneOffset.UTC).plusSeconds(75).truncatedTo(ChronoUnit.MINUTES);
        cold.apply(instances("schedule: \"" + time + "\", zone: UTC", Map.of()));
        for (EnginePair pair : pairs) {
            CopyRunView begun =
                    Await.value(
                            "the schedule of " + time + " UTC begins a run",
                            Duration.ofMinutes(5),
                            () -> bySchedule(cold, instance(pair)));
            CopyRunView run = cold.awaitDone(begun, RUN_LIMIT);
            assertEquals("BACKUP", run.kind());
            assertEquals(ReferenceDatabase.ALL.size(), run.parts().size());
            for (ReferenceDatabase database : ReferenceDatabase.ALL) {
                assertEquals(
                        database.contents(pair, Layout.ALPHA),
                        database.contents(pair, Layout.BETA),
                        pair.kind() + " " + database.name());
                database.takesRows(pair, Layout.BETA);
            }
            CopiesView view = copies(cold, instance(pair));
            assertEquals(
                    List.of("GOOD"),
                    view.databases().stream().map(CopiesView.Database::level).distinct().toList(),
                    view.toString());
        }
    }

    private static Optional<CopyRunView> bySchedule(ColdCluster cold, String instance) {
        return cold.cluster().node(Layout.ALPHA).copies(instance).stream()
                .flatMap(view -> view.runs().stream())
                .filter(run -> run.by().equals("SCHEDULE"))
                .findFirst();
    }

    /** All have changed; one is not to be backed up, one not to be sent, one not to be restored. */
    private void choicesAreHonoured(ColdCluster cold) throws Exception {
        cold.apply(
                instances(
                        "schedule: \"off\"",
                        Map.of(
                                "aclm_db", "backup: false",
                                "config_db", "transfer: false",
                                "icc_db", "restore: false")));
        for (EnginePair pair : pairs) {
            CopiesView before = copies(cold, instance(pair));
            for (ReferenceDatabase database : ReferenceDatabase.ALL) {
                database.advance(pair, Layout.ALPHA, 1);
            }
            cold.awaitDone(cold.backUp(instance(pair), List.of()), RUN_LIMIT);
            for (ReferenceDatabase database : ReferenceDatabase.ALL) {
                boolean copied =
                        !List.of("aclm_db", "config_db", "icc_db").contains(database.name());
                assertEquals(
                        copied,
                        database.contents(pair, Layout.ALPHA)
                                .equals(database.contents(pair, Layout.BETA)),
                        pair.kind() + " " + database.name());
            }
            CopiesView after = copies(cold, instance(pair));
            assertSets(before, after, "aclm_db", false, false);
            assertSets(before, after, "config_db", true, false);
            assertSets(before, after, "icc_db", true, true);
        }
    }

    /** Nothing is sent, and the standby's databases stay as they are. */
    private void aSingleNodeKeepsItsSets(ColdCluster cold) throws Exception {
        cold.apply(instances("schedule: \"off\", mode: single", Map.of()));
        for (EnginePair pair : pairs) {
            CopiesView before = copies(cold, instance(pair));
            for (ReferenceDatabase database : ReferenceDatabase.ALL) {
                database.advance(pair, Layout.ALPHA, 2);
            }
            cold.awaitDone(cold.backUp(instance(pair), List.of()), RUN_LIMIT);
            CopiesView after = copies(cold, instance(pair));
            for (ReferenceDatabase database : ReferenceDatabase.ALL) {
                assertSets(before, after, database.name(), true, false);
                assertNotEquals(
                        database.contents(pair, Layout.ALPHA),
                        database.contents(pair, Layout.BETA),
                        pair.kind() + " " + database.name());
            }
        }
    }

    /** Checks on which node there is a newer set than before. */
    private static void assertSets(
            CopiesView before, CopiesView after, String database, boolean home, boolean standby) {
        Map.of(Layout.ALPHA, home, Layout.BETA, standby)
                .forEach(
                        (node, newer) -> {
                            String what = database + " on " + node;
                            if (newer) {
                                assertNotEquals(
                                        newest(before, database, node),
                                        newest(after, database, node),
                                        what);
                            } else {
                                assertEquals(
                                        newest(before, database, node),
                                        newest(after, database, node),
                                        what);
                            }
                        });
    }

    private static Optional<String> newest(CopiesView view, String database, String node) {
        return view.databases().stream()
                .filter(d -> d.name().equals(database))
                .flatMap(d -> d.copies().stream())
                .filter(c -> c.node().equals(node))
                .map(CopiesView.Copy::newestSet)
                .findFirst();
    }

    /** Asked until both nodes have answered. */
    private static CopiesView copies(ColdCluster cold, String instance) {
        return Await.value(
                "both nodes say how the copies of " + instance + " are",
                Duration.ofSeconds(60),
                () ->
                        cold.cluster()
                                .node(Layout.ALPHA)
                                .copies(instance)
                                .filter(
                                        v ->
                                                v.nodes().stream()
                                                        .allMatch(CopiesView.OfNode::answered)));
    }
}
