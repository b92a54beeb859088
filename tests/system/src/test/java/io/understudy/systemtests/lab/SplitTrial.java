package io.understudy.systemtests.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.view.CastingView;
import io.understudy.systemtests.Await;
import io.understudy.systemtests.Cluster;
import io.understudy.systemtests.IncreasingWriter;
import io.understudy.systemtests.Layout;
import io.understudy.testsupport.Timing;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.ZipFile;

/** A forced split with writes on both sides, up to the export and the drop. The keeper loses. */
record SplitTrial(LabPair pair, String loser, String winner) {

    private static final int WRITES = 100;
    private static final Pattern LOST_ROW = Pattern.compile("only-loser,\"(\\d+)\"");

    /** Only a wrong {@code --peer-is-off} causes one. */
    static void run(LabPair pair) throws IOException, SQLException {
        String keeper = pair.awaitReady();
        new SplitTrial(pair, keeper, Layout.other(keeper)).check();
    }

    private void check() throws IOException, SQLException {
        Cluster cluster = pair.cluster();
        IncreasingWriter losing = cluster.writerAt(loser);
        IncreasingWriter winning = cluster.writerAt(winner);
        try (losing;
                winning) {
            pair.await("writes before the split", () -> !losing.acknowledged().isEmpty());
            pair.lab().separateMain();
            pair.await(loser + " is alone", () -> pair.reports(loser, CastingView::alone));
            // The order is refused for half a second after the last contact.
            Await.pass(Duration.ofSeconds(1));
            pair.declarePeerOff(winner);
            cluster.awaitServing(winner, LabPair.LIMIT);
            long parted = System.nanoTime();
            pair.await(
                    "both sides write",
                    () ->
                            losing.acknowledgedSince(parted) >= WRITES
                                    && winning.acknowledgedSince(parted) >= WRITES);
            settle();
        }
        Set<Long> stored = cluster.storedNumbers();
        assertEquals(Set.of(), missing(winning, stored));
        Set<Long> lost = missing(losing, stored);
        assertTrue(lost.size() >= WRITES);

        String id = pair.splits(loser).get(0).id();
        assertTrue(pair.command(winner, "instance", "split", "show", id).contains("public.writes"));
        lost.removeAll(export(id));
        assertEquals(Set.of(), lost, "acknowledged by the loser and not exported");
        cluster.node(loser).awaitTold("SPLIT_SETTLED", 1);
        for (String node : Layout.NODES) {
            assertTrue(hasAlarm(node), node);
        }

        pair.command(winner, "instance", "split", "drop", id, "--yes");
        assertEquals(List.of(), pair.splits(loser));
        pair.await("the alarm ends", () -> Layout.NODES.stream().noneMatch(this::hasAlarm));
    }

    private void settle() {
        try (Prober client =
                new Prober(pair.lab().place(Wires.CLIENT), Lab.VIRTUAL_4, Lab.SERVICE)) {
            pair.await(
                    "the client reaches the loser",
                    () -> {
                        pair.lab().directClientTo(loser);
                        return client.lastNode().equals(loser);
                    });
            long contact = System.nanoTime();
            pair.lab().pass();
            pair.await(
                    "the split is settled",
                    () ->
                            pair.reports(loser, CastingView::together)
                                    && client.lastNode().equals(winner));
            Timing.recordSince(
                    "two servers, " + pair.arbiter() + ": a split is settled",
                    contact,
                    Duration.ofSeconds(5));
            assertEquals(winner, pair.awaitReady());
        }
    }

    private boolean hasAlarm(String node) {
        return !Await.value(node + " answers", LabPair.LIMIT, () -> pair.cluster().status(node))
                .protection()
                .splits()
                .isEmpty();
    }

    private Set<Long> export(String id) throws IOException {
        Path file = pair.cluster().layout().directory().resolve("split-" + id + ".zip");
        pair.command(winner, "instance", "split", "export", id, "--output", file.toString());
        try (ZipFile zip = new ZipFile(file.toFile())) {
            byte[] csv =
                    zip.getInputStream(zip.getEntry("play/play/public.writes.csv")).readAllBytes();
            return LOST_ROW.matcher(new String(csv, StandardCharsets.UTF_8))
                    .results()
                    .map(row -> Long.parseLong(row.group(1)))
                    .collect(Collectors.toSet());
        }
    }

    private static Set<Long> missing(IncreasingWriter writer, Set<Long> stored) {
        return writer.acknowledged().stream()
                .map(IncreasingWriter.Acknowledgement::id)
                .filter(id -> !stored.contains(id))
                .collect(Collectors.toCollection(HashSet::new));
    }
}
