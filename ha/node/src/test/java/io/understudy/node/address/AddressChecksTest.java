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
import io.understudy.node.hostcheck.Findings;
import io.understudy.node.hostcheck.HostCheckRunner;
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
    private HostCheckRunner hosts;
    private PeerServer beta;

    @BeforeEach
    void start() throws IOException {
        Path file = directory.resolve("secret");
        Secret.create(file);
        secret = Secret.load(file);
        port = FreePorts.next();
        member(BETA);
        member(ALPHA);
    }

    @AfterEach
    void close() throws Exception {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }

    private void member(NodeName name) throws IOException {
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
        hosts = new HostCheckRunner(server, client, peer -> true);
        open.push(hosts);
        hosts.register(
                AddressChecks.INTERFACES, nothing -> new AddressChecks(() -> false).collect());
        server.start();
    }

    private Findings check(String address) {
        return check(address, "fast");
    }

    /** Beta's kernel lacks the gate. */
    private Findings check(String address, String timers) {
        List<AddressChecks.Card> cards =
                hosts.ask(AddressChecks.INTERFACES, List.of(BETA), null)
                        .of(BETA)
                        .orElseThrow()
                        .cards();
        Findings findings = new Findings();
        AddressChecks.evaluate(
                groups(address, timers),
                List.of(),
                Map.of(
                        ALPHA,
                        new AddressChecks.Facts(true, false, cards),
                        BETA,
                        new AddressChecks.Facts(true, true, cards)),
                false,
                findings);
        return findings;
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
        Findings found = check("127.62.9.100/8", "{ lease: 1200ms, renew-every: 250ms }");
        assertEquals(List.of(), found.problems());
        assertEquals(
                List.of("beta 2s"),
                found.notices().stream()
                        .map(one -> one.values().get("node") + " " + one.values().get("lease"))
                        .toList());
        assertEquals(Set.of(), check("127.62.9.100/8", "classic").notices());
    }

    @Test
    void bothNodesAreAskedWhichInterfaceHasTheSubnet() {
        assertEquals(List.of(), check("127.62.9.100/8").problems());
        assertEquals(List.of(), check("127.62.9.100/8 dev lo on alpha, lo on beta").problems());
        assertEquals(
                "write \"127.62.9.100/8 dev lo on beta\": lo has its subnet there",
                check("127.62.9.100/8 dev nosuch0 on beta").problems().get(0).mend().toString());
    }

    @Test
    void aMemberTellsHowItHasAnAddressSoThatItCanBeTakenAwayThere() {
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

    private Optional<String> placeOf(String address) {
        return ByHand.on(BETA, hosts, IpAddress.parse(address).orElseThrow()).map(ByHand::place);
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
