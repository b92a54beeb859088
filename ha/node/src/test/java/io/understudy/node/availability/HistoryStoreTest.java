package io.understudy.node.availability;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.cluster.peer.PeerJson;
import io.understudy.node.availability.HistoryEntry.Kind;
import io.understudy.node.availability.HistoryReplicator.Page;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The history's limits, its file, and its replication. */
class HistoryStoreTest {

    @TempDir private Path data;

    private static HistoryEntry entry(Kind kind, String instance, long from, long to) {
        return HistoryEntry.span(kind, instance, "alpha", from, to, "");
    }

    private static HistoryStore store() {
        return new HistoryStore(20_000, 20_000);
    }

    private static List<HistoryEntry> all(HistoryStore store) {
        return store.select(entry -> true);
    }

    private static HistoryStore loaded(Path file) throws IOException {
        HistoryStore store = store();
        new HistoryFile(file, store).load();
        return store;
    }

    private static boolean pull(HistoryReplicator to, HistoryReplicator from) {
        return to.pull(
                "alpha",
                cursor -> {
                    try {
                        return Optional.of(
                                PeerJson.read(PeerJson.write(from.pageAfter(cursor)), Page.class));
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                });
    }

    @Test
    void aFloodDisplacesOnlyTheOldestEntriesOfItsOwnInstanceAndKind() {
        HistoryStore store = new HistoryStore(100, 50);
        List<HistoryEntry> quiet =
                List.of(
                        entry(Kind.UNSERVED, "quiet", 0, 1),
                        entry(Kind.VERIFICATION, "quiet", 0, 0));
        quiet.forEach(store::add);
        for (int i = 1; i <= 1000; i++) {
            store.add(entry(Kind.UNSERVED, "flapping", i, i));
            store.add(entry(Kind.VERIFICATION, "busy", i, i));
            assertTrue(store.size() <= 150);
        }
        assertEquals(quiet, store.select(entry -> entry.from() < 900));
        assertEquals(2, store.select(entry -> entry.from() == 1000).size());
    }

    @Test
    void anOlderVersionOfAnEntryChangesNothing() {
        HistoryStore store = store();
        store.add(entry(Kind.SERVED_HERE, "nms", 0, 20));
        store.add(entry(Kind.SERVED_HERE, "nms", 0, 10));
        assertEquals(List.of(entry(Kind.SERVED_HERE, "nms", 0, 20)), all(store));
        assertEquals(List.of(), store.changesAfter(1, 10).entries());
    }

    @Test
    void theFileSurvivesARestartWithATornLastLine() throws IOException {
        Path path = data.resolve("availability.jsonl");
        HistoryStore store = store();
        HistoryFile file = new HistoryFile(path, store);
        for (int to : new int[] {10, 20}) {
            store.add(entry(Kind.SERVED_HERE, "nms", 0, to));
            file.save();
        }
        Files.writeString(path, "{}\n{\"kind\":\"SERV", StandardOpenOption.APPEND);
        HistoryStore restarted = store();
        restarted.add(entry(Kind.UNSERVED, "nms", 30, 40));
        new HistoryFile(path, restarted).save();
        assertEquals(
                List.of(entry(Kind.UNSERVED, "nms", 30, 40), entry(Kind.SERVED_HERE, "nms", 0, 20)),
                all(loaded(path)));
        assertEquals(
                "rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(path)));
    }

    @Test
    void theFileIsRewrittenWhenMostLinesAreOutdated() throws IOException {
        Path path = data.resolve("availability.jsonl");
        HistoryStore store = store();
        HistoryFile file = new HistoryFile(path, store);
        for (int round = 1; round <= 14; round++) {
            for (int i = 0; i < 1000; i++) {
                store.add(entry(Kind.SERVED_HERE, "nms-" + i, 0, round));
            }
            file.save();
        }
        assertEquals(1000, Files.readAllLines(path).size());
        assertEquals(all(store), all(loaded(path)));
    }

    @Test
    void aPeerCatchesUpInPagesAndAgainAfterARestart() {
        HistoryStore alpha = store();
        HistoryStore beta = store();
        for (int i = 0; i < 1200; i++) {
            alpha.add(entry(Kind.UNSERVED, "nms", i, i));
        }
        HistoryReplicator ofBeta = new HistoryReplicator(beta);
        assertFalse(ofBeta.pull("alpha", cursor -> Optional.empty()));
        assertTrue(pull(ofBeta, new HistoryReplicator(alpha)));
        assertEquals(all(alpha), all(beta));
        HistoryStore restarted = store();
        restarted.add(entry(Kind.SERVED_HERE, "nms", 5000, 6000));
        assertTrue(pull(ofBeta, new HistoryReplicator(restarted)));
        assertEquals(1201, beta.size());
    }
}
