package io.understudy.systemtests;

import static io.understudy.systemtests.BareHosts.CLIENT;
import static io.understudy.systemtests.Layout.ALPHA;
import static io.understudy.systemtests.Layout.BETA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.systemtests.lab.AddressSightings;
import io.understudy.testsupport.Timing;
import java.io.IOException;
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
                "understudy apply -f campus.yaml",
                "on beta: /etc/understudy/cloud-address is not an executable");
        hosts.type(BETA, HOOK);
        String notices =
                hosts.type(
                                ALPHA,
                                "grep -v timers: campus.yaml > lan.yaml; understudy apply -f lan.yaml --dry-run")
                        .replaceAll("\\s+", " ");
        assertTrue(notices.contains("write \"timers: wan\""), notices);
        assertTrue(notices.contains("Each synchronous commit"), notices);
        hosts.type(ALPHA, "understudy apply -f campus.yaml");
        pair.awaitOutput(BETA, "cat calls", "publish nms beta\ncheck nms beta");
    }

    private void routingFaultsAreAlarms() throws IOException {
        long epoch = sites.epoch(BETA);
        hosts.type(ALPHA, "systemctl stop bird");
        assertRefused(
                "understudy publish check nms",
                "alpha routed 10.77.100.10: FAILED. Neither BIRD nor");
        awaitAlarm("PUBLISH_NOT_READY");
        hosts.type(ALPHA, "systemctl start bird");

        hosts.type(BETA, "vtysh -c configure -c 'ip prefix-list understudy seq 1 deny any'");
        awaitAlarm("FRR does not announce 10.77.100.10");
        hosts.type(BETA, "vtysh -c configure -c 'no ip prefix-list understudy seq 1 deny any'");
        sites.awaitReady(BETA);

        String router = "ip route %s blackhole 10.77.100.10/32";
        sites.onRouter(router.formatted("add"));
        awaitAlarm("ADDRESS_NOT_ROUTED");
        sites.onRouter(router.formatted("delete"));
        sites.awaitReady(BETA);
        assertEquals(epoch, sites.epoch(BETA), "a failure to publish moves nothing");
    }

    private void awaitAlarm(String text) {
        pair.awaitOutput(BETA, "understudy alarms --json", text);
        String status = hosts.type(BETA, "understudy status || true");
        assertFalse(status.contains("nms is active on"), status);
    }

    private void nameServerIsAwayDuringAMove() {
        hosts.type(CLIENT, "systemctl kill named");
        hosts.type(ALPHA, "understudy failback nms --wait 2m");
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
        load.awaitWrites();
        long began = System.nanoTime();
        hosts.lab().cutPower(BETA);
        sites.recordRoutedOutage("a power loss with a witness at 80 ms", began);
        load.assertNothingLost();
        Timing.record(
                "no write after a power loss with a witness at 80 ms",
                load.outageSince(began),
                Duration.ofSeconds(11));
        sites.awaitName(ALPHA);
    }
}
