package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.view.OperationView;
import io.understudy.systemtests.copy.CopyRuns;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Cold standby on the shared cluster, with H2 because it needs no installed server. */
@Tag("system")
@Order(4)
@ExtendWith(ClusterExtension.OnPayara.class)
@Tag("full")
class ColdCopyIT {

    private static final String ALPHA = Layout.ALPHA;
    private static final String BETA = Layout.BETA;

    /** A restore waits while the file "hold" exists, and fails while "fail" does. */
    private static final String INSTANCE =
            """
              - name: %1$s
                databases:
                  - name: %1$s
                    engine: h2
                    protection: cold
                    directory: h2
                    check: [sh, -c, 'cd %2$s; while test -e hold; do touch held; sleep 0.1; done; test ! -e fail']
                copies: { schedule: "off", restore: %3$s }
            """;

    private Cluster cluster;
    private String instance;
    private Path switches;

    @Test
    void aBackupIsRestoredOnTheStandbyAndPlannedMovesLoseNothing(Cluster shared) throws Exception {
        begin(shared, "archive", "automatic");
        backUp(ALPHA);
        assertEquals(1000, rows(BETA));

        write(ALPHA);
        long behind = cluster.node(BETA).told("COPY_BEHIND");
        Command moved = understudy("switchover", instance);
        assertEquals(0, moved.status(), moved.output());
        assertTrue(moved.output().contains("Final backup, 0 of 1 databases done"), moved.output());
        assertEquals(1001, rows(BETA));

        write(BETA);
        aFailedCopyLeavesTheInstanceAndItsNodeRunning();
        OperationView back = end(move("fallback"));
        assertEquals("DONE", back.state(), back.message());
        assertEquals(1002, rows(ALPHA));
        assertEquals(behind, cluster.node(BETA).told("COPY_BEHIND"));

        acceptedLossSkipsTheCopyAndWhatStaysBehindIsNotOverwritten();
        finish();
    }

    private void aFailedCopyLeavesTheInstanceAndItsNodeRunning() throws Exception {
        Path fail = Files.createFile(switches.resolve("fail"));
        OperationView failed = end(move("fallback"));
        assertEquals("FAILED", failed.state());
        assertTrue(failed.message().contains("Database archive was not copied"), failed.message());
        assertTrue(serves(BETA));

        NodeApi.Answer asked = cluster.node(BETA).member(BETA, "stop", "{\"handOver\":true}");
        assertEquals(2, asked.status() / 100, asked.body());
        cluster.node(BETA).awaitTold("NODE_STOP_CANCELLED", 1);
        assertTrue(serves(BETA));
        assertEquals(1001, rows(ALPHA));
        Files.delete(fail);
    }

    private void acceptedLossSkipsTheCopyAndWhatStaysBehindIsNotOverwritten() throws Exception {
        write(ALPHA);
        Command skipped = understudy("switchover", instance, "--accept-loss");
        assertEquals(0, skipped.status(), skipped.output());
        assertEquals(1002, rows(BETA));

        OperationView refused = end(move("fallback"));
        assertEquals("FAILED", refused.state());
        assertTrue(refused.message().contains("--replace-own"), refused.message());
        assertEquals(1003, rows(ALPHA));
    }

    @Test
    void killingEitherNodeDuringTheLastCopyIsNoWorseThanAFailover(Cluster shared) throws Exception {
        begin(shared, "journal", "manual");
        assertEquals("DONE", end(move("switchover")).state());
        assertEquals(1000, rows(BETA));
        assertEquals("DONE", end(move("fallback")).state());

        write(ALPHA);
        OperationView move = killDuringCopy(BETA);
        assertEquals("FAILED", end(move).state());
        assertTrue(serves(ALPHA));
        assertEquals(1001, rows(ALPHA));
        restart(BETA);

        killDuringCopy(ALPHA);
        awaitServes(BETA);
        restart(ALPHA);
        assertFalse(serves(ALPHA));
        assertTrue(rows(BETA) >= 1000);
        assertEquals(1001, rows(ALPHA));

        aStopWithHandOverCopiesFirst();
        finish();
    }

    private void aStopWithHandOverCopiesFirst() throws Exception {
        backUp(BETA);
        Command replaced =
                understudy("backup", "standby", "restore", instance, "--replace-own", "--yes");
        assertEquals(0, replaced.status(), replaced.output());
        write(BETA);
        long written = rows(BETA);
        cluster.node(BETA).member(BETA, "stop", "{\"handOver\":true}");
        assertTrue(cluster.member(BETA).awaitEnd(Cluster.SETTLE).isPresent());
        awaitServes(ALPHA);
        assertEquals(written, rows(ALPHA));
        restart(BETA);
    }

