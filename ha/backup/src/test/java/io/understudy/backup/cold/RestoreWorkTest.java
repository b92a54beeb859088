package io.understudy.backup.cold;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.backup.run.RunPart;
import io.understudy.backup.set.SetFolder;
import io.understudy.backup.set.SetId;
import io.understudy.backup.set.SetOrigin;
import io.understudy.backup.set.SetWriter;
import io.understudy.backup.testing.LoopbackNode;
import io.understudy.core.config.database.ColdDatabase;
import io.understudy.core.copy.CopyRefusal;
import io.understudy.core.copy.RestoreGate.Word;
import io.understudy.core.lease.Epoch;
import io.understudy.core.view.CopySetView;
import io.understudy.storage.h2.H2Snapshots;
import io.understudy.storage.snapshot.EngineException;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An H2 database on a node that stands by, and served before. */
class RestoreWorkTest {

    private static final Instant TAKEN = Instant.parse("2026-12-18T04:00:00.123Z");
    private static final SetId SET = SetId.of(TAKEN, LoopbackNode.ALPHA, 1);

    @TempDir Path data;

    private LoopbackNode node;
    private Places places;
    private Cold cold;
    private RestoreWork restore;

    @BeforeEach
    void begin() throws Exception {
        node = new LoopbackNode(LoopbackNode.BETA, LoopbackNode.freePort(), data);
        ColdDatabase database =
                new ColdDatabase(
                        "流量",
                        ColdDatabase.Engine.H2,
                        Files.createDirectory(data.resolve("h2")).toString(),
                        0,
                        "sa",
                        Optional.empty(),
                        true,
                        true,
                        true,
                        List.of());
        node.groups = List.of(ColdScheduleTest.group(7, database));
        node.active = Optional.of(LoopbackNode.ALPHA);
        node.served().beginning(node.groups.get(0).instances().get(0), new Epoch(1));
        places = new Places(node);
        cold = places.find(ColdScheduleTest.IMC, database.name()).orElseThrow();
        restore = new RestoreWork(node, places, new LiveRecord(data.resolve("live")));
    }

    @AfterEach
    void end() {
        node.close();
    }

    private SetOrigin origin() throws EngineException {
        return new SetOrigin(
                "campus",
                cold.instance(),
                cold.name(),
                cold.database().engine(),
                new H2Snapshots().facts(places.access(cold.database())).version(),
                "1.2.3",
                LoopbackNode.ALPHA,
                2,
                TAKEN,
                "run",
                Map.of(),
                "");
    }

    /** The database cannot have been written to here. */
    @Test
    void aDatabaseThatWasAddedAfterAFailoverHasNoChangesOfItsOwn() throws Exception {
        assertEquals(Optional.empty(), restore.refusal(cold, SET, origin(), Word.NONE));

        String url = "jdbc:h2:file:" + cold.database().host() + "/" + cold.name();
        try (var session = new org.h2.Driver().connect(url + ";USER=sa", new Properties());
                var statement = session.createStatement()) {
            statement.execute("SHUTDOWN");
        }
        assertEquals(
                Optional.empty(),
                restore.refusal(cold, SET, origin(), Word.NONE),
                "only just made");
        try (var session = new org.h2.Driver().connect(url + ";USER=sa", new Properties());
                var statement = session.createStatement()) {
            statement.execute("CREATE TABLE written (id INT)");
        }
        assertEquals(
                Optional.of(CopyRefusal.Code.OWN_CHANGES),
                restore.refusal(cold, SET, origin(), Word.NONE).map(CopyRefusal::code));
    }

    @Test
    void aDatabaseThatWasHandedOverHasNoChangesOfItsOwnUntilServicesStartAgain() throws Exception {
        assertTrue(restore.ownChanges(cold));
        node.served().handedOver(cold.instance(), List.of("another"));
        assertTrue(restore.ownChanges(cold));
        node.served().handedOver(cold.instance(), List.of("another", cold.name()));
        assertFalse(restore.ownChanges(cold));

        // The move is cancelled: the epoch is the same as before.
        node.served().beginning(cold.of(), new Epoch(1));
        assertTrue(restore.ownChanges(cold));
    }

    @Test
    void aSetThatCannotBeRestoredIsKnownByThat() throws Exception {
        SetFolder folder = places.restores(cold.plan());
        try (SetWriter writer = folder.begin(SET, origin())) {
            writer.readFrom(
                    new ByteArrayInputStream("no script".getBytes(StandardCharsets.US_ASCII)));
            writer.finish(Map.of(), TAKEN);
        }
        RunPart part = new RunPart(cold.name(), LoopbackNode.BETA, node.nanos());
        assertThrows(EngineException.class, () -> restore.load(part, cold, folder, SET, Word.NONE));
        CopySetView.Drill drill = folder.drill(cold.instance(), cold.name(), SET).orElseThrow();
        assertFalse(drill.passed());
        assertEquals(
                List.of(cold.name() + " " + SET.text() + ": " + drill.problem()),
                node.verifications);

        part.stop();
        folder.delete(cold.instance(), cold.name(), SET);
        try (SetWriter writer = folder.begin(SET, origin())) {
            writer.finish(Map.of(), TAKEN);
        }
        assertThrows(EngineException.class, () -> restore.load(part, cold, folder, SET, Word.NONE));
        assertEquals(
                Optional.empty(),
                folder.drill(cold.instance(), cold.name(), SET),
                "an operator's word says nothing of a set");
    }
}
