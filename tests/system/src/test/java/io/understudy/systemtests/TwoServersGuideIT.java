package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.systemtests.lab.Wires;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Types docs/install/cluster.md word for word on two fresh hosts, and cuts the power where it says.
 */
@Tag("system")
@Order(16)
@Tag("slow")
class TwoServersGuideIT {

    private static final String READY = "nms is active on alpha; standby beta is ready.";
    private static final String FAILED_OVER = "nms is active on beta without a standby";
    private static final String POWER_OFF = "Power alpha off";

    private BareHosts hosts;
    private CompletableFuture<Void> setup = CompletableFuture.completedFuture(null);
    private String code;

    @Test
    void twoFreshHostsBecomeAPairThatFailsOver() throws Exception {
        Optional<String> obstacle = BareHosts.obstacle();
        Assumptions.assumeTrue(obstacle.isEmpty(), () -> obstacle.orElse(""));
        try (BareHosts made = BareHosts.makeTwoServers()) {
            hosts = made;
            String page = hosts.twoServersGuide();
            assertTrue(page.contains(READY) && page.contains(FAILED_OVER));
            String[] halves = page.split(POWER_OFF);
            assertEquals(5, BareHosts.follow(halves[0], this::type));
            String together = awaitStatus(READY);
            assertTrue(together.contains("Protected by the gateway"), together);
            String refused =
                    hosts.at(Layout.BETA).type("understudy failover nms --peer-is-off").output();
            assertTrue(refused.contains("alpha is not off"), refused);

            hosts.lab().cutPower(Layout.ALPHA);
            String alone = awaitStatus(FAILED_OVER);
            assertTrue(alone.contains("beta runs alone"), alone);
            assertEquals(2, BareHosts.follow(halves[1], this::type));
        }
    }

    @Test
    void aGatewayWithoutIpv6NeedsTokensThatWorkForBothNodes() throws Exception {
        BareHosts.obstacle().ifPresent(Assumptions::abort);
        try (BareHosts made = BareHosts.makeTwoServers()) {
            hosts = made;
            String page = hosts.twoServersGuide();
            BareHosts.follow(page.substring(0, page.indexOf("understudy setup ")), this::type);
            hosts.lab().run(Wires.GATEWAY, "sysctl", "net.ipv6.conf.all.disable_ipv6=1");
            String line = "understudy setup --name alpha --other beta@10.77.0.2 --yes";
            String refusal = hosts.at(Layout.ALPHA).type(line).output();
            assertTrue(refusal.contains("does not answer over IPv6"), refusal);
            assertTrue(refusal.contains("--gateway-tokens"), refusal);

            // Each host's own test passes, but beta cannot read its token.
            String rule =
                    "add table ip t; add chain ip t in { type filter hook input priority 0; }; add rule ip t in ether saddr %s ip saddr 10.77.0.242 drop";
            hosts.lab()
                    .run(
                            Wires.GATEWAY,
                            "nft",
                            rule.formatted(hosts.lab().hardwareAddress(Layout.BETA)));
            type(Layout.ALPHA, line + " --gateway-tokens 10.77.0.241,10.77.0.242");
            type(Layout.BETA, "understudy join 196G-00FJ-MX6X-9EDD-1RDP");
            assertThrows(CompletionException.class, setup::join);
            String unproven = hosts.type(Layout.ALPHA, "cat shown");
            assertTrue(unproven.contains("its failover is manual"), unproven);
            awaitStatus("Protected by the operator");

            hosts.lab().run(Wires.GATEWAY, "nft", "flush ruleset");
            awaitStatus("Protected by the gateway");
            String check = hosts.type(Layout.BETA, "understudy cluster arbiter check");
            assertTrue(check.contains("The arbiter gateway works"), check);
        }
    }

    private void type(String host, String lines) {
        if (lines.contains("understudy setup ")) {
            setup = hosts.beginSetup(host, lines);
            code = hosts.awaitCode(host);
        } else if (BareHosts.CODE.matcher(lines).find()) {
            hosts.type(host, BareHosts.CODE.matcher(lines).replaceAll("understudy join " + code));
        } else {
            setup.join();
            hosts.typeAtHome(host, lines);
        }
    }

    private String awaitStatus(String expected) {
        AtomicReference<String> seen = new AtomicReference<>("");
        Await.until(
                expected,
                BareHosts.LIMIT,
                seen::get,
                () -> {
                    // Each look starts a JVM.
                    Await.pass(Duration.ofSeconds(1));
                    seen.set(hosts.at(Layout.BETA).type("understudy status").output());
                    return seen.get().contains(expected);
                });
        return seen.get();
    }
}
