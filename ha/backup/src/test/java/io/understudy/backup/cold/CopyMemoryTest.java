package io.understudy.backup.cold;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.backup.api.CopyRequest;
import io.understudy.backup.run.Run;
import io.understudy.backup.run.RunRepository;
import io.understudy.backup.testing.LoopbackNode;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.CopyHistoryView;
import io.understudy.core.view.CopyRunView;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two nodes, each of which has begun runs of its own. */
class CopyMemoryTest {

    private static final Instant THREE = Instant.parse("2026-12-18T03:00:00Z");

    @TempDir Path directory;

    private CopyMemory memory(LoopbackNode node, String run, Instant begun) throws IOException {
        node.groups = List.of(ColdScheduleTest.group());
        RunRepository runs = new RunRepository(node.data().resolve("runs"), node.nanos());
        CopyRequest request =
                new CopyRequest(
                        CopyRequest.Kind.BACKUP,
                        ColdScheduleTest.IMC,
                        List.of("settings"),
                        Optional.empty(),
                        false,
                        "ann");
        NodeName name = node.node().name();
        runs.keep(new Run(run, request, request.databases(), name, begun, node.nanos()));
        Places places = new Places(node);
        LiveRecord record = new LiveRecord(node.data().resolve("live"));
        RestoreWork restore = new RestoreWork(node, places, record);
        return new CopyMemory(node, new CopyViews(node, places, restore, record), runs);
    }

    @Test
    void eachNodeTellsOfBothAndSaysWhoIsSilent() throws Exception {
        int port = LoopbackNode.freePort();
        try (LoopbackNode alpha =
                new LoopbackNode(LoopbackNode.ALPHA, port, directory.resolve("alpha"))) {
            CopyMemory here = memory(alpha, "first", THREE);
            InstanceConfiguration instance = alpha.groups.get(0).instances().get(0);
            try (LoopbackNode beta =
                    new LoopbackNode(LoopbackNode.BETA, port, directory.resolve("beta"))) {
                memory(beta, "second", THREE.plusSeconds(60));
                CopyHistoryView both = here.of(instance);
                assertEquals(List.of(), both.silent());
                assertEquals(
                        List.of("second", "first"),
                        both.runs().stream().map(CopyRunView::id).toList());
            }
            CopyHistoryView one = here.of(instance);
            assertEquals(List.of("beta"), one.silent());
            assertEquals(List.of("first"), one.runs().stream().map(CopyRunView::id).toList());
        }
    }
}
