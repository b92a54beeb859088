package io.understudy.node.operate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.cluster.peer.Secret;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.node.NodeFile;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.node.face.ServiceRequest;
import io.understudy.testsupport.FreePorts;
import io.understudy.text.Phrase;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServiceForwarderTest {

    private static final NodeName ALPHA = NodeName.of("alpha");
    private static final ServiceRequest STOP =
            new ServiceRequest(
                    InstanceName.of("demo"),
                    "radius",
                    ServiceRequest.Action.STOP,
                    true,
                    "li.wei",
                    Optional.empty());

    private PeerServer alpha;
    private PeerClient beta;

    private static NodeConfiguration node(String name, int number, int peerPort) {
        return NodeFile.read(
                        Map.of(
                                "node.name",
                                name,
                                "node.role",
                                number == 1 ? "primary" : "secondary",
                                "node.address",
                                "127.62.18." + number,
                                "cluster.name",
                                "campus",
                                "cluster.members",
                                "alpha@127.62.18.1,beta@127.62.18.2,witness@127.62.18.3",
                                "cluster.port",
                                Integer.toString(peerPort - 1)))
                .orThrow();
    }

    @BeforeEach
    void open(@TempDir Path directory) throws Exception {
        Path key = Files.writeString(directory.resolve("secret"), "0123456789abcdef".repeat(4));
        Secret secret =
                Secret.load(
                        Files.setPosixFilePermissions(
                                key, PosixFilePermissions.fromString("rw-------")));
        int port = FreePorts.next();
        alpha = new PeerServer(node("alpha", 1, port), secret, "");
        beta = new PeerClient(node("beta", 2, port), secret, "");
    }

    @AfterEach
    void close() {
        beta.close();
        alpha.close();
    }

    private RefusedException refusal() {
        return assertThrows(
                RefusedException.class, () -> new ServiceForwarder(beta).send(ALPHA, STOP));
    }

    @Test
    void theOtherNodeGetsTheRequestWithItsAuthor() throws Exception {
        List<ServiceRequest> received = new CopyOnWriteArrayList<>();
        ServiceForwarder.listen(alpha, received::add);
        alpha.start();
        new ServiceForwarder(beta).send(ALPHA, STOP);
        assertEquals(List.of(STOP), received);
    }

    @Test
    void itsRefusalKeepsCodeAndMessage() throws Exception {
        Phrase message = Phrase.of("services-are-not-run", "demo");
        ServiceForwarder.listen(
                alpha,
                request -> {
                    throw new RefusedException(ErrorCode.WRONG_STATE, message);
                });
        alpha.start();
        RefusedException refusal = refusal();
        assertEquals(ErrorCode.WRONG_STATE, refusal.code());
        assertEquals(message, refusal.message());
    }

    @Test
    void aNodeThatIsStillStartingIsNamedWithTheCommandToRunThere() throws Exception {
        alpha.start();
        RefusedException refusal = refusal();
        assertEquals(ErrorCode.PEER_NOT_READY, refusal.code(), refusal::getMessage);
        assertTrue(refusal.next().toString().endsWith(": understudy service stop demo radius"));
    }

    @Test
    void aNodeThatIsDownIsKnownToHaveDoneNothing() {
        assertEquals(ErrorCode.PEER_NOT_READY, refusal().code());
    }
}
