package io.understudy.aaa.server;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.packet.RadiusRequests;
import io.understudy.testsupport.FreePorts;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Proxying and RadSec between radclient, eapol_test, radsecproxy and two FreeRADIUS servers. */
@Tag("servers")
@Tag("full")
class ProxyingTest {

    private static final String ACCEPT = "Received Access-Accept";
    private static final String REJECT = "Received Access-Reject";
    private static final String POLICY =
            TunnelledLoginsTest.POLICY
                    + """
            radgroupreply:
              - { id: 1, groupname: visitors, attribute: Tunnel-Private-Group-Id, op: "=", value: "90" }
            """;
    private static final String PROXY =
            """
            local-realms: [campus.test]
            operator-name: campus.test
            servers:
              first: { host: 127.0.0.1, port: %1$d, secret-file: secret, timeout-seconds: 2 }
              first-tls: { host: 127.0.0.1, port: %2$d, radsec: true, certificate-name: radius.test, timeout-seconds: 2 }
              udp: { host: 127.0.0.1, port: %3$d, acct-port: %4$d, secret-file: secret, timeout-seconds: 20 }
              tls: { host: 127.0.0.1, port: %5$d, radsec: true, certificate-name: radius.test, timeout-seconds: 20 }
              misnamed: { host: 127.0.0.1, port: %5$d, radsec: true, certificate-name: other.test, timeout-seconds: 20 }
              self: { host: 127.0.0.1, port: %6$d, radsec: true, certificate-name: radius.test, timeout-seconds: 20 }
            realms:
              udp.test: { servers: [udp], group: visitors, federation: true, accounting: true }
              "*": { servers: [tls], group: visitors, federation: false }
              trusted.test: { servers: [udp], trust-replies: true, strip-realm: true }
              first.test: { servers: [first, udp], accounting: false }
              first-tls.test: { servers: [first-tls, udp], accounting: false }
              misnamed.test: { servers: [misnamed] }
              loop.test: { servers: [self] }
              typo.test: { servers: [udp], group: visiters }
            """;

    @TempDir private static Path directory;
    private static final Deque<Closeable> OPEN = new ArrayDeque<>();
    private static PlainFreeRadius first;
    private static PlainFreeRadius home;
    private static RadiusHere radius;
    private static int radSecPort;
    private LogTail log;

    @BeforeAll
    static void start() throws Exception {
        TestAuthority authority = new TestAuthority(directory, "authority");
        authority.sign("server", "radius.test");
        authority.signWith("switch", "Switch", "subjectAltName=DNS:switch.test");
        authority.sign("unlisted", "unlisted.test");
        new TestAuthority(directory, "other").sign("foreign", "switch.test");
        first = new PlainFreeRadius(directory.resolve("first"));
        OPEN.push(first);
        home = new PlainFreeRadius(directory.resolve("home"));
        OPEN.push(home);
        radSecPort = FreePorts.next();
        Files.writeString(directory.resolve("secret"), PlainFreeRadius.SECRET + "\r\n");
        Files.writeString(
                directory.resolve("proxy.yaml"),
                PROXY.formatted(
                        first.authPort(),
                        first.tlsPort(),
                        home.authPort(),
                        home.acctPort(),
                        home.tlsPort(),
                        radSecPort));
        radius =
                new RadiusHere(
                        directory,
                        POLICY,
                        5_000,
                        """
                radius.certificate-file=server.pem
                radius.certificate-key-file=server.key
                radius.proxy-file=proxy.yaml
                radius.federation-clients=none
                radsec.port=%d
                radsec.certificate-file=server.pem
                radsec.certificate-key-file=server.key
                radsec.authority-file=authority.pem
                radsec.client-names=Switch.test, radius.test
                """
                                .formatted(radSecPort));
        OPEN.push(radius);
    }

    @AfterAll
    static void stop() throws IOException {
        while (!OPEN.isEmpty()) {
            OPEN.pop().close();
        }
    }

    @BeforeEach
    void followLog() throws IOException {
        log = new LogTail(radius.data().resolve("logins.log"));
    }

