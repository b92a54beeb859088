package io.understudy.cluster.member;

import static io.understudy.cluster.testing.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.cluster.testing.TestNodes;
import io.understudy.core.node.NodeName;
import io.understudy.core.timing.Timers;
import io.understudy.os.io.ResourceStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Empties each file of a member in turn. */
@Tag("full")
class EmptyStateFileTest {
    private final TestNodes nodes = TestNodes.onFreePorts();

    @TempDir Path directory;

    private Peering start(NodeName name) throws IOException {
        Path data = Files.createDirectories(directory.resolve(name.value()));
        Peering member =
                new Peering(
                        nodes.node(name, data),
                        data,
                        TestNodes.SECRET,
                        "",
                        Timers.FAST,
                        alarm -> {});
        member.start();
        return member;
    }

    private static void change(Peering member, String text) {
        eventually(
                text,
                () ->
                        member.configuration()
                                .change("ann", any -> text)
                                .handle((stored, error) -> text.equals(stored))
                                .toCompletableFuture()
                                .join());
    }

    @Test
    void theMemberWorksAgainOrNamesTheFileAndTheCommand() throws IOException {
        try (ResourceStack others = new ResourceStack()) {
            Peering alpha = others.add(start(TestNodes.ALPHA));
            Peering witness = others.add(start(TestNodes.WITNESS));
            try (Peering beta = start(TestNodes.BETA)) {
                // A new member cannot gain its vote while another one's register is damaged.
                eventually(
                        "all votes",
                        () -> Stream.of(alpha, beta, witness).allMatch(Peering::hasVoted));
                change(beta, "first");
                change(beta, "second");
            }
            List<Path> files;
            try (Stream<Path> all = Files.walk(directory.resolve("beta"))) {
                files = all.filter(Files::isRegularFile).sorted().toList();
            }
            assertTrue(files.size() >= 4, files::toString);
            for (Path file : files) {
                emptyAndStart(file);
            }
        }
    }

    private void emptyAndStart(Path file) throws IOException {
        byte[] content = Files.readAllBytes(file);
        Files.write(file, new byte[0]);
        try (Peering beta = start(TestNodes.BETA)) {
            change(beta, "after " + file);
            assertFalse(beta.configuration().former().contains(null));
        } catch (IOException refused) {
            assertTrue(
                    refused.getMessage().contains(file.toString())
                            && refused.getMessage().contains("--recover"),
                    refused::toString);
            Files.write(file, content);
        }
    }
}
