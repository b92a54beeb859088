package io.understudy.cluster.configuration;

import static io.understudy.cluster.testing.Eventually.eventually;
import static io.understudy.cluster.testing.TestNodes.ALPHA;
import static io.understudy.cluster.testing.TestNodes.BETA;
import static io.understudy.cluster.testing.TestNodes.WITNESS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.cluster.member.Peering;
import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.Secret;
import io.understudy.cluster.register.RestoredRegister;
import io.understudy.cluster.testing.TestNodes;
import io.understudy.core.node.NodeName;
import io.understudy.core.timing.Timers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three whole members, of which the witness lacks the nodes' secret. */
@Tag("servers")
class WitnessAuthorityTest {
    private final TestNodes nodes = TestNodes.onFreePorts();
    private final Map<NodeName, Peering> members = new HashMap<>();
    private String secret = Secret.fresh();

    @TempDir Path directory;

    @BeforeEach
    void startCluster() throws IOException {
        startAll();
        change(ALPHA, "first");
        for (NodeName name : TestNodes.ALL) {
            awaitText(name, "first");
        }
    }

    @AfterEach
    void stopAll() {
        members.values().forEach(Peering::close);
        members.clear();
    }

    @Test
    void aWitnessCannotProposeConfiguration() {
        assertFalse(tryChange(WITNESS, "from the witness"));
        change(ALPHA, "second");
        assertEquals(2, current(ALPHA).version().revision());
    }

    @Test
    void aDocumentFromTheWitnessDiskIsNotAdopted() throws IOException {
        stop(ALPHA);
        stop(WITNESS);
        store(
                WITNESS,
                new Document(
                        new ConfigurationVersion(900, 9), "id", "edited", "ann", ALPHA, "now"));
        start(WITNESS);
        assertFalse(tryChange(BETA, "second"));
        assertEquals("first", current(BETA).text());

        start(ALPHA);
        change(BETA, "second");
        assertEquals(2, current(BETA).version().revision());
    }

    @Test
    void aNodeLearnsASignedChangeFromTheWitnessAlone() throws IOException {
        stop(BETA);
        change(ALPHA, "second");
        stop(ALPHA);
        start(BETA);
        awaitText(BETA, "second");
    }

    @Test
    void aWitnessLearnsWhatItMissed() throws IOException {
        stop(WITNESS);
        change(ALPHA, "second");
        stop(BETA);
        start(WITNESS);
        awaitText(WITNESS, "second");
    }

    @Test
    void anUnsignedDocumentOfAnEarlierReleaseIsLearnedFromTheOtherNode() throws IOException {
        stopAll();
        Document unsigned =
                new Document(
                        new ConfigurationVersion(900, 2), "id", "unsigned", "ann", ALPHA, "now");
        store(ALPHA, unsigned);
        store(WITNESS, unsigned);
        startAll();
        awaitText(BETA, "unsigned");

        stop(ALPHA);
        change(BETA, "third");
        assertEquals(3, current(BETA).version().revision());
    }

    @Test
    void oneNodeAndTheWitnessGoOnAfterTheNodesSecretWasReplaced() throws IOException {
        stopAll();
        secret = Secret.fresh();
        start(BETA);
        start(WITNESS);
        change(BETA, "second");
        awaitText(WITNESS, "second");
    }

    @Test
    void anOrdinaryCallIsRefusedToAWitness() throws IOException {
        PeerEndpoint<Void, String> operate =
                PeerEndpoint.call("/example", Void.class, String.class);
        Duration limit = Duration.ofMinutes(1);
        members.get(ALPHA).server().handle(operate, request -> "done");
        assertEquals("done", members.get(BETA).client().ask(ALPHA, operate, null, limit));
        PeerClient witness = members.get(WITNESS).client();
        IOException refused =
                assertThrows(IOException.class, () -> witness.ask(ALPHA, operate, null, limit));
        assertTrue(refused.getMessage().contains("secret of the nodes"), refused.getMessage());
    }

    private void startAll() throws IOException {
        for (NodeName name : TestNodes.ALL) {
            start(name);
        }
    }

    private void start(NodeName name) throws IOException {
        Path data = Files.createDirectories(directory.resolve(name.value()));
        Secret own = TestNodes.secret(name.equals(WITNESS) ? Secret.forWitness(secret) : secret);
        members.put(
                name, new Peering(nodes.node(name, data), data, own, "", Timers.FAST, alarm -> {}));
        members.get(name).start();
    }

    private void stop(NodeName name) {
        members.remove(name).close();
    }

    private void store(NodeName name, Document document) throws IOException {
        RestoredRegister.write(
                directory.resolve(name + "/configuration/voter"),
                "group",
                document.version().epoch(),
                ReplicatedConfiguration.text(document));
    }

    private Document current(NodeName name) {
        return members.get(name).configuration().current().orElseThrow();
    }

    private boolean tryChange(NodeName name, String text) {
        return members.get(name)
                .configuration()
                .change("ann", any -> text)
                .handle((stored, error) -> text.equals(stored))
                .toCompletableFuture()
                .join();
    }

    private void change(NodeName name, String text) {
        eventually(text + " is accepted", () -> tryChange(name, text));
    }

    private void awaitText(NodeName name, String text) {
        eventually(
                name + " has " + text,
                () ->
                        members.get(name).hasVoted()
                                && members.get(name)
                                        .configuration()
                                        .current()
                                        .filter(one -> one.text().equals(text))
                                        .isPresent());
    }
}