    private static String radclient(int port, String kind, String attributes) throws IOException {
        Process process =
                new ProcessBuilder(
                                "radclient",
                                "-x",
                                "-r10",
                                "-t3",
                                "127.0.0.1:" + port,
                                kind,
                                RadiusHere.SECRET)
                        .redirectErrorStream(true)
                        .start();
        try (OutputStream input = process.getOutputStream()) {
            String signature = kind.equals("auth") ? ", Message-Authenticator=0x00" : "";
            input.write((attributes + signature + "\n").getBytes(StandardCharsets.UTF_8));
        }
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private static String pap(String user, String password) throws IOException {
        return radclient(
                radius.loginPort(),
                "auth",
                "User-Name=\"%s\", User-Password=\"%s\"".formatted(user, password));
    }

    private static void assertContains(String text, String... parts) {
        assertTrue(Stream.of(parts).allMatch(text::contains), List.of(parts) + " in: " + text);
    }

    private static List<String> peapVlans(int port, String realm) throws Exception {
        Supplicant.Result result =
                new Supplicant(directory)
                        .logIn(
                                port,
                                Supplicant.password("PEAP auth=MSCHAPV2", "alice", "right")
                                        + "anonymous_identity=\"@"
                                        + realm
                                        + "\"");
        assertTrue(result.accepted(), result.summary());
        return result.vlans();
    }

    @ParameterizedTest
    @ValueSource(strings = {"udp", "tls"})
    void aVisitorIsCheckedAtHomeAndGetsTheLocalVlan(String server) throws Exception {
        String user = "bob@" + server + ".test";
        assertEquals(List.of("90"), peapVlans(radius.loginPort(), server + ".test"));
        log.awaitLine("by proxy, EAP", "the home server " + server + " accepted");
        for (String method : List.of("User", "CHAP", "MS-CHAP")) {
            String output =
                    radclient(
                            radius.loginPort(),
                            "auth",
                            "User-Name=\"%s\", %s-Password=right".formatted(user, method));
            assertContains(output, ACCEPT, user + " at 1campus.test");
            assertFalse(output.contains("Tunnel-Password") || output.contains("\"alice\""), output);
        }
        assertContains(pap(user, "wrong"), REJECT);
        log.awaitReason("the home server " + server + " rejected");

        LogTail accounting = home.accounting();
        assertContains(
                radclient(
                        radius.accountingPort(),
                        "acct",
                        "Acct-Status-Type=Start, Acct-Session-Id=1, User-Name=\"" + user + "\""),
                "Received Accounting-Response");
        accounting.awaitLine(user);
    }

    @Test
    void aTrustedRealmKeepsItsRepliesIncludingEncryptedOnes() throws Exception {
        assertContains(
                pap("bob@trusted.test", "right"),
                ACCEPT,
                "\"bob at",
                "\"longer than one block of MD5\"");
        assertEquals(List.of("666"), peapVlans(radius.loginPort(), "trusted.test"));
    }

    @ParameterizedTest
    @CsvSource({
        "loop.test, proxy loop",
        "misnamed.test, other.test",
        "typo.test, the group visiters has no rules",
        "sub.campus.test, no user of this name"
    })
    void aRejectionIsLoggedWithItsCause(String realm, String reason) throws Exception {
        assertContains(pap("bob@" + realm, "right"), REJECT);
        log.awaitReason(reason);
    }

    @Test
    void aHungOrDeadHomeServerIsReplacedUntilItReturns() throws Exception {
        awaitFirstServer();
        assertEquals(
                0, new ProcessBuilder("sh", "-c", "kill -STOP " + first.pid()).start().waitFor());
        peapVlans(radius.loginPort(), "first.test");
        peapVlans(radius.loginPort(), "first-tls.test");
        first.close();
        assertContains(pap("bob@first.test", "right"), ACCEPT);
        assertContains(pap("bob@first-tls.test", "right"), ACCEPT);
        first.start();
        awaitFirstServer();
    }

    private static void awaitFirstServer() {
        for (String realm : List.of("first.test", "first-tls.test")) {
            await().atMost(Duration.ofSeconds(90))
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(400))
                    .untilAsserted(
                            () ->
                                    assertContains(
                                            pap("bob@" + realm, "right"),
                                            "on " + first.authPort()));
        }
    }

    @Test
    void radsecproxyBringsLoginsAndAccounting() throws Exception {
        int port = FreePorts.next();
        Files.writeString(
                directory.resolve("radsecproxy.conf"),
                """
                ListenUDP 127.0.0.1:%d
                LogLevel 3
                tls default {
                    CACertificateFile authority.pem
                    CertificateFile switch.pem
                    CertificateKeyFile switch.key
                }
                client 127.0.0.1 {
                    type udp
                    secret %s
                }
                server understudy {
                    host 127.0.0.1
                    port %d
                    type tls
                    CertificateNameCheck off
                    MatchCertificateAttribute CN:/^radius.test$/
                }
                realm * {
                    server understudy
                    accountingServer understudy
                }
                """
                        .formatted(port, RadiusHere.SECRET, radSecPort));
        Path file = directory.resolve("radsecproxy.log");
        LogTail output = new LogTail(file);
        Process proxy =
                new ProcessBuilder(
                                "/usr/sbin/radsecproxy",
                                "-f",
                                "-c",
                                directory + "/radsecproxy.conf")
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(file.toFile())
                        .start();
        OPEN.push(proxy::destroyForcibly);
        output.awaitLine("TLS connection to", " up");

        assertEquals(List.of("40"), peapVlans(port, "campus.test"));
        assertEquals(List.of("90"), peapVlans(port, "udp.test"));
        assertContains(radclient(port, "auth", "User-Name=alice, User-Password=right"), ACCEPT);
        log.awaitLine("accepted \"alice\" by PAP at \"switch-1\"");
        assertContains(
                radclient(
                        port, "acct", "Acct-Status-Type=Start, Acct-Session-Id=2, User-Name=alice"),
                "Received Accounting-Response");
    }

    @ParameterizedTest
    @CsvSource({
        "switch, 127.0.0.1, true",
        "switch, 127.0.0.2, false",
        "unlisted, 127.0.0.1, false",
        "foreign, 127.0.0.1, false",
        ", 127.0.0.1, false"
    })
    void radSecNeedsADevicesAddressAndAListedCertificate(
            String certificate, String source, boolean served) throws Exception {
        String command =
                "timeout 30 openssl s_client -quiet -connect 127.0.0.1:%d -bind %s:0"
                                .formatted(radSecPort, source)
                        + (certificate == null
                                ? ""
                                : " -cert %1$s.pem -key %1$s.key".formatted(certificate));
        Path request =
                Files.write(
                        directory.resolve("status"),
                        new RadiusRequests(new Random(1), "radsec").status());
        Process client =
                new ProcessBuilder(command.split(" "))
                        .directory(directory.toFile())
                        .redirectInput(request.toFile())
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start();
        try {
            assertEquals(served ? Packet.ACCESS_ACCEPT : -1, client.getInputStream().read());
        } finally {
            client.destroy();
        }
    }
}
