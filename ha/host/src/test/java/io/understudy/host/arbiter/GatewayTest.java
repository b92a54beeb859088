package io.understudy.host.arbiter;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.host.NetworkNamespace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node, its peer and a router, each a Linux network namespace. */
@Tag("full")
@Timeout(120)
class GatewayTest {
    private static final String CHECK = "check gateway 192.0.2.1 192.0.2.2";
    private static final String CHECK_V4 = CHECK + " gateway-tokens=192.0.2.241,192.0.2.242";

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
    void gatewayIsWatchedThroughAFirewall() throws IOException {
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

        router.ip("link set port1 down");
        expect("false", "answers default");
        expect("false", "answers fe80::fe");
        router.ip("link set br0 address 02:00:00:00:00:fd");
        router.ip("link set port1 up");
        expect("true", "answers default");
    }

    private static void run(NetworkNamespace host, String... command) throws IOException {
        NetworkNamespace.run(host.inside(List.of(command)));
    }

    private void expectBoth(String answer) {
        expect(answer, CHECK);
        expect(answer, CHECK_V4);
    }

    @Test
    void aRouterAndAHostThatDoesNotForwardHoldTokens() throws IOException {
        node.ip("route add default via 192.0.2.254");
        start();
        expectBoth("usable");
        run(router, "sysctl", "-qw", "net.ipv4.ip_forward=1", "net.ipv6.conf.all.forwarding=1");
        expectBoth("usable");

        // Neither a link-local address of the router's own choice nor a node without IPv6 matters.
        router.ip("address flush dev br0 scope link");
        router.ip("address add fe80::1/64 dev br0 nodad");
        expect("usable", CHECK);
        run(node, "sysctl", "-qw", "net.ipv6.conf.all.disable_ipv6=1");
        expect("usable", CHECK);

        run(router, "sysctl", "-qw", "net.ipv6.conf.all.disable_ipv6=1");
        assertEquals("heard.arbiter.gateway-no-ipv6", ask(CHECK));
        expect("usable", CHECK_V4);
        peer.ip("address add 192.0.2.241/24 dev eth0");
        expect("heard.arbiter.token-in-use", CHECK_V4);
        for (String token : List.of("198.51.100.1", "192.0.2.255", "192.0.2.254")) {
            assertEquals(
                    "heard.arbiter.token-unusable",
                    ask(CHECK + " gateway-tokens=192.0.2.9," + token));
        }
    }

    @Test
    void aDeviceThatAnswersTheSenderOrNobodyIsRefused() throws IOException {
        node.ip("route add default via 192.0.2.254");
        start();
        run(
                router,
                "nft",
                """
                add table bridge t
                add chain bridge t out { type filter hook output priority 0; }
                add rule bridge t out icmp type echo-reply ether daddr set 02:00:00:00:00:01
                add rule bridge t out icmpv6 type echo-reply ether daddr set 02:00:00:00:00:01
                """);
        expectBoth("heard.arbiter.gateway-reflects");

        run(router, "nft", "flush ruleset");
        run(
                router,
                "sysctl",
                "-qw",
                "net.ipv4.icmp_echo_ignore_all=1",
                "net.ipv6.icmp.echo_ignore_all=1");
        expectBoth("heard.arbiter.gateway-no-table");
    }

    @ParameterizedTest
    @CsvSource({"'', usable", "use_vmac, heard.arbiter.gateway-shared"})
    void keepalivedHoldsTokensUnlessItsRoutersShareAMacAddress(
            String option, String answer, @TempDir Path directory) throws IOException {
        Path settings =
                Files.writeString(
                        directory.resolve("keepalived.conf"),
                        """
                        global_defs { vrrp_version 3 }
                        vrrp_instance gateway {
                            interface br0
                            virtual_router_id 7
                            priority 255
                            advert_int 0.1
                            %s
                            virtual_ipaddress { 192.0.2.253/24 }
                        }
                        """
                                .formatted(option));
        List<String> command =
                List.of(
                        "keepalived",
                        "-n",
                        "-P",
                        "-f",
                        settings.toString(),
                        "-p",
                        directory + "/pid",
                        "-r",
                        directory + "/vrrp");
        Process keepalived = new ProcessBuilder(router.inside(command)).inheritIO().start();
        resources.push(
                () -> {
                    keepalived.destroy();
                    keepalived.waitFor();
                });
        node.ip("route add default via 192.0.2.253");
        start();
        expectBoth(answer);
        expect("usable", CHECK + " gateway=192.0.2.254");
    }

    @Test
    void withoutRawSocketsTheGatewayIsProbedByEcho() throws IOException {
        node.ip("route add default via 192.0.2.254");
        start("setpriv", "--bounding-set=-net_raw", "--inh-caps=-net_raw");
        expect("192.0.2.254", "test default");
        assertEquals("heard.arbiter.gateway-off-link", ask(CHECK));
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
        assertEquals("heard.arbiter.gateway-off-link", ask("check gateway 127.1.0.1 127.2.0.2"));

        // After a restart of the network service, the virtual address comes first.
        node.ip("address delete 192.0.2.1/24 dev eth0");
        node.ip("address add 192.0.2.1/24 dev eth0");
        node.ip("route replace default via 192.0.2.254");
        expect("usable", "check gateway 192.0.2.1 192.0.2.2");
    }
}
