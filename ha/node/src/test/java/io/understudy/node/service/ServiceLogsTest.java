package io.understudy.node.service;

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
import io.understudy.core.view.ClusterView;
import io.understudy.core.view.LogSource;
import io.understudy.json.Json;
import io.understudy.node.face.RefusedException;
import io.understudy.node.face.ServiceLogView;
import io.understudy.testsupport.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServiceLogsTest {

    private static final InstanceName DEMO = InstanceName.of("demo");
    private static final String MOVED =
            """
            "active": "beta", "lastMove": {"from": "alpha", "to": "beta", "reason": "%s"}""";

    private static final NodeName ALPHA = NodeName.of("alpha");
    private static final NodeName BETA = NodeName.of("beta");

    @TempDir private Path directory;

    private static NodeConfiguration node(String name, int number, int peerPort) {
        return NodeFile.read(
                        Map.of(
                                "node.name",
                                name,
                                "node.role",
                                number == 1 ? "primary" : "secondary",
                                "node.address",
                                "127.62.17." + number,
                                "cluster.name",
                                "campus",
                                "cluster.members",
                                "alpha@127.62.17.1,beta@127.62.17.2,witness@127.62.17.3",
                                "cluster.port",
                                Integer.toString(peerPort - 1)))
                .orThrow();
    }

    /** Returns the node that beta chooses while it runs the service. */
    private static String chosen(String contact, String instance, String onAlpha)
            throws IOException {
        String view =
                """
                {"node": "beta",
                 "members": [{"name": "alpha", "contact": "%s"}, {"name": "beta", "contact": "SELF"}],
                 "groups": [{"instances": [{"name": "demo", %s, "services": [
                   {"name": "radius", "node": "beta", "critical": true, "condition": "RUNNING"},
                   {"name": "radius", "node": "alpha", "critical": true, %s}]}]}]}
                """
                        .formatted(contact, instance, onAlpha);
        return LogSource.of(Json.LENIENT.readValue(view, ClusterView.class), "demo", "radius");
    }

    @Test
    void theNodeWhereTheServiceFailedIsChosen() throws IOException {
        String stopped = "\"condition\": \"STOPPED\"";
        String failed = "\"condition\": \"FAILED\", \"problem\": \"ended with status 1\"";
        String planned = MOVED.formatted("ON_ADMIN_REQUEST");
        assertEquals("alpha", chosen("HEARD", planned, failed));
        assertEquals("alpha", chosen("HEARD", MOVED.formatted("CRITICAL_SERVICE_DOWN"), stopped));
        assertEquals("beta", chosen("HEARD", planned, stopped));
        assertEquals("beta", chosen("GONE", planned, failed));
    }

    @Test
    void theLogIsFetchedFromTheOtherNode() throws Exception {
        Path file = ServiceLog.file(directory.resolve("alpha"), DEMO, "radius");
        Files.createDirectories(file.getParent());
        Files.writeString(file, "started\nport taken\n");
        Path key = Files.writeString(directory.resolve("secret"), "0123456789abcdef".repeat(4));
        Secret secret =
                Secret.load(
                        Files.setPosixFilePermissions(
                                key, PosixFilePermissions.fromString("rw-------")));
        int port = FreePorts.next();
        try (PeerServer alpha = new PeerServer(node("alpha", 1, port), secret, "");
                PeerServer beta = new PeerServer(node("beta", 2, port), secret, "");
                PeerClient client = new PeerClient(node("beta", 2, port), secret, "")) {
            ServiceLogs logs = new ServiceLogs(BETA, directory.resolve("beta"), beta, client);
            RefusedException down =
                    assertThrows(
                            RefusedException.class, () -> logs.read(ALPHA, DEMO, "radius", 1, -1));
            assertTrue(down.getMessage().contains("alpha"), down.getMessage());

            new ServiceLogs(ALPHA, directory.resolve("alpha"), alpha, client);
            alpha.start();
            assertEquals(
                    new ServiceLogView("demo", "radius", "alpha", "port taken\n", 19),
                    logs.read(ALPHA, DEMO, "radius", 1, -1));
            assertEquals("", logs.read(BETA, DEMO, "radius", 1, -1).text());
        }
    }
}
