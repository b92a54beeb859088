package io.understudy.cluster.witness;

import static io.understudy.cluster.testing.Eventually.eventually;
import static io.understudy.cluster.testing.TestNodes.ALPHA;
import static io.understudy.cluster.testing.TestNodes.WITNESS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.cluster.member.Peering;
import io.understudy.cluster.peer.Secret;
import io.understudy.cluster.testing.TestNodes;
import io.understudy.cluster.votes.LeaseVotes;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.timing.Timers;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The witness as the process that an operator starts, beside a node in this JVM. */
class WitnessTest {

    private final TestNodes nodes = TestNodes.onFreePorts();
    private Process witness;

    @TempDir private Path directory;

    @AfterEach
    void stop() {
        witness.destroyForcibly();
    }

    @Test
    void givesANodeItsSecondVoteAndLeavesWhenItIsTold() throws Exception {
        witness = start(nodeFile("witness"));
        assertEquals("READY witness witness", firstLine(witness));
        NodeConfiguration node = nodes.node(ALPHA);
        Path data = Files.createDirectories(directory.resolve("alpha"));
        Secret secret = Secret.load(directory.resolve("secret"));
        try (Peering peering =
                        new Peering(
                                node,
                                data,
                                secret,
                                ProductVersion.current(),
                                Timers.FAST,
                                alarm -> {});
                LeaseVotes votes = LeaseVotes.of(node, data, secret, peering)) {
            peering.start();
            votes.start();
            eventually("the witness votes", () -> votes.state().voting().contains(WITNESS));

            witness.destroy();

            assertTrue(witness.waitFor(15, TimeUnit.SECONDS), "it did not stop");
            eventually("its vote is missed", () -> !votes.state().majority());
        }
    }

    @Test
    @Tag("full")
    void getsMoreCpuThanOtherSessions() throws Exception {
        witness = start(nodeFile("witness"));
        assertEquals("READY witness witness", firstLine(witness));

        String weight = Files.readString(Path.of("/proc/" + witness.pid() + "/autogroup"));
        witness.destroy();

        assertTrue(weight.strip().endsWith("nice -15"), weight);
        assertTrue(witness.waitFor(15, TimeUnit.SECONDS), "it did not stop");
    }

    @Test
    void refusesTheFileOfANode() throws Exception {
        witness = start(nodeFile("primary"));

        assertTrue(witness.waitFor(15, TimeUnit.SECONDS));
        assertEquals(1, witness.exitValue());
        String said = new String(witness.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
        assertTrue(said.contains("node.role"), said);
    }

    private Path nodeFile(String role) throws IOException {
        Secret.create(directory.resolve("secret"));
        NodeConfiguration node = nodes.node(WITNESS);
        String list =
                node.members().stream()
                        .map(each -> each.name() + "@" + each.address())
                        .collect(Collectors.joining(","));
        return Files.write(
                directory.resolve("witness.properties"),
                List.of(
                        "node.name=witness",
                        "node.role=" + role,
                        "node.address=" + node.address(),
                        "cluster.name=" + node.clusterName(),
                        "cluster.members=" + list,
                        "cluster.port=" + node.clusterPort(),
                        "data.directory=data"));
    }

    private static Process start(Path file) throws IOException {
        return new ProcessBuilder(
                        "setsid",
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx64m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        WitnessMain.class.getName(),
                        "--config",
                        file.toString())
                .start();
    }

    private static String firstLine(Process process) throws IOException {
        BufferedReader out = process.inputReader(StandardCharsets.UTF_8);
        return out.readLine();
    }
}
