package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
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
