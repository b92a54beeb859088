package io.understudy.systemtests.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.view.CastingView;
import io.understudy.systemtests.Await;
import io.understudy.systemtests.Layout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Faults of the network and of the gateway itself, on two servers with the defaults. In each, no
 * acknowledged row is lost and the nodes never serve together.
 */
@Tag("system")
@Tag("slow")
@Order(19)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class NetworkFaultsIT {

    private static final LabPair.Shared PAIR = new LabPair.Shared();
    private static final Duration TAKEOVER = Duration.ofMillis(1_500);

    @AfterAll
    static void close() {
        PAIR.close();
    }

    private static void run(String name, PairTrial.Steps steps) throws IOException {
        run(LabArbiter.GATEWAY, name, steps);
    }

    private static void run(LabArbiter arbiter, String name, PairTrial.Steps steps)
            throws IOException {
        PAIR.run(arbiter, name, pair -> PairTrial.run(pair, name, steps));
    }

    private static void failOver(PairTrial trial) {
        trial.lab().unplug(trial.active());
        trial.recordOutage(trial.standby(), TAKEOVER);
        trial.lab().plug(trial.active());
    }

    @Test
    @Order(1)
    void isolatedPortsThatOpenOneWayLeaveOneActiveNode() throws IOException {
        run(
                "one-way",
                trial -> {
                    trial.lab().separateMain();
                    trial.assertWaits(trial.standby());
                    trial.lab().pass();
                    trial.lab().separateOneWay(trial.active());
                    trial.assertWaits(trial.standby());
                    trial.recordOutage(trial.active(), TAKEOVER);
                    trial.lab().pass();
                });
    }

    @Test
    @Order(2)
    void theHalfOfASwitchWithASecondGatewayDoesNotServe() throws IOException {
        run(
                "standby-half",
                trial -> {
                    Runnable join = trial.lab().splitSwitch(trial.standby());
                    trial.assertWaits(trial.standby());
                    trial.recordOutage(trial.active(), TAKEOVER);
                    join.run();
                });
        run(
                "active-half",
                trial -> {
                    Runnable join = trial.lab().splitSwitch(trial.active());
                    trial.recordOutage(trial.standby(), TAKEOVER);
                    Await.pass(Duration.ofSeconds(3));
                    join.run();
                });
    }

    @Test
    @Order(3)
    void theStandbyWaitsIfTheActiveNodeWentOnAloneAndThenLostItsPower() throws IOException {
        run(
                "cut-then-power",
                trial -> {
                    trial.lab().firewall();
                    trial.pair()
                            .await(
                                    "it is alone",
                                    () -> trial.pair().reports(trial.active(), CastingView::alone));
                    trial.awaitServedBy(trial.active());
                    trial.lab().cutPower(trial.active());
                    trial.assertWaits(trial.standby());
                    trial.lab().pass();
                    trial.pair().boot(trial.active());
                });
    }

    @Test
    @Order(4)
    void aNodeWhoseFirewallDropsEverythingIsReplaced() throws IOException {
        run(
                "firewall",
                trial -> {
                    Runnable open = trial.lab().closeFirewall(trial.active());
                    trial.recordOutage(trial.standby(), TAKEOVER);
                    open.run();
                });
    }

    @Test
    @Order(5)
    void aNodeWhoseFirewallAdmitsOnlyItsPeerHandsOver() throws IOException {
        run(
                "clients-blocked",
                trial -> {
                    Runnable open =
                            trial.lab()
                                    .closeFirewall(trial.active(), Wires.address(trial.standby()));
                    trial.recordOutage(trial.standby(), Duration.ofSeconds(5));
                    awaitStatus(trial, trial.standby(), "Check its cable and firewall");
                    open.run();
                });
    }

    private static void awaitStatus(PairTrial trial, String node, String text) {
        trial.pair()
                .await(
                        "the status says: " + text,
                        () -> trial.pair().statusText(node).replaceAll("\\s+", " ").contains(text));
    }

    @Test
    @Order(6)
    void aPausedNodeDoesNotServeAgainAfterItsSuccessorHasGone() throws IOException {
        run(
                "paused-past-peer",
                trial -> {
                    trial.lab().unplug(trial.active());
                    trial.lab().freeze(trial.active());
                    trial.awaitServedBy(trial.standby());
                    trial.lab().unplug(trial.standby());
                    trial.lab().plug(trial.active());
                    trial.lab().thaw(trial.active());
                    Await.pass(trial.pair().lease());
                    trial.assertWaits(trial.active());
                    trial.lab().plug(trial.standby());
                });
    }

    @Test
    @Order(0)
    void aPauseOfTheActiveHostCausesAFailoverAndAdviceOnTheLease() throws IOException {
        run(
                "pause",
                trial -> {
                    trial.lab().freeze(trial.active());
                    trial.recordOutage(trial.standby(), TAKEOVER);
                    Await.pass(Duration.ofSeconds(1));
                    trial.lab().thaw(trial.active());
                    trial.pair().cluster().node(trial.standby()).awaitTold("FAILOVER_BY_PAUSE", 1);
                });
    }

    @Test
    @Order(7)
    void withoutItsGatewayThePairSaysThatFailoverIsManualAndSurvivesTheStandby()
            throws IOException {
        run(
                "no-gateway",
                trial -> {
                    LabPair pair = trial.pair();
                    awaitStatus(trial, trial.active(), "Failover is automatic.");
                    pair.loseArbiter();
                    pair.await(
                            "the arbiter is operator",
                            () ->
                                    pair.reports(
                                            trial.standby(),
                                            c -> c.together() && c.arbiter().equals("OPERATOR")));
                    String status = pair.statusText(trial.active());
                    assertTrue(status.contains("does not answer"), status);
                    assertFalse(status.contains("Failover is automatic."), status);
                    trial.lab().unplug(trial.standby());
                    pair.await(
                            "it is alone", () -> pair.reports(trial.active(), CastingView::alone));
                    trial.recordOutage(trial.active(), TAKEOVER);
                    trial.lab().plug(trial.standby());
                    pair.restoreArbiter();
                });
    }

    /** Taking an interface down also removes its routes, and ends the sockets that it has. */
    @Test
    @Order(8)
    void aNodeWhoseInterfaceWasDownReturnsAsTheStandby() throws IOException {
        run(
                "interface-down",
                trial -> {
                    String node = trial.active();
                    String device = trial.lab().device(node);
                    trial.lab().run(node, "sysctl", "net.ipv6.conf.all.keep_addr_on_down=1");
                    trial.lab().run(node, "ip", "link", "set", device, "down");
                    trial.recordOutage(trial.standby(), TAKEOVER);
                    trial.lab().run(node, "ip", "link", "set", device, "up");
                    trial.lab()
                            .run(
                                    node,
                                    "ip",
                                    "route",
                                    "add",
                                    "default",
                                    "via",
                                    Wires.GATEWAY_ADDRESS);
                });
    }

    /** The active node returns before the vote, between vote and takeover, or just after that. */
    @ParameterizedTest
    @ValueSource(ints = {400, 750, 950})
    @Order(9)
    void theAddressIsServedAfterAShortLossOfTheActiveNode(int millis) throws IOException {
        run(
                "away-" + millis,
                trial -> {
                    trial.lab().unplugMain(trial.active());
                    Await.pass(Duration.ofMillis(millis));
                    trial.lab().plug(trial.active());
                    trial.recordOutage(trial.pair().awaitReady(), TAKEOVER);
                });
    }

    /** The router checks its entries every two seconds here, in place of every 35. */
    @ParameterizedTest
    @EnumSource(names = {"GATEWAY", "GATEWAY_IPV4"})
    @Order(10)
    void theTokensOutlastAgeingAFlushAndAChangeOfKeepalivedRouters(
            LabArbiter arbiter, @TempDir Path directory) throws IOException {
        run(
                arbiter,
                "ageing",
                trial -> {
                    for (String family : List.of("ipv4", "ipv6")) {
                        String entries = "net." + family + ".neigh." + Wires.DEVICE;
                        trial.lab()
                                .run(
                                        Wires.GATEWAY,
                                        "sysctl",
                                        entries + ".base_reachable_time_ms=1000",
                                        entries + ".delay_first_probe_time=1");
                    }
                    trial.lab().run(Wires.GATEWAY, "ip", "neighbour", "flush", "all");
                    Await.pass(Duration.ofSeconds(2));
                    for (int look = 0; look < 40; look++) {
                        assertEquals(
                                2,
                                tokens(trial.lab()).size(),
                                () -> tokens(trial.lab()).toString());
                        Await.pass(Duration.ofMillis(200));
                    }
                    failOver(trial);
                });
        run(
                arbiter,
                "cut",
                trial -> {
                    trial.lab().separateMain();
                    trial.assertWaits(trial.standby());
                    trial.lab().pass();
                });
        PAIR.run(arbiter, "keepalived", pair -> failOverAfterChangeOfRouters(pair, directory));
    }

    /** Returns the router's valid entries for tokens. */
    private static List<String> tokens(Lab lab) {
        return lab.run(Wires.GATEWAY, "ip", "neighbour")
                .lines()
                .filter(NetworkFaultsIT::isToken)
                .toList();
    }

    private static boolean isToken(String entry) {
        return entry.matches("(10.77.0.24[12]|fe80::(?!.*ff:fe)).* lladdr .*");
    }

    /** The witness's host, which a pair does not use, is the second router. */
    private static void failOverAfterChangeOfRouters(LabPair pair, Path directory)
            throws IOException {
        Lab lab = pair.lab();
        lab.run(
                Wires.GATEWAY,
                "ip",
                "address",
                "flush",
                "dev",
                Wires.DEVICE,
                "to",
                Wires.GATEWAY_ADDRESS);
        lab.run(Wires.GATEWAY, "ip", "address", "add", "10.77.0.251/24", "dev", Wires.DEVICE);
        try {
            startKeepalived(lab, Wires.GATEWAY, 255, directory);
            startKeepalived(lab, Layout.WITNESS, 100, directory);
            Await.pass(Duration.ofSeconds(2));
            pair.awaitReady();
            lab.unplug(Wires.GATEWAY);
            pair.await(
                    "the second router has the tokens",
                    () ->
                            lab.run(Layout.WITNESS, "ip", "neighbour")
                                            .lines()
                                            .filter(NetworkFaultsIT::isToken)
                                            .count()
                                    == 2);
            Await.pass(pair.lease());
            PairTrial.run(pair, "keepalived", NetworkFaultsIT::failOver);
        } finally {
            lab.killAll(Wires.GATEWAY);
            lab.killAll(Layout.WITNESS);
        }
    }

    private static void startKeepalived(Lab lab, String host, int priority, Path directory)
            throws IOException {
        Path settings =
                Files.writeString(
                        directory.resolve(host + ".conf"),
                        """
                        global_defs { vrrp_version 3 }
                        vrrp_instance gateway {
                            interface %s
                            virtual_router_id 7
                            priority %d
                            advert_int 0.1
                            virtual_ipaddress { %s/24 }
                        }
                        """
                                .formatted(Wires.DEVICE, priority, Wires.GATEWAY_ADDRESS));
        lab.run(
                host,
                "keepalived",
                "-P",
                "-f",
                settings.toString(),
                "-p",
                settings + ".pid",
                "-r",
                settings + ".vrrp");
    }
}
