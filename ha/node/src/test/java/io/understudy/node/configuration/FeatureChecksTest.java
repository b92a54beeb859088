package io.understudy.node.configuration;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.cluster.document.YamlDocument;
import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.cluster.peer.Secret;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.groupfile.ValidationContext;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.node.NodeFile;
import io.understudy.os.io.ResourceStack;
import io.understudy.testsupport.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FeatureChecksTest {

    private static final String PLAIN =
            group("[alpha, beta]", "fast", "addresses: [127.62.10.100/24]");
    private static final String NEW_FEATURES =
            group(
                    "[alpha, beta]",
                    "wan",
                    "addresses: [127.63.0.100/24], publish: {routed: {addresses: [192.0.2.1]}},"
                            + " services: [{name: web, kind: container, image: web}]");
    private static final List<String> FIELDS =
            List.of("g.timers", "nms.publish", "nms.services[web]", "nms.addresses[127.63.0.100]");

    @TempDir private Path directory;
    private final ResourceStack resources = new ResourceStack();
    private Secret secret;
    private int port;
    private FeatureChecks alpha;

    private static String group(String nodes, String timers, String keys) {
        return "{group: g, nodes: %s, timers: %s, instances: [{name: nms, %s}]}"
                .formatted(nodes, timers, keys);
    }

    @BeforeEach
    void startAlpha() throws IOException {
        Secret.create(directory.resolve("secret"));
        secret = Secret.load(directory.resolve("secret"));
        port = FreePorts.next();
        alpha = checks("alpha", server("alpha"));
    }

    @AfterEach
    void stop() {
        resources.close();
    }

    private NodeConfiguration node(String name) {
        return NodeFile.read(
                        Map.of(
                                "node.name",
                                name,
                                "node.role",
                                name.equals("alpha") ? "primary" : "secondary",
                                "node.address",
                                name.equals("alpha") ? "127.62.10.1" : "127.62.10.2",
                                "cluster.name",
                                "campus",
                                "cluster.members",
                                "alpha@127.62.10.1,beta@127.62.10.2",
                                "cluster.port",
                                Integer.toString(port - 1)))
                .orThrow();
    }

    private PeerServer server(String name) throws IOException {
        return resources.add(new PeerServer(node(name), secret, ""));
    }

    private FeatureChecks checks(String name, PeerServer server) {
        NodeConfiguration node = node(name);
        return new FeatureChecks(
                node.name(), server, resources.add(new PeerClient(node, secret, "")));
    }

    private static List<GroupConfiguration> parse(String text) {
        return YamlDocument.groups(text, ValidationContext.unknown()).orThrow();
    }

    private List<String> problems(String before, String after) {
        return alpha
                .check(parse(after), ValidationContext.of(node("alpha"), parse(before)))
                .stream()
                .map(problem -> problem.field() + ": " + problem.mend())
                .toList();
    }

    private static List<String> each(String next) {
        return FIELDS.stream().map(field -> field + ": " + next).toList();
    }

    /** On a busy host, the first TLS handshake takes longer than a check waits. */
    private void awaitProblems(List<String> expected) {
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertEquals(expected, problems(PLAIN, NEW_FEATURES)));
    }

    @Test
    void nodeOfThisReleaseAcceptsEveryFeature() throws IOException {
        PeerServer beta = server("beta");
        checks("beta", beta);
        beta.start();
        awaitProblems(List.of());
    }

    @Test
    void olderNodeBlocksNewFeaturesOnly() throws IOException {
        server("beta").start();
        awaitProblems(each("upgrade beta first"));
        assertEquals(List.of(), problems(PLAIN, PLAIN.replace("fast", "classic")));
    }

    @Test
    void offlineNodeBlocksOnlyWhatItHasNotSeen() {
        assertEquals(each("apply this when beta is online"), problems(PLAIN, NEW_FEATURES));
        assertEquals(
                List.of(), problems(NEW_FEATURES, NEW_FEATURES.replace("192.0.2.1", "192.0.2.2")));
    }

    @Test
    void nodeThatJoinsAGroupMustKnowWhatIsInUse() {
        String alone = NEW_FEATURES.replace("[alpha, beta]", "[alpha]");
        assertEquals(each("apply this when beta is online"), problems(alone, NEW_FEATURES));
    }
}
