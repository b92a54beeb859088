package io.understudy.ejb.services;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.cluster.configuration.ReplicatedConfiguration;
import io.understudy.cluster.peer.ClusterCipher;
import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.cluster.peer.Secret;
import io.understudy.cluster.register.Suffrage;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.node.NodeFile;
import io.understudy.ejb.clusters.RegisteredCluster;
import io.understudy.os.io.ResourceStack;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("servers")
class StoredClustersTest {
    private static final String NETWORK = "127.83.68.";
    private static final String SECRET = Secret.fresh();
    private static final Duration LIMIT = Duration.ofSeconds(15);
    private static final RegisteredCluster BRANCH =
            new RegisteredCluster(
                    "branch", List.of("https://branch.invalid"), "PEM", "understudy_secret");

    @TempDir Path data;

    @Test
    void registrationIsEncryptedReplicatedAndKeptByServiceChanges() throws Exception {
        StoredService radius = StoredService.NONE.withSetting("port", "1812");
        try (ResourceStack resources = new ResourceStack()) {
            open(resources, "witness", "witness", 3);
            ServiceRepository beta = open(resources, "beta", "secondary", 2);
            ServiceRepository alpha = open(resources, "alpha", "primary", 1);
            new StoredClusters(alpha, cipher("t")).change("ann", all -> all.put("branch", BRANCH));
            await().atMost(LIMIT).until(() -> beta.read().source().isPresent());
            // As on a node of an earlier release, which knows only the services.
            beta.save(beta.read(), ServiceType.RADIUS, radius, "ann");

            StoredClusters clusters = new StoredClusters(beta, cipher("t"));
            assertEquals(Map.of("branch", BRANCH), clusters.read());
            String copy = Files.readString(data.resolve("beta.json"));
            assertTrue(copy.contains("branch"));
            assertFalse(copy.contains(BRANCH.token()));
            assertEquals(
                    Map.of("branch", BRANCH.withToken("")),
                    new StoredClusters(beta, cipher("x")).read());
            clusters.change("ann", Map::clear);
            assertEquals(Map.of(), clusters.read());
            assertEquals(radius, beta.read().of(ServiceType.RADIUS));
        }
    }

    private static ClusterCipher cipher(String letter) {
        return new ClusterCipher(
                letter.repeat(32).getBytes(StandardCharsets.UTF_8), new SecureRandom());
    }

    private ServiceRepository open(ResourceStack resources, String name, String role, int host)
            throws IOException {
        Map<String, String> file =
                Map.of(
                        "node.name",
                        name,
                        "node.role",
                        role,
                        "node.address",
                        NETWORK + host,
                        "cluster.name",
                        "campus",
                        "cluster.members",
                        "alpha@%1$s1,beta@%1$s2,witness@%1$s3".formatted(NETWORK),
                        "cluster.secret-file",
                        "secret");
        NodeConfiguration node = NodeFile.read(file).orThrow();
        Secret secret = Secret.of(SECRET.getBytes(StandardCharsets.UTF_8));
        PeerServer server = resources.add(new PeerServer(node, secret, ""));
        PeerClient client = resources.add(new PeerClient(node, secret, ""));
        ReplicatedConfiguration document =
                new ReplicatedConfiguration(
                        "services",
                        node,
                        secret,
                        data.resolve(name),
                        server,
                        client,
                        LIMIT,
                        Clock.systemUTC(),
                        alarm -> {},
                        Suffrage.granted());
        resources.add(document);
        server.start();
        return new ServiceRepository(document, cipher("d"), data.resolve(name + ".json"));
    }
}
