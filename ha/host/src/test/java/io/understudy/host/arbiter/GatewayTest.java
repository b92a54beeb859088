package io.understudy.host.arbiter;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.host.NetworkNamespace;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A node, its peer and a router, each a Linux network namespace. */
@Tag("full")
@Timeout(120)
class GatewayTest {
    private static final String PEER_MAC = "02:00:00:00:00:02";

    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private NetworkNamespace router;
    private NetworkNamespace node;
    private NetworkNamespace peer;
    private Process process;

    @BeforeEach
    void connect() throws IOException {
        router = NetworkNamespace.make("router");
        resources.push(router);
        router.ip("link add br0 address 02:00:00:00:00:fe type bridge mcast_snooping 0");
        router.ip("link set br0 up");
        router.ip("link set lo up");
        router.ip("address add 192.0.2.254/24 dev br0");
        router.ip("address add fe80::fe/64 dev br0 nodad");
        node = host(1);
        peer = host(2);
    }

    private NetworkNamespace host(int number) throws IOException {
        NetworkNamespace host = NetworkNamespace.make("gateway" + number);
        resources.push(host);
        router.ip("link add port" + number + " type veth peer name eth0 netns " + host.name());
        router.ip("link set port" + number + " master br0 up");
        host.ip("link set eth0 address 02:00:00:00:00:0" + number + " up");
        host.ip("address add 192.0.2." + number + "/24 dev eth0");
        return host;
    }

    @AfterEach
    void remove() throws Exception {
        for (AutoCloseable resource : resources) {
            resource.close();
        }
    }

    private void start(String... prefix) throws IOException {
        List<String> command = new ArrayList<>(List.of(prefix));
        command.addAll(
                List.of(
                        System.getProperty("java.home") + "/bin/java",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        GatewayMain.class.getName(),
                        "192.0.2.1"));
        process =
                new ProcessBuilder(node.inside(command))
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start();
        resources.push(() -> process.destroyForcibly().waitFor());
    }

    private String ask(String line) throws IOException {
        process.outputWriter().append(line).append('\n').flush();
        return process.inputReader().readLine();
    }

    private void expect(String answer, String line) {
        await(line).atMost(Duration.ofSeconds(30)).until(() -> ask(line), answer::equals);
    }

    @Test
    void gatewayIsWatchedThroughAFirewallAndNotMistakenForThePeer() throws IOException {
        NetworkNamespace.run(
                router.inside(
                        List.of(
                                "nft",
                                "add table ip f; add chain ip f i { type filter hook input priority 0; policy drop; }")));
        start();
        assertEquals("heard.arbiter.no-gateway", ask("test default"));
        assertEquals("heard.arbiter.gateway-is-node", ask("test 192.0.2.1"));
        node.ip("-6 route add default via fe80::fe dev eth0");
        expect("fe80:0:0:0:0:0:0:fe", "test default");
        node.ip("route add default via 192.0.2.254");
        expect("true", "answers default");
        expect("true", "answers fe80::fe");

        router.ip("address add 192.0.2.100/32 dev br0");
        expect("true", "probe default 192.0.2.100/24 02:00:00:00:00:fe");
        assertEquals("false", ask("probe default 192.0.2.100/24"));
        assertEquals("false", ask("probe default 192.0.2.100/24 " + PEER_MAC));
        peer.ip("address add 192.0.2.100/24 dev eth0");
        peer.ip("address add 2001:db8::100/64 dev eth0 nodad");
        expect("true", "probe default 192.0.2.100/24");
        expect("true", "probe default 2001:db8::100/64 " + PEER_MAC);

        router.ip("link set port1 down");
        expect("false", "answers default");
        expect("false", "answers fe80::fe");
        router.ip("link set br0 address 02:00:00:00:00:fd");
        router.ip("link set port1 up");
        expect("true", "answers default");
    }

    @Test
    void withoutRawSocketsTheGatewayIsProbedByEcho() throws IOException {
        node.ip("route add default via 192.0.2.254");
        start("setpriv", "--bounding-set=-net_raw", "--inh-caps=-net_raw");
        expect("192.0.2.254", "test default");
        node.ip("link set eth0 down");
        assertEquals("heard.arbiter.gateway-no-echo", ask("test 192.0.2.254"));
    }

    @Test
    void gatewayArbiterIsRefusedOnlyAcrossSubnets() throws IOException {
        node.ip("link set lo up");
        node.ip("route add default via 192.0.2.254");
        node.ip("address add 192.0.2.100/32 dev eth0");
        node.ip("address add 2001:db8:1::1/128 dev eth0 nodad");
        start();
        String refused = "arbiter.separate-subnets";
        assertEquals(refused, ask("check gateway 192.0.2.1 198.51.100.2"));
        assertEquals(refused, ask("check gateway 2001:db8:1::1 2001:db8:2::2"));
        expect("usable", "check operator 192.0.2.1 198.51.100.2");
        expect("usable", "check gateway 192.0.2.1 192.0.2.2");
        expect("usable", "check gateway 2001:db8:1::1 2001:db8:1::2");
        expect("usable", "check gateway 127.1.0.1 127.2.0.2");

        // After a restart of the network service, the virtual address comes first.
        node.ip("address delete 192.0.2.1/24 dev eth0");
        node.ip("address add 192.0.2.1/24 dev eth0");
        node.ip("route replace default via 192.0.2.254");
        expect("usable", "check gateway 192.0.2.1 192.0.2.2");
    }
}
