package io.understudy.systemtests.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.cluster.heartbeat.Heartbeat;
import io.understudy.cluster.peer.Secret;
import io.understudy.core.alarm.Fault;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.node.NodeFile;
import io.understudy.core.timing.Timers;
import io.understudy.node.status.MtuCheck;
import io.understudy.systemtests.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two heartbeats with their MTU checks, and a Linux router between them. No node runs. */
@Tag("full")
class MtuProbesTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    /** Longer than a search that ends with an alarm. */
    private static final Duration SEARCH = Duration.ofSeconds(16);

    private static final List<String> NAMES = List.of("alpha", "beta");
    private static final Secret SECRET =
            Secret.of("a secret that only this test class knows".getBytes(StandardCharsets.UTF_8));

    private record End(Namespace host, NodeConfiguration node, Heartbeat beat, MtuCheck check) {
        List<Fault> faults() {
            List<Fault> faults = new ArrayList<>();
            host.run(() -> faults.addAll(check.check(node, List.of(node.otherVoter().name()))));
            return faults;
        }
    }

    private final List<Namespace> hosts = new ArrayList<>();
    private final List<End> ends = new ArrayList<>();
    private Namespace router;

    @AfterEach
    void remove() {
        ends.forEach(end -> end.beat().close());
        hosts.forEach(Namespace::remove);
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.77.%d.%d", "fd00:77:%d::%d"})
    void aTunnelIsABlackHoleOnlyWithoutItsIcmpErrors(String addresses) {
        connect(addresses);
        String beta = addresses.formatted(2, 1);
        router.ip("route add " + beta + " dev beta mtu lock 1400");
        // Fragments are dropped too, as many firewalls do.
        filter("prerouting", "ip frag-off & 0x3fff != 0 drop", "exthdr frag exists drop");
        filter(
                "output",
                "icmp type destination-unreachable drop",
                "icmpv6 type packet-too-big drop");

        Fault fault = awaitFault();
        assertEquals("MTU_BLACK_HOLE", fault.code());
        assertEquals(
                "Packets above about 1400 bytes are dropped silently from alpha to beta, but the"
                        + " MTU of the interface on alpha is 1500.",
                fault.why().toString());
        int payload = beta.contains(":") ? 1452 : 1472;
        assertTrue(fault.next().toString().endsWith("-s " + payload + " " + beta), fault::toString);

        nft("delete table inet on_output");
        Await.until("the fault ends", LIMIT, () -> faults().isEmpty());
        for (long end = System.nanoTime() + SEARCH.toNanos(); System.nanoTime() < end; ) {
            assertEquals(List.of(), faults());
            Await.pass(Duration.ofMillis(500));
        }
    }

    @Test
    void jumboFramesOnOneSideAreAWarning() {
        connect("10.77.%d.%d");
        // Like a switch with jumbo frames, the router forwards them and alpha's interface drops
        // them.
        NAMES.forEach(port -> router.ip("link set " + port + " mtu 9000"));
        ends.get(1).host().ip("link set eth0 mtu 9000");

        Fault fault = awaitFault();
        assertEquals("MTU_MISMATCH WARNING", fault.code() + " " + fault.severity());
        assertTrue(fault.why().toString().contains("9000 on beta and 1500 on alpha"));

        ends.get(1).host().ip("link set eth0 mtu 1500");
        Await.until("the fault ends", LIMIT, () -> faults().isEmpty());
    }

    private List<Fault> faults() {
        return ends.stream().flatMap(end -> end.faults().stream()).toList();
    }

    private Fault awaitFault() {
        Await.until("both ends have the fault", LIMIT, () -> faults().size() == 2);
        assertEquals(ends.get(0).faults(), ends.get(1).faults());
        return ends.get(0).faults().get(0);
    }

    private void filter(String hook, String... rules) {
        nft(
                "table inet on_%s {\nchain lab {\ntype filter hook %s priority -500;\n%s\n}\n}"
                        .formatted(hook, hook, String.join("\n", rules)));
    }

    private void nft(String rules) {
        Tool.run(rules + "\n", router.command(List.of("nft", "-f", "-")));
    }

    private Namespace host(String role) {
        Namespace host = Namespace.make("mtu" + role);
        hosts.add(host);
        return host;
    }

    private void connect(String addresses) {
        String obstacle = Lab.obstacle();
        Assumptions.assumeTrue(obstacle.isEmpty(), obstacle);
        router = host("router");
        router.run(MtuProbesTest::forward);
        String prefix = addresses.contains(":") ? "/64 nodad" : "/24";
        for (String name : NAMES) {
            int subnet = NAMES.indexOf(name) + 1;
            String gateway = addresses.formatted(subnet, 2);
            Namespace host = host(name);
            router.ip("link add " + name + " up type veth peer name eth0 netns " + host.name());
            router.ip("address add dev " + name + " " + gateway + prefix);
            host.ip("link set eth0 up");
            host.ip("address add dev eth0 " + addresses.formatted(subnet, 1) + prefix);
            host.ip("route add default via " + gateway);
            host.run(() -> start(host, node(name, subnet, addresses)));
        }
    }

    private static void forward() {
        try {
            Files.writeString(Path.of("/proc/sys/net/ipv4/ip_forward"), "1");
            Files.writeString(Path.of("/proc/sys/net/ipv6/conf/all/forwarding"), "1");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static NodeConfiguration node(String name, int subnet, String addresses) {
        String members =
                "alpha@" + addresses.formatted(1, 1) + ",beta@" + addresses.formatted(2, 1);
        return NodeFile.read(
                        Map.of(
                                "node.name",
                                name,
                                "node.role",
                                subnet == 1 ? "primary" : "secondary",
                                "node.address",
                                addresses.formatted(subnet, 1),
                                "cluster.name",
                                "campus",
                                "cluster.members",
                                members,
                                "cluster.casting-vote",
                                "operator"))
                .orThrow();
    }

    private void start(Namespace host, NodeConfiguration node) {
        try {
            Heartbeat beat =
                    new Heartbeat(
                            node,
                            SECRET,
                            "1.2.0",
                            Timers.FAST,
                            peer -> CompletableFuture.completedFuture(Optional.empty()),
                            System::nanoTime);
            ends.add(new End(host, node, beat, new MtuCheck(beat)));
            beat.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
