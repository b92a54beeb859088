package io.understudy.cluster.membership;

import static io.understudy.cluster.testing.TestNodes.ALPHA;
import static io.understudy.cluster.testing.TestNodes.BETA;
import static io.understudy.cluster.testing.TestNodes.WITNESS;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.understudy.cluster.casting.CastingFile;
import io.understudy.cluster.casting.CastingHost;
import io.understudy.cluster.casting.CastingService;
import io.understudy.cluster.casting.NoArbiter;
import io.understudy.cluster.member.Peering;
import io.understudy.cluster.testing.TestNodes;
import io.understudy.cluster.votes.LeaseVotes;
import io.understudy.cluster.witness.ProductVersion;
import io.understudy.cluster.witness.Witness;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.node.NodeFile;
import io.understudy.core.membership.MembershipPhase;
import io.understudy.core.membership.MembershipRecord;
import io.understudy.core.node.NodeName;
import io.understudy.core.time.Moment;
import io.understudy.core.timing.Timers;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real members on loopback, with their disks and sockets. */
@Tag("servers")
class WitnessChangesTest {
    private final TestNodes nodes = TestNodes.onFreePorts();
    @TempDir Path root;

    @Test
    void witnessIsAddedAndRemovedAcrossRestarts() throws Exception {
        try (PairNode alpha = new PairNode(ALPHA);
                PairNode beta = new PairNode(BETA)) {
            alpha.replace("", "pair");
            assertEquals(Optional.empty(), new MembershipFile(alpha.data).read());
            assertFalse(new MembershipFile(alpha.data).applyTo(nodes.node(ALPHA)).isGood());
            assertEquals(
                    "witness.invalid",
                    beta.changes.add(alpha.file.members().get(0)).orElseThrow().key());
            eventually(() -> beta.changes.add(nodes.node(ALPHA).members().get(2)).isEmpty());
            Path secret =
                    Files.writeString(
                            Files.createTempFile(root, "secret", ""),
                            "a secret that only the tests of this module know");
            Witness witness = Witness.start(nodes.node(WITNESS), root.resolve("witness"), secret);
            try (witness) {
                eventually(
                        () ->
                                alpha.isIn(MembershipPhase.WITNESS)
                                        && beta.isIn(MembershipPhase.WITNESS));
                assertFalse(CastingFile.exists(alpha.data));
                alpha.crash();
                beta.replace("pair", "with the witness");
            }
            alpha.start();
            eventually(() -> beta.changes.remove(WITNESS, Map.of()).isEmpty());
            alpha.crash();
            alpha.start();
            // A slow restart rolls the removal back, so the request is repeated.
            eventually(
                    () ->
                            beta.changes.remove(WITNESS, Map.of()).isEmpty()
                                    && alpha.isIn(MembershipPhase.PAIR)
                                    && beta.isIn(MembershipPhase.PAIR));
            assertEquals(List.of(BETA), alpha.peering.client().others());
            alpha.replace("with the witness", "pair again");
        }
    }

    private static void eventually(Callable<Boolean> condition) {
        await().atMost(Duration.ofSeconds(45))
                .ignoreException(CompletionException.class)
                .until(condition);
    }

    private final class PairNode implements MembershipHost, AutoCloseable {
        final Path data;
        final NodeConfiguration file;
        Peering peering;
        QuorumSwitch quorums;
        MembershipService service;
        WitnessChanges changes;

        PairNode(NodeName name) throws IOException {
            data = root.resolve(name.value());
            Map<String, String> keys = NodeFile.toProperties(nodes.node(name, data));
            keys.compute(
                    "cluster.members", (key, three) -> three.substring(0, three.lastIndexOf(',')));
            keys.put("cluster.casting-vote", "operator");
            keys.remove("http.port");
            file = NodeFile.read(keys).orThrow();
            start();
        }

        void start() throws IOException {
            NodeConfiguration node = new MembershipFile(data).applyTo(file).orThrow();
            peering =
                    new Peering(
                            node,
                            data,
                            TestNodes.SECRET,
                            ProductVersion.current(),
                            Timers.FAST,
                            alarm -> {});
            LeaseVotes leases = LeaseVotes.of(node, data, TestNodes.SECRET, peering);
            quorums =
                    new QuorumSwitch(
                            data, peering, leases, new CastingService(data, peering, leases), this);
            service = new MembershipService(file, quorums);
            changes = new WitnessChanges(file, service, quorums);
            service.start();
            peering.start();
            leases.start();
        }

        boolean isIn(MembershipPhase phase) {
            return service.phase() == phase && service.waitingFor().isEmpty();
        }

        void replace(String expected, String text) {
            eventually(
                    () ->
                            text.equals(
                                    peering.configuration()
                                            .change(
                                                    "test",
                                                    old ->
                                                            expected.isEmpty()
                                                                            || old.equals(expected)
                                                                    ? text
                                                                    : old)
                                            .toCompletableFuture()
                                            .join()));
        }

        @Override
        public CastingHost openArbiter(NodeConfiguration node, long generation) {
            return new CastingHost(
                    node.arbiter().orElseThrow(),
                    new NoArbiter(new Moment(System.nanoTime()), Optional.empty()),
                    () -> true,
                    () -> Timers.USUAL_PAIR_LEASE,
                    instance -> false,
                    event -> {});
        }

        @Override
        public Optional<Phrase> testArbiter(NodeConfiguration node, boolean first) {
            return Optional.empty();
        }

        @Override
        public void changed(MembershipPhase before, MembershipRecord record) {}

        @Override
        public void close() throws IOException {
            crash();
        }

        void crash() throws IOException {
            service.close();
            quorums.casting().stop();
            quorums.leases().close();
            peering.close();
        }
    }
}
