package io.understudy.node.configuration;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.cluster.document.YamlDocument;
import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.cluster.peer.Secret;
import io.understudy.core.config.groupfile.ValidationContext;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.node.NodeFile;
import io.understudy.core.config.parse.Problem;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.ExplanationView.Sentence;
import io.understudy.host.child.Children;
import io.understudy.host.child.GuardLink;
import io.understudy.host.child.MarkedChildren;
import io.understudy.host.process.Spawner;
import io.understudy.node.address.AddressChecks;
import io.understudy.node.hostcheck.Findings;
import io.understudy.node.hostcheck.HostCheckRunner;
import io.understudy.node.service.AdoptionChecks;
import io.understudy.node.service.HostChecks;
import io.understudy.node.service.ServiceChecks;
import io.understudy.os.io.ResourceStack;
import io.understudy.testsupport.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two nodes on loopback, each with a data directory that stands for its host. */
class ProposalCheckTest {

    private static final NodeName ALPHA = NodeName.of("alpha");
    private static final NodeName BETA = NodeName.of("beta");
    private static final String WEB = "services: [{name: web, kind: process, start: [./web]}]";

    @TempDir private Path directory;
    private final ResourceStack open = new ResourceStack();
    private final Spawner spawner = open.add(new Spawner());
    private final Map<NodeName, String> releases = new HashMap<>();
    private final Map<NodeName, HostCheckRunner> runners = new HashMap<>();
    private volatile Duration betaNeeds = Duration.ZERO;
    private Secret secret;
    private int port;
    private ProposalCheck alpha;

    @BeforeEach
    void startAlpha() throws IOException {
        Secret.create(directory.resolve("secret"));
        secret = Secret.load(directory.resolve("secret"));
        port = FreePorts.next();
        alpha = start(ALPHA);
    }

    @AfterEach
    void stop() {
        open.close();
    }

    private NodeConfiguration node(NodeName name) {
        return NodeFile.read(
                        Map.of(
                                "node.name",
                                name.value(),
                                "node.role",
                                name.equals(ALPHA) ? "primary" : "secondary",
                                "node.address",
                                name.equals(ALPHA) ? "127.62.8.1" : "127.62.8.2",
                                "cluster.name",
                                "campus",
                                "cluster.members",
                                "alpha@127.62.8.1,beta@127.62.8.2",
                                "cluster.port",
                                Integer.toString(port - 1)))
                .orThrow();
    }

    private ProposalCheck start(NodeName name) throws IOException {
        Path data = Files.createDirectories(directory.resolve(name.value()));
        PeerServer server = open.add(new PeerServer(node(name), secret, ""));
        HostCheckRunner hosts =
                open.add(
                        new HostCheckRunner(
                                server,
                                open.add(new PeerClient(node(name), secret, "")),
                                peer -> true));
        runners.put(name, hosts);
        Children children = MarkedChildren.of(data.resolve("run"), spawner, GuardLink.none());
        ProposalCheck check =
                new ProposalCheck(
                        name,
                        hosts,
                        new ServiceChecks(name, new HostChecks(children, data)),
                        new AddressChecks(() -> name.equals(BETA) && waitAsBeta()),
                        new AdoptionChecks(name, children),
                        null,
                        peer -> Optional.ofNullable(releases.get(peer)));
        check.register();
        server.start();
        return check;
    }

    private boolean waitAsBeta() {
        await().pollDelay(betaNeeds).forever().until(() -> true);
        return false;
    }

    private void install(NodeName on, String name) throws IOException {
        Path program =
                Files.writeString(directory.resolve(on.value()).resolve(name), "#!/bin/sh\n");
        assertTrue(program.toFile().setExecutable(true));
    }

    private Findings check(String keys, boolean strict) {
        String file =
                "{group: campus, nodes: [alpha, beta], instances: [{name: nms, %s}]}"
                        .formatted(keys);
        return alpha.check(
                YamlDocument.groups(file, ValidationContext.unknown()).orThrow(),
                List.of(),
                strict);
    }

    private static void assertOnlyProblem(Findings found, String... parts) {
        assertEquals(1, found.problems().size(), found::toString);
        for (String part : parts) {
            assertTrue(found.problems().get(0).sentence().contains(part), found::toString);
        }
    }

    @Test
    void namesTheNodeThatLacksWhatTheOtherHas() throws IOException {
        start(BETA);
        install(ALPHA, "web");

        assertOnlyProblem(check(WEB, false), "nms.services[web]", "on beta", "'./web'");

        install(BETA, "web");
        assertEquals(new Findings(), check(WEB, true));
    }

    @Test
    @Tag("full")
    void aBusyNodeIsWaitedFor() throws IOException {
        start(BETA);
        betaNeeds = Duration.ofSeconds(5);

        assertEquals(new Findings(), check("ports: [80]", true));
    }

    @Test
    void aNodeThatIsOffIsOneNoticeAndPreventsOnlyAProtection() throws IOException {
        install(ALPHA, "web");

        Findings found = check(WEB + ", addresses: [127.62.8.100/8]", false);

        assertEquals(List.of(), found.problems());
        assertEquals(
                List.of("notice.HOST_NOT_CHECKED"),
                found.notices().stream()
                        .filter(one -> "beta".equals(one.values().get("node")))
                        .map(Sentence::key)
                        .toList());
        assertOnlyProblem(check(WEB, true), "cannot be checked on beta");
    }

    @Test
    void aNodeOfTheReleaseBeforePreventsAChangeThatItMightNotRead() throws IOException {
        open.add(new PeerServer(node(BETA), secret, "")).start();
        releases.put(BETA, "1.1.0");

        assertOnlyProblem(check("local: [/srv/cache]", false), "while beta runs release 1.1.0");
    }

    @Test
    void aNodeReportsWhatItCannotRead() throws IOException {
        start(BETA);
        String later =
                "{group: campus, nodes: [alpha, beta], instances: [{name: nms, novelty: 1}]}";

        List<Problem> unreadable =
                runners.get(ALPHA)
                        .ask(
                                ProposalCheck.CHECK,
                                List.of(BETA),
                                new ProposalCheck.Proposal(later, List.of(), Map.of(), List.of()))
                        .of(BETA)
                        .orElseThrow()
                        .unreadable();

        assertTrue(unreadable.get(0).field().contains("novelty"), unreadable::toString);
    }

    @Test
    void aContainerOutsideTheLeaseIsRefusedUnlessItIsMeantToRunOnBothNodes() throws IOException {
        install(ALPHA, "docker");

        assertOnlyProblem(
                check(
                        "services: [{name: logs, kind: process, start: [./docker, run, logs], runs: both}, {name: web, kind: process, start: [./docker, run, web]}]",
                        false),
                "nms.services[web]",
                "use kind: container");
    }
}