    @Test
    void aSetAsideCopyOnTheOtherNodeIsListedAndDropped(Cluster shared) throws Exception {
        cluster = shared;
        cluster.bringHome();
        Path database = cluster.layout().databasePassword(BETA).getParent();
        Path copy = Files.createDirectory(database.resolve("data.aside-20260101T030000.000Z"));
        String id = "beta-" + database.getFileName() + "-20260101T030000.000Z";
        Command listed = understudy("db", "set-aside", Layout.INSTANCE);
        assertTrue(listed.output().contains(id + ": set aside at 2026-01-01"), listed.output());

        String path = "instances/" + Layout.INSTANCE + "/set-aside/";
        assertEquals(404, cluster.node(ALPHA).part("DELETE", path + "data", null).status());
        Command dropped = understudy("db", "drop-set-aside", Layout.INSTANCE, id, "--yes");
        assertEquals(0, dropped.status(), dropped.output());
        assertFalse(Files.exists(copy));
    }

    private void begin(Cluster shared, String name, String restore) throws Exception {
        cluster = shared;
        instance = name;
        switches = Files.createDirectories(cluster.layout().directory().resolve(name));
        cluster.bringHome();
        execute(ALPHA, "CREATE TABLE notes AS SELECT x AS id FROM SYSTEM_RANGE(1, 1000)");
        cluster.apply(
                Files.readString(cluster.layout().groupFile())
                        + INSTANCE.formatted(name, switches, restore));
        awaitReady();
    }

    /** Waits until both nodes make copies of the instance, and one of them serves it. */
    private void awaitReady() {
        for (String node : Layout.NODES) {
            Await.value(
                    node + " knows the copies",
                    Cluster.SETTLE,
                    () -> cluster.node(node).copies(instance).filter(c -> c.active() != null));
        }
    }

    private void finish() throws IOException {
        cluster.apply();
        cluster.bringHome();
    }

    private void backUp(String node) throws IOException {
        CopyRuns runs = new CopyRuns(cluster);
        runs.awaitDone(runs.begin(node, "BACKUP", instance, List.of()), Cluster.SETTLE);
    }

    private OperationView killDuringCopy(String node) throws IOException {
        Path held = switches.resolve("held");
        Files.deleteIfExists(held);
        Path hold = Files.createFile(switches.resolve("hold"));
        try {
            OperationView move = move("switchover");
            Await.until("the last copy is being checked", Cluster.SETTLE, () -> Files.exists(held));
            assertFalse(serves(ALPHA) || serves(BETA));
            cluster.killNodes(List.of(node));
            return move;
        } finally {
            Files.delete(hold);
        }
    }

    private void restart(String node) {
        cluster.member(node).start();
        cluster.awaitWhole(Layout.other(node));
        awaitReady();
    }

    private OperationView move(String action) throws IOException {
        return NodeApi.operation(cluster.node(ALPHA).act(instance, action));
    }

    private OperationView end(OperationView move) {
        return cluster.awaitEnd(ALPHA, move);
    }

    private boolean serves(String node) throws IOException {
        URI uri =
                URI.create(
                        cluster.layout().url(node) + "/api/v1/instances/" + instance + "/active");
        HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
        try {
            return connection.getResponseCode() == 200;
        } finally {
            connection.disconnect();
        }
    }

    private void awaitServes(String node) {
        Await.value(
                node + " serves " + instance,
                Cluster.SETTLE,
                () -> cluster.node(node).copies(instance).filter(c -> node.equals(c.active())));
    }

    private Command understudy(String... words) throws IOException {
        List<String> all = new ArrayList<>(List.of(words));
        all.addAll(List.of("--url", cluster.layout().url(ALPHA), "--token-file"));
        all.add(cluster.layout().token(ALPHA).toString());
        return Command.run(cluster.distribution(), Cluster.SETTLE, all);
    }

    private void write(String node) throws SQLException {
        execute(node, "INSERT INTO notes VALUES (0)");
    }

    private void execute(String node, String sql) throws SQLException {
        try (Connection connection = open(node);
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private long rows(String node) throws SQLException {
        try (Connection connection = open(node);
                Statement statement = connection.createStatement();
                ResultSet count = statement.executeQuery("SELECT COUNT(*) FROM notes")) {
            count.next();
            return count.getLong(1);
        }
    }

    private Connection open(String node) throws SQLException {
        Path file = cluster.layout().data(node).resolve("h2").resolve(instance);
        return DriverManager.getConnection("jdbc:h2:file:" + file + ";AUTO_SERVER=TRUE", "sa", "");
    }
}
