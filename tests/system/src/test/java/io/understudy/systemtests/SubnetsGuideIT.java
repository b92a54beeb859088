package io.understudy.systemtests;

import static io.understudy.systemtests.BareHosts.CLIENT;
import static io.understudy.systemtests.Layout.ALPHA;
import static io.understudy.systemtests.Layout.BETA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.systemtests.lab.AddressSightings;
import io.understudy.testsupport.Timing;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Types docs/install/subnets.md word for word at three sites that are 80 ms apart and lose 1 %,
 * with BIRD, FRR and BIND. Then breaks each of them, and cuts a site off and a host's power under
 * write load.
 */
@Tag("system")
@Tag("slow")
@Order(16)
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class SubnetsGuideIT {

    private static final String HOOK =
            """
            cat > /etc/understudy/cloud-address <<'END'
            #!/bin/sh
            echo "$1 $UNDERSTUDY_INSTANCE $UNDERSTUDY_NODE" >> /root/calls
            case $1 in
                publish) touch /root/target ;;
                check) test -e /root/target ;;
                withdraw) rm -f /root/target ;;
            esac
            END
            chmod +x /etc/understudy/cloud-address
            """;

    private Sites sites;
    private BareHosts hosts;
    private GuidePair pair;

    @Test
    void clientsFollowByRouteNameAndHookAndNoRowIsLost() throws Exception {
        try (Sites made = Sites.make(Duration.ofMillis(80))) {
            sites = made;
            hosts = made.hosts();
            pair = made.pair();
            setUp();
            sites.followRoutedAddress();
            try (WriteLoad load = sites.startWriting();
                    AddressSightings seen =
                            new AddressSightings(hosts.lab()::place, List.of(Sites.ROUTED))) {
                pair.awaitOutput(ALPHA, "understudy status", "(?s)10.77.100.10/32.*reachable");
                sites.followDnsRecord();
                sites.awaitName(BETA);
                addHook();
                routingFaultsAreAlarms();
                aRehearsalFailsIfTheRouterRejectsTheAddress();
                aLongHoldTimeFailsTheCheck();
                anExistingSessionKeepsItsRoutes();
                nameServerIsAwayDuringAMove();
                activeSiteIsCutOff();
                load.assertNothingLost();
                activeHostLosesPower(load);
                assertEquals(Duration.ZERO, seen.longestOverlap());
            }
        }
    }

    private void setUp() throws IOException {
        assertRefused(
                "understudy setup --name alpha --other beta@10.77.2.1 --yes", "different subnets");
        pair.follow(Sites.PAGE, "Set up", pair::typeSetup);
        pair.awaitSetup();
        String shown = hosts.type(ALPHA, "cat shown");
        assertTrue(
                shown.matches("(?s).*takes [0-9]{2,3}\\.[0-9] ms. Write \"timers: wan\".*"), shown);
    }

    private void assertRefused(String command, String reason) {
        Command result = hosts.at(ALPHA).type(command);
        assertNotEquals(0, result.status(), result.output());
        assertTrue(result.output().replaceAll("\\s+", " ").contains(reason), result.output());
    }

    private void addHook() {
        hosts.type(
                ALPHA,
                HOOK
                        + "echo '      hook: { run: [/etc/understudy/cloud-address] }' >> campus.yaml");
        assertRefused(
                "understudy config apply -f campus.yaml",
                "on beta: /etc/understudy/cloud-address is not an executable");
        hosts.type(BETA, HOOK);
        String notices =
                hosts.type(
                                ALPHA,
                                "grep -v timers: campus.yaml > lan.yaml; understudy config apply -f lan.yaml --dry-run")
                        .replaceAll("\\s+", " ");
        assertTrue(notices.contains("write \"timers: wan\""), notices);
        assertTrue(notices.contains("Each synchronous commit"), notices);
        hosts.type(ALPHA, "understudy config apply -f campus.yaml");
        pair.awaitOutput(BETA, "cat calls", "publish nms beta\ncheck nms beta");
    }

    private void routingFaultsAreAlarms() throws IOException {
        long epoch = sites.epoch(BETA);
        hosts.type(ALPHA, "systemctl stop bird");
        assertRefused(
                "understudy instance publish check nms",
                "alpha routed 10.77.100.10: FAILED. Neither BIRD nor");
        assertRefused("understudy failback nms", "Clients could not reach nms on alpha");
        awaitAlarm("PUBLISH_NOT_READY");
        pair.awaitOutput(
                BETA, "understudy status || true", "would\\s+not\\s+follow|cannot\\s+direct");
        hosts.type(ALPHA, "systemctl start bird");

        hosts.type(BETA, "vtysh -c configure -c 'ip prefix-list understudy seq 1 deny any'");
        awaitAlarm("FRR does not announce 10.77.100.10");
        awaitAlarm("you can also run: understudy switchover nms");
        hosts.type(BETA, "vtysh -c configure -c 'no ip prefix-list understudy seq 1 deny any'");
        sites.awaitReady(BETA);

        String router = "ip route %s blackhole 10.77.100.10/32";
        sites.onRouter(router.formatted("add"));
        awaitAlarm("ADDRESS_NOT_ROUTED");
        sites.onRouter(router.formatted("delete"));
        sites.awaitReady(BETA);
        assertEquals(epoch, sites.epoch(BETA), "a failure to publish moves nothing");
    }

    private void aRehearsalFailsIfTheRouterRejectsTheAddress() throws IOException {
        sites.acceptFromAlpha(false);
        assertRefused(
                "understudy instance rehearse run nms --stay 10m --yes",
                "Other hosts do not reach");
        sites.acceptFromAlpha(true);
        sites.awaitReady(BETA);
    }

    private void aLongHoldTimeFailsTheCheck() {
        String bird =
                "sed -i 's/hold time .*/hold time %d;/' /etc/bird/bird.conf; systemctl restart bird";
        String frr =
                "vtysh -c configure -c 'router bgp' -c 'neighbor 10.77.2.254 timers 1 %d' -c 'do clear bgp *'";
        hosts.type(ALPHA, bird.formatted(90));
        hosts.type(BETA, frr.formatted(80));
        pair.awaitOutput(
                ALPHA,
                "understudy instance publish check nms 2>&1  | tr -s '\\n ' ' '",
                "hold time of 90 s.*hold time of 80 s");
        hosts.type(ALPHA, bird.formatted(6));
        hosts.type(BETA, frr.formatted(6));
        sites.awaitSessions();
        sites.awaitReady(BETA);
    }

    private void anExistingSessionKeepsItsRoutes() throws IOException {
        hosts.type(
                BETA,
                """
                ip route add blackhole 10.77.100.77/32
                vtysh -c configure -c 'ip prefix-list site permit 10.77.100.77/32' -c 'route-map OUT permit 10' -c 'match ip address prefix-list site' \\
                  -c 'router bgp' -c 'address-family ipv4 unicast' -c 'no redistribute connected' -c 'redistribute kernel' -c 'neighbor 10.77.2.254 route-map OUT out'
                """);
        awaitRoutes(false);
        String lines =
                hosts.section(Sites.PAGE, "An existing BGP session")
                        .replaceFirst("(?s).*```text\n(.*?)```.*", "$1");
        hosts.type(BETA, "cat > more.conf <<'END'\n" + lines + "END\nvtysh -f more.conf");
        awaitRoutes(true);
        sites.awaitReady(BETA);
    }

    private void awaitRoutes(boolean ours) {
        Await.until(
                "the router's routes",
                BareHosts.LIMIT,
                () -> sites.router("show route"),
                () -> {
                    String routes = sites.router("show route");
                    return routes.contains("10.77.100.77") && routes.contains(Sites.ROUTED) == ours;
                });
    }

    private void awaitAlarm(String text) {
        pair.awaitOutput(BETA, "understudy alarms --json", text);
        String status = hosts.type(BETA, "understudy status || true");
        assertFalse(status.contains("nms is active on"), status);
    }

    private void nameServerIsAwayDuringAMove() {
        hosts.type(CLIENT, "systemctl kill named");
        assertRefused("understudy failback nms", "Clients could not reach nms on alpha");
        hosts.type(ALPHA, "understudy failback nms --accept-loss --wait 2m");
        awaitAlarm("PUBLISH_FAILED");
        assertNotEquals(0, curl("10.77.2.1"), "the name still leads to beta, whose port is closed");
        hosts.type(CLIENT, "systemctl restart named");
        sites.awaitName(ALPHA);
        sites.awaitReady(ALPHA);
        assertEquals(0, curl("10.77.1.1"));
        assertTrue(hosts.type(BETA, "cat calls").endsWith("withdraw nms beta"));
        hosts.type(ALPHA, "test -e target");
    }

    private int curl(String address) {
        return hosts.at(CLIENT).type("curl -s --max-time 5 http://" + address + ":8000/").status();
    }

    private void activeSiteIsCutOff() {
        hosts.lab().mute(ALPHA);
        hosts.lab().deafen(ALPHA);
        sites.awaitName(BETA);
        pair.awaitOutput(CLIENT, "curl -sI --max-time 2 http://10.77.100.10:8000/", "200 OK");
        hosts.lab().pass();
        sites.awaitReady(BETA);
        sites.awaitName(BETA);
        hosts.type(ALPHA, "test ! -e target");
    }

    private void activeHostLosesPower(WriteLoad load) throws IOException {
        Socket idle = hosts.lab().asClient(() -> new Socket(Sites.ROUTED, 8000));
        Await.pass(Duration.ofSeconds(5));
        load.awaitWrites();
        long began = System.nanoTime();
        hosts.lab().cutPower(BETA);
        sites.recordRoutedOutage("a power loss with a witness at 80 ms", began);
        try (idle) {
            idle.setSoTimeout(60_000);
            assertThrows(SocketException.class, () -> idle.getInputStream().read());
        }
        load.assertNothingLost();
        Timing.record(
                "no write after a power loss with a witness at 80 ms",
                load.outageSince(began),
                Duration.ofSeconds(11));
        sites.awaitName(ALPHA);
        pair.awaitOutput(
                ALPHA,
                "understudy status --json || true",
                "CONFIRMED\",\\s*\"by\"\\s*:\\s*\"witness");
    }
}
