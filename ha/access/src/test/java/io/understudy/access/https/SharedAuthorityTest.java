package io.understudy.access.https;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.access.https.SharedAuthority.Kept;
import io.understudy.cluster.configuration.ReplicatedConfiguration;
import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.cluster.peer.Secret;
import io.understudy.cluster.register.Suffrage;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.node.NodeConfiguration.Member;
import io.understudy.core.config.node.NodeConfiguration.Role;
import io.understudy.core.node.NodeName;
import io.understudy.core.testing.Configured;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedAuthorityTest {

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final NodeName ALPHA = NodeName.of("alpha");
    private static final Secret SECRET =
            Secret.of("a secret that only this test class knows".getBytes(UTF_8));

    /** A joining node creates a CA, and learns the cluster's before it proposes its own. */
    @Test
    void aCaThatHasArrivedMeanwhileIsNotReplaced(@TempDir Path data) throws Exception {
        List<Member> members = List.of(new Member(ALPHA, "127.0.0.1"));
        NodeConfiguration node =
                Configured.node(
                        ALPHA,
                        Role.PRIMARY,
                        "127.0.0.1",
                        Optional.empty(),
                        "campus",
                        members,
                        20_000,
                        "secret",
                        0,
                        0,
                        data.toString());
        try (PeerServer server = new PeerServer(node, SECRET, "");
                PeerClient client = new PeerClient(node, SECRET, "");
                ReplicatedConfiguration document =
                        new ReplicatedConfiguration(
                                "console-authority",
                                node,
                                SECRET,
                                data,
                                server,
                                client,
                                LIMIT,
                                Clock.systemUTC(),
                                alarm -> {},
                                Suffrage.granted())) {
            SharedAuthority shared = new SharedAuthority(document, "", LIMIT);
            Kept clusters = new Kept("trusted", "key", Map.of());
            assertEquals(Optional.of(clusters), shared.propose(Optional.empty(), clusters));

            assertEquals(
                    Optional.of(clusters),
                    shared.propose(Optional.empty(), new Kept("new", "key", Map.of())));

            Kept named = clusters.with(ALPHA, List.of("alpha.example.org"));
            assertEquals(Optional.of(named), shared.propose(Optional.of(clusters), named));
        }
    }
}
