package io.understudy.backup.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.backup.api.CopyRequest;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.text.Failure;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunRepositoryTest {

    private static final InstanceName IMC = InstanceName.of("imc");
    private static final Instant BEGUN = Instant.parse("2026-12-18T03:00:00Z");

    @TempDir Path directory;

    @Test
    void whatWasUnderWayIsFoundAgainAfterAKill() throws IOException {
        RunRepository runs = new RunRepository(directory, () -> 0);
        Run run = run("one", BEGUN);

        run.part("ead").orElseThrow().set("20261218T030000000Z-alpha-0001");
        run.part("vlan_db").orElseThrow().done();
        runs.keep(run);

        Run found = new RunRepository(directory, () -> 0).run("one").orElseThrow();

        assertFalse(found.ended());

        assertEquals(run.part("ead").orElseThrow().set(), found.part("ead").orElseThrow().set());
        assertFalse(found.part("ead").orElseThrow().ended());
        assertTrue(found.part("vlan_db").orElseThrow().ended());
        assertEquals(run.request(), found.request());
    }

    @Test
    void theOldestThatEndedGiveWay() throws IOException {
        RunRepository runs = new RunRepository(directory, () -> 0);
        Run cut = run("cut", BEGUN.minusSeconds(1));
        runs.keep(cut);
        for (int i = 0; i <= RunRepository.KEPT; i++) {
            Run run = run("r" + i, BEGUN.plusSeconds(i));
            run.end(BEGUN.plusSeconds(i + 1L));
            runs.keep(run);
        }
        assertTrue(runs.run("r0").isEmpty());
        assertTrue(runs.run("r1").isPresent());
        assertTrue(runs.run("cut").isPresent(), "it has not ended");
        assertEquals(RunRepository.KEPT + 1, new RunRepository(directory, () -> 0).all().size());
        assertEquals("r" + RunRepository.KEPT, runs.of(IMC).get(0).id());
    }

    @Test
    void aDamagedFileHindersNothing() throws IOException {
        new RunRepository(directory, () -> 0).keep(run("good", BEGUN));
        Files.writeString(directory.resolve("bad.json"), "{\"run\":");
        assertEquals(1, new RunRepository(directory, () -> 0).all().size());
    }

    @Test
    void aRunIsAsBadAsItsWorstPart() {
        Run run = run("one", BEGUN);
        run.part("ead").orElseThrow().done();
        run.part("vlan_db")
                .orElseThrow()
                .failed(
                        new Failure(
                                Phrase.plain("The disk is full."),
                                Phrase.plain("Free some space.")));
        assertEquals("RUNNING", run.view().state());
        run.end(BEGUN.plusSeconds(9));
        assertEquals("FAILED", run.view().state());
    }

    private static Run run(String id, Instant begun) {
        List<String> databases = List.of("ead", "vlan_db");
        CopyRequest request =
                new CopyRequest(
                        CopyRequest.Kind.BACKUP,
                        IMC,
                        databases,
                        Optional.empty(),
                        false,
                        Run.SCHEDULE);
        return new Run(id, request, databases, NodeName.of("alpha"), begun, () -> 0);
    }
}
