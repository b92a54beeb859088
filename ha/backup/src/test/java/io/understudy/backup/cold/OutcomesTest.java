package io.understudy.backup.cold;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.backup.cluster.Generation;
import io.understudy.backup.cold.LiveRecord.Live;
import io.understudy.backup.set.Manifest;
import io.understudy.backup.set.SetFolder;
import io.understudy.backup.set.SetId;
import io.understudy.backup.set.SetOrigin;
import io.understudy.backup.set.SetSamples;
import io.understudy.backup.set.SetWriter;
import io.understudy.backup.testing.LoopbackNode;
import io.understudy.core.view.CopySetView;
import io.understudy.text.Phrase;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sets of which some were restored on the other node, with a plan that keeps one. */
class OutcomesTest {

    private static final Instant FIRST = Instant.parse("2026-12-18T04:00:00.123Z");

    @TempDir Path directory;

    private LoopbackNode alpha;
    private LoopbackNode beta;
    private Cold cold;
    private SetFolder made;
    private SetFolder came;
    private BackupWork backup;
    private BackupWork standby;
    private LiveRecord live;

    @BeforeEach
    void begin() throws Exception {
        int port = LoopbackNode.freePort();
        alpha = node(LoopbackNode.ALPHA, port);
        beta = node(LoopbackNode.BETA, port);
        Places places = new Places(alpha);
        cold = places.find(ColdScheduleTest.IMC, "settings").orElseThrow();
        made = places.backups(cold.plan());
        backup = work(alpha, places, new LiveRecord(alpha.data().resolve("live")));
        Places other = new Places(beta);
        came = other.restores(cold.plan());
        live = new LiveRecord(beta.data().resolve("live"));
        standby = work(beta, other, live);
    }

    private LoopbackNode node(io.understudy.core.node.NodeName name, int port) throws IOException {
        LoopbackNode node = new LoopbackNode(name, port, directory.resolve(name.value()));
        node.groups = List.of(ColdScheduleTest.group(1));
        node.active = Optional.of(LoopbackNode.ALPHA);
        return node;
    }

    private static BackupWork work(LoopbackNode node, Places places, LiveRecord record) {
        RestoreWork restore = new RestoreWork(node, places, record);
        CopyViews views = new CopyViews(node, places, restore, record);
        return new BackupWork(node, places, new Outcomes(node, places, views, record));
    }

    @AfterEach
    void end() {
        alpha.close();
        beta.close();
    }

    private SetId write(SetFolder folder, int day) throws IOException {
        return write(folder, day, "");
    }

    private SetId write(SetFolder folder, int day, String generation) throws IOException {
        Instant taken = FIRST.plusSeconds(day * 86_400L);
        SetId id = SetId.of(taken, LoopbackNode.ALPHA, day);
        SetOrigin origin =
                new SetOrigin(
                        "campus",
                        cold.instance(),
                        cold.name(),
                        cold.database().engine(),
                        "1.2",
                        "1.2.3",
                        LoopbackNode.ALPHA,
                        1,
                        taken,
                        "run-" + day,
                        Map.of(),
                        generation);
        try (SetWriter writer = folder.begin(id, origin)) {
            writer.readFrom(new ByteArrayInputStream(new byte[] {(byte) day}));
            writer.finish(Map.of(), taken);
        }
        return id;
    }

    private List<SetId> left(SetFolder folder) throws IOException {
        return folder.sets(cold.instance(), cold.name()).stream().map(Manifest::id).toList();
    }

    private void restored(SetId id) throws IOException {
        Live now = new Live(id.text(), SetSamples.TAKEN.toString(), 0, false, null);
        live.keep(cold.instance(), cold.name(), now);
    }

    @Test
    void theSetThatTheStandbyRestoredLastStaysWhereItWasMade() throws Exception {
        SetId good = write(made, 1);
        restored(good);
        write(made, 2);
        write(made, 3);
        SetId newest = write(made, 4);
        backup.tidy(cold, made);
        assertEquals(List.of(newest, good), left(made));

        restored(newest);
        backup.tidy(cold, made);
        assertEquals(List.of(newest), left(made), "a newer one was restored");
    }

    @Test
    void whileTheStandbyIsSilentNothingGoesThatItMayHaveRestored() throws Exception {
        SetId old = write(made, 1);
        SetId good = write(made, 2);
        restored(good);
        backup.tidy(cold, made);
        assertEquals(List.of(good), left(made), "older than what was restored: " + old);
        SetId next = write(made, 3);
        SetId newest = write(made, 4);
        beta.close();
        backup.tidy(cold, made);
        assertEquals(List.of(newest, next, good), left(made));
    }

    @Test
    void onTheStandbyTheLastRestoredSetOutlivesThoseThatCannotBeRestored() throws Exception {
        SetId good = write(came, 1);
        restored(good);
        for (int day = 2; day <= 4; day++) {
            came.drilled(
                    cold.instance(),
                    cold.name(),
                    write(came, day),
                    new CopySetView.Drill("-", FIRST.toString(), false, 1, Phrase.plain("no")));
        }
        standby.tidy(cold, came);
        assertEquals(2, left(came).size(), "the newest that failed may be mended");
        assertEquals(good, left(came).get(1));
    }

    @Test
    void aRestoredClusterAndItsOriginDeleteOnlyTheirOwnSets() throws Exception {
        Path record = alpha.data().resolve("restore.json");
        Files.writeString(record, "{\"archive\":\"one\",\"phase\":\"WRITTEN\"}");
        String generation = Generation.idOf(alpha);
        SetId first = write(made, 1);
        SetId second = write(made, 2);
        write(made, 3, generation);
        SetId newest = write(made, 4, generation);
        restored(newest);
        backup.tidy(cold, made);
        assertEquals(List.of(newest, second, first), left(made));

        Files.delete(record);
        restored(second);
        backup.tidy(cold, made);
        assertEquals(List.of(newest, second), left(made));
    }
}
