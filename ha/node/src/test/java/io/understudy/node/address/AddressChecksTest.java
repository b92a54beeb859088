package io.understudy.node.address;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.cluster.document.YamlDocument;
import io.understudy.cluster.neighbour.MemberLinks;
import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.cluster.peer.Secret;
import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.groupfile.ValidationContext;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.node.NodeFile;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.time.Moment;
import io.understudy.testsupport.FreePorts;
import io.understudy.text.Messages;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two members on loopback, both on the host that the test runs on. */
class AddressChecksTest {

    private static final NodeName ALPHA = NodeName.of("alpha");
    private static final NodeName BETA = NodeName.of("beta");

    @TempDir private Path directory;
    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private Secret secret;
    private int port;
    private PeerClient client;
    private AddressChecks alpha;
    private PeerServer beta;

    @BeforeEach
    void start() throws IOException {
        Path file = directory.resolve("secret");
        Secret.create(file);
        secret = Secret.load(file);
        port = FreePorts.next();
        member(BETA);
        alpha = member(ALPHA);
        // On a busy host, the first TLS handshake takes longer than a check waits.
        await().until(() -> check("127.62.9.100/8").notAsked().isEmpty());
    }

    @AfterEach
    void close() throws Exception {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }

    private AddressChecks member(NodeName name) throws IOException {
        boolean first = name.equals(ALPHA);
        NodeConfiguration node =
                NodeFile.read(
                                Map.of(
                                        "node.name",
                                        name.value(),
                                        "node.role",
                                        first ? "primary" : "secondary",
                                        "node.address",
                                        first ? "127.62.9.1" : "127.62.9.2",
                                        "cluster.name",
                                        "campus",
                                        "cluster.members",
                                        "alpha@127.62.9.1,beta@127.62.9.2,witness@127.62.9.3",
                                        "cluster.port",
                                        Integer.toString(port - 1),
                                        "cluster.secret-file",
                                        "secret",
                                        "http.port",
                                        "8080",
                                        "data.directory",
                                        directory.toString()))
                        .value()
                        .orElseThrow();
        PeerServer server = new PeerServer(node, secret, "");
        open.push(server);
        if (!first) {
            beta = server;
        }
        client = new PeerClient(node, secret, "");
        open.push(client);
        AddressChecks checks = new AddressChecks(name, server, client, () -> name.equals(BETA));
        server.start();
        return checks;
    }

    private AddressChecks.Findings check(String address) {
        return check(address, "fast");
    }

    private AddressChecks.Findings check(String address, String timers) {
        return alpha.check(groups(address, timers), ValidationContext.of(client.node(), List.of()));
    }

    private static List<GroupConfiguration> groups(String address, String timers) {
        return YamlDocument.groups(
                        """
                                group: campus
                                nodes: [alpha, beta]
                                timers: %s
                                instances:
                                  - { name: nms, addresses: ["%s"] }
                                """
                                .formatted(timers, address),
                        ValidationContext.unknown())
                .value()
                .orElseThrow();
    }

    @Test
    void aShortLeaseIsTakenAndTheNodeWithoutTheGateIsNamedWithALongerOne() {
        AddressChecks.Findings found =
                check("127.62.9.100/8", "{ lease: 1200ms, renew-every: 250ms }");
        assertEquals(List.of(), found.lacks());
        assertEquals(
                List.of("beta 2"),
                found.wholeSeconds().stream()
                        .map(w -> w.node().value() + " " + w.lease().toSeconds())
                        .toList());
        assertEquals(List.of(), check("127.62.9.100/8", "classic").wholeSeconds());
    }

    @Test
    void bothNodesAreAskedWhichInterfaceHasTheSubnet() {
        assertEquals(List.of(), check("127.62.9.100/8").lacks());
        assertEquals(List.of(), check("127.62.9.100/8 dev lo on alpha, lo on beta").lacks());
        assertEquals(
                "write \"127.62.9.100/8 dev lo on beta\": lo has its subnet there",
                check("127.62.9.100/8 dev nosuch0 on beta").lacks().get(0).mend().toString());
    }

    @Test
    void aMemberTellsHowItHasAnAddressSoThatItCanBeTakenAwayThere() throws Exception {
        Optional<String> place = placeOf("127.0.0.1");
        assertEquals(Optional.of("127.0.0.1/8 dev lo"), place);
        String alarm =
                Messages.in(Locale.ENGLISH)
                        .event(
                                "ADDRESS_ELSEWHERE_MEMBER",
                                Optional.of(InstanceName.of("nms")),
                                Map.of("peer", "beta", "place", place.orElseThrow()));
        assertTrue(alarm.endsWith("on beta: ip address delete 127.0.0.1/8 dev lo"), alarm);
        assertEquals(Optional.empty(), placeOf("127.62.9.100"));
    }

    private Optional<String> placeOf(String address) throws Exception {
        return AddressChecks.place(client, BETA, IpAddress.parse(address).orElseThrow())
                .toCompletableFuture()
                .get(10, TimeUnit.SECONDS);
    }

    @Test
    void failedPeerIsRecognisedByTheMacOfAnotherNetwork() throws Exception {
        String mac = "02:00:00:00:01:02";
        beta.handle(MemberLinks.MACS, request -> new MemberLinks.Macs(Set.of(mac)));
        MemberLinks links = new MemberLinks(client.node());
        await().until(
                        () -> {
                            links.refresh(client, BETA, new Moment(System.nanoTime()));
                            return links.memberAt(mac).isPresent();
                        });
        beta.close();
        assertEquals(Optional.of(BETA), links.memberAt(mac));
        assertEquals(Optional.empty(), links.memberAt("02:00:00:00:01:03"));
    }
}
