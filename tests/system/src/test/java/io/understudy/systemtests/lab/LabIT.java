package io.understudy.systemtests.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.timing.Outage;
import io.understudy.core.timing.Timers;
import io.understudy.core.view.ClusterView;
import io.understudy.systemtests.Await;
import io.understudy.systemtests.Cluster;
import io.understudy.systemtests.Layout;
import io.understudy.systemtests.Load;
import io.understudy.systemtests.Place;
import io.understudy.testsupport.Timing;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Faults on hosts of their own, as a client at the address sees them. Each once; how often and how
 * long is the benchmark's.
 */
@Tag("system")
@Order(20)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(LabExtension.class)
@Tag("full")
class LabIT {

    private static final Duration LIMIT = Duration.ofSeconds(20);

    @AfterAll
    static void close(LabExtension.Shared shared) {
        shared.close();
    }

    /** With the certificate that the node keeps for commands, as a client's only trust. */
    @Test
    @Order(0)
    void httpsIsTrustedAtTheNodesAndTheVirtualAddresses(Lab lab) throws Exception {
        Layout layout = lab.cluster().layout();
        Path authority = layout.data(Layout.ALPHA).resolve("access").resolve("authority.pem");
        Await.until("there is an authority", LIMIT, () -> Files.exists(authority));
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        try (InputStream in = Files.newInputStream(authority)) {
            trusted.setCertificateEntry(
                    "console", CertificateFactory.getInstance("X.509").generateCertificate(in));
        }
        TrustManagerFactory trust =
                TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);
        String expected = Files.readString(authority);
        for (String host :
                List.of(
                        layout.address(Layout.ALPHA),
                        layout.address(Layout.BETA),
                        Lab.VIRTUAL_4,
                        "[" + Lab.VIRTUAL_6 + "]")) {
            URL url = new URL("https://" + host + ":" + Layout.HTTPS + "/authority");
            AtomicReference<String> seen = new AtomicReference<>("");
            lab.asClient(
                    () -> {
                        // After a new address the listener opens anew.
                        Await.until(
                                url + " is trusted",
                                LIMIT,
                                seen::get,
                                () -> get(url, tls, seen).equals(expected));
                        return null;
                    });
        }
    }

    private static String get(URL url, SSLContext tls, AtomicReference<String> seen) {
        try {
            HttpsURLConnection connection = (HttpsURLConnection) url.openConnection();
            connection.setSSLSocketFactory(tls.getSocketFactory());
            connection.setConnectTimeout(1_000);
            connection.setReadTimeout(5_000);
            try (InputStream in = connection.getInputStream()) {
                return new String(in.readAllBytes(), StandardCharsets.US_ASCII);
            }
        } catch (IOException e) {
            seen.set(e.toString());
            return "";
        }
    }

    /** First the way there and back, so that it begins at home. */
    @Test
    @Order(1)
    void aMoveIsAnnouncedOnTheWire(Lab lab) throws IOException {
        LabTrial trial;
        try (Capture capture = lab.capture()) {
            trial = LabTrial.of(LabFault.SWITCHOVER, lab, false);
            String mac = lab.hardwareAddress(Layout.BETA);
            String who = Lab.VIRTUAL_4;
            // Twice or more: at once, and again for who missed it.
            Await.until(
                    "announcements of " + mac,
                    LIMIT,
                    () -> String.join("\n", capture.lines()),
                    () ->
                            capture.announcements(mac, "Request who-has " + who, "tell " + who)
                                                    .size()
                                            > 1
                                    && capture.announcements(mac, "Reply " + who + " is-at " + mac)
                                                    .size()
                                            > 1
                                    && capture.announcements(
                                                            mac,
                                                            "neighbor advertisement",
                                                            "tgt is " + Lab.VIRTUAL_6)
                                                    .size()
                                            > 1);
        }
        assertHolds(trial);
    }

    @Test
    @Order(2)
    void theWayHome(Lab lab) throws IOException {
        holds(LabFault.FALLBACK, lab);
    }

    @ParameterizedTest
    @EnumSource(
            names = {
                "KILL_SERVICE",
                "KILL_SERVER",
                "POWER_LOSS",
                "CUT_LINK",
                "CUT_BETWEEN",
                "PAUSE_SERVER",
                "SWITCH_OUTAGE",
                "MUTE",
                "LOSE_STANDBY"
            })
    @Order(3)
    void holds(LabFault fault, Lab lab) throws IOException {
        assertHolds(LabTrial.of(fault, lab, false));
    }

    private static void assertHolds(LabTrial trial) {
        System.out.println(trial);
        trial.assertSafe();
        LabFault fault = trial.fault();
        Timing.record("lab outage at " + fault, trial.longest(), fault.aim());
        Timing.record("lab outage after the repair of " + fault, trial.afterMend(), fault.aim());
    }

    /** Killed and hanging processes are also what FailoverIT is about, without wires. */
    @ParameterizedTest
    @EnumSource(
            names = {
                "KILL_PROGRAM",
                "STOP_SERVER",
                "KILL_HOST",
                "FREEZE_HOST",
                "DEAFEN",
                "FREEZE_STANDBY",
                "CUT_STANDBY",
                "LOSE_WITNESS",
                "LOSS"
            })
    @Order(4)
    @Tag("slow")
    void holdsToo(LabFault fault, Lab lab) throws IOException {
        holds(fault, lab);
    }

    /** Nobody can tell then whether the active lives: nobody serves, and it is said why. */
    @Test
    @Order(5)
    void witnessLostThenActive(Lab lab) throws IOException {
        lab.asClient(
                () -> {
                    loseWitnessThenActive(lab);
                    return null;
                });
    }

    /** Last, because the alarm lasts for a minute. */
    @Test
    @Order(6)
    void aManualCopyOfTheAddressOnTheStandbyIsReportedWithTheCommandThatRemovesIt(Lab lab)
            throws IOException {
        Cluster cluster = lab.cluster();
        String active = lab.asClient(cluster::active);
        String standby = Layout.other(active);
        String copy = Lab.VIRTUAL_4 + "/24 dev " + lab.device(standby);
        Place host = lab.place(standby);
        Tool.run("", host.command(List.of(("ip address add " + copy).split(" "))));
        host.run(LabIT::sendFromTheVirtualAddress);

        lab.asClient(
                () -> {
                    String code = "ADDRESS_DUPLICATE_MEMBER";
                    cluster.node(active).awaitTold(code, 1);
                    String events =
                            cluster.node(active).part("GET", "events?code=" + code, null).body();
                    assertTrue(events.contains("ip address delete " + copy), events);
                    assertEquals(active, cluster.active());
                    return null;
                });
        Tool.run("", host.command(List.of(("ip address delete " + copy).split(" "))));
    }

    /** No host of the lab has the destination, so all of them see the ARP request. */
    private static void sendFromTheVirtualAddress() {
        try (DatagramSocket socket = new DatagramSocket(new InetSocketAddress(Lab.VIRTUAL_4, 0))) {
            socket.send(
                    new DatagramPacket(
                            new byte[1], 1, new InetSocketAddress(Wires.NETWORK + ".99", 9)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void loseWitnessThenActive(Lab lab) {
        Cluster cluster = lab.cluster();
        String active = cluster.active();
        String standby = Layout.other(active);
        cluster.awaitWhole(active);
        try (Load load = cluster.load();
                Prober prober = new Prober(lab.place("client"), Lab.VIRTUAL_4, Lab.SERVICE);
                AddressSightings addresses = new AddressSightings(lab::place)) {
            long eve = System.nanoTime();
            Await.until("clients are answered", LIMIT, () -> prober.answersSince(eve) >= 50);
            long began = System.nanoTime();
            lab.cutPower(Layout.WITNESS);
            Await.until(
                    "the loss of the witness is said",
                    LIMIT,
                    cluster::describe,
                    () -> cluster.status(active).filter(v -> !v.redundant()).isPresent());
            Duration pause = prober.longestGap(began, System.nanoTime()).length();
            Timing.record("lab outage when the witness is lost", pause, Duration.ofMillis(1500));
            assertEquals(active, cluster.active());

            lab.cutPower(active);
            // Longer than any failover takes.
            Await.pass(Outage.of(Outage.Fault.HOST_LOST, Timers.FAST).worstTotal());
            long later = System.nanoTime();
            Await.pass(Duration.ofSeconds(2));
            assertEquals(0, prober.answersSince(later));
            ClusterView.Instance seen = cluster.instance(standby).orElseThrow();
            assertFalse(standby.equals(seen.active()), seen::toString);
            assertFalse(seen.promotable(), seen::toString);
            assertFalse(seen.promotableReasons().isEmpty(), seen::toString);
            System.out.println("without witness and active: " + seen.promotableReasons());

            lab.restorePower(Layout.WITNESS);
            lab.restorePower(active);
            Await.until(
                    "clients are answered again",
                    Cluster.SETTLE,
                    cluster::describe,
                    () -> prober.answersSince(later) >= 50);
            cluster.awaitWhole(cluster.active());
            load.finish().assertGood();
            assertTrue(addresses.longestOverlap().compareTo(LabTrial.OVERLAP) <= 0);
        }
    }
}
