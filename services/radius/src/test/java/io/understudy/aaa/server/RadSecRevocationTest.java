package io.understudy.aaa.server;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.understudy.aaa.packet.Dictionary;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.packet.RadiusRequests;
import io.understudy.part.health.ServiceFault;
import io.understudy.testsupport.FreePorts;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** RadSec with OpenSSL's CRLs, OpenSSL as the client and FreeRADIUS as the home server. */
@Tag("servers")
@Tag("full")
class RadSecRevocationTest {

    private static final Logger LOG = Logger.getLogger("io.understudy.aaa.radsec.RadSecRevocation");
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir private Path directory;
    private final Deque<Closeable> open = new ArrayDeque<>();
    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private TestAuthority authority;
    private RadiusHere radius;
    private int port;

    @BeforeEach
    void createCertificates() throws Exception {
        LOG.setFilter(line -> warnings.add(Arrays.toString(line.getParameters())));
        authority = new TestAuthority(directory, "authority");
        authority.sign("own", "own.test");
        authority.sign("switch", "switch.test");
        authority.publishCrl();
    }

    @AfterEach
    void stop() throws IOException {
        LOG.setFilter(null);
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }

    private void start(String more) throws IOException {
        port = FreePorts.next();
        String settings =
                """
                radsec.port=%d
                radsec.certificate-file=own.pem
                radsec.certificate-key-file=own.key
                radsec.authority-file=authority.pem
                """
                        .formatted(port);
        radius = new RadiusHere(directory, TunnelledLoginsTest.POLICY, 5_000, settings + more);
        open.push(radius);
    }

    /** Sends a Status-Server, and leaves the connection open. */
    private Process connect(String certificate, String options) throws IOException {
        Path request =
                Files.write(
                        directory.resolve("status"),
                        new RadiusRequests(new Random(1), "radsec").status());
        String command =
                "timeout 120 openssl s_client -quiet -connect 127.0.0.1:%d -cert %2$s.pem -key %2$s.key %3$s"
                        .formatted(port, certificate, options);
        Process client =
                new ProcessBuilder(command.strip().split(" "))
                        .directory(directory.toFile())
                        .redirectInput(request.toFile())
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start();
        open.push(client::destroy);
        return client;
    }

    private static boolean isAnswered(Process client) throws IOException {
        return client.getInputStream().read() == Packet.ACCESS_ACCEPT;
    }

    private static void assertDisconnected(Process client) throws InterruptedException {
        assertTrue(client.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS), "it is still connected");
    }

    private void awaitWarning(String part) {
        await().atMost(LIMIT).until(warnings::toString, text -> text.contains(part));
    }

    @Test
    void withoutCrlFilesTheDistributionPointDecidesAndAnAddressKeepsItsName() throws Exception {
        HttpServer web = authority.serveCrl();
        open.push(() -> web.stop(0));
        authority.signWith("lost", "switch.test", TestAuthority.distributionPoint(web));
        authority.signWith("renewed", "switch.test", TestAuthority.distributionPoint(web));
        authority.revoke("lost");
        authority.publishCrl();
        start("");

        assertFalse(isAnswered(connect("lost", "")));
        assertTrue(isAnswered(connect("renewed", "")));
        assertEquals(List.of(), revocationFaults());

        assertTrue(isAnswered(connect("switch", "")));
        assertEquals(List.of("RadSec"), revocationFaults());

        radius.restart();
        assertFalse(isAnswered(connect("own", "")));
    }

    private List<String> revocationFaults() {
        return radius.faults().stream()
                .filter(fault -> fault.kind() == ServiceFault.Kind.REVOCATION)
                .map(ServiceFault::object)
                .toList();
    }

    @Test
    void aRevokedClientIsDisconnectedAndRefusedWhileOthersStay() throws Exception {
        start("radsec.crl-files=authority.crl\nradsec.client-names=switch.test, own.test");
        Process revoked = connect("switch", "");
        Process other = connect("own", "");
        assertTrue(isAnswered(revoked) && isAnswered(other));

        // A renewal of the server's own certificate that is half done must not delay a CRL.
        Files.writeString(directory.resolve("own.pem"), "");
        authority.revoke("switch");
        authority.publishCrl();
        assertDisconnected(revoked);
        assertFalse(isAnswered(connect("switch", "-tls1_2")));

        Files.writeString(directory.resolve("authority.crl"), "<html>Not found</html>");
        awaitWarning("its previous content applies");
        assertFalse(isAnswered(connect("switch", "")));
        assertTrue(other.isAlive());

        authority.publishCrl(
                "-crl_lastupdate", "20200101000000Z", "-crl_nextupdate", "20200201000000Z");
        assertDisconnected(other);
    }

    @Test
    void anIntermediateCaNeedsItsCrlAndTakesItsClientsWithItWhenRevoked() throws Exception {
        TestAuthority issuing = authority.intermediate("issuing");
        issuing.sign("below", "below.test");
        String chain = "-cert_chain issuing.pem";
        start("radsec.crl-files=authority.crl, issuing.crl");
        assertFalse(isAnswered(connect("below", chain)));

        issuing.publishCrl();
        await().atMost(LIMIT)
                .pollInterval(Duration.ofMillis(500))
                .until(() -> isAnswered(connect("below", chain)));
        Process sendsIt = connect("below", chain);
        Files.writeString(
                directory.resolve("both.pem"),
                Files.readString(directory.resolve("authority.pem"))
                        + Files.readString(directory.resolve("issuing.pem")));
        assertTrue(isAnswered(sendsIt));
        start(
                "data.directory=second\nradsec.authority-file=both.pem\nradsec.crl-files=authority.crl, issuing.crl\nradsec.client-names=switch.test, below.test");
        Process knownHere = connect("below", "");
        assertTrue(isAnswered(knownHere));

        authority.revoke("issuing");
        authority.publishCrl();
        assertDisconnected(sendsIt);
        assertDisconnected(knownHere);
        assertTrue(isAnswered(connect("switch", "")));
    }

    @Test
    void aRevokedHomeServerGetsNoMoreLogins() throws Exception {
        authority.sign("server", "radius.test");
        PlainFreeRadius home = new PlainFreeRadius(directory.resolve("home"));
        open.push(home);
        Files.writeString(
                directory.resolve("proxy.yaml"),
                """
                servers:
                  home: { host: 127.0.0.1, port: %d, radsec: true, certificate-name: radius.test, timeout-seconds: 9 }
                realms:
                  far.test: { servers: [home] }
                """
                        .formatted(home.tlsPort()));
        start("radsec.crl-files=authority.crl\nradius.proxy-file=proxy.yaml");
        RadiusRequests requests = new RadiusRequests(new Random(1), RadiusHere.SECRET);
        assertEquals(Packet.ACCESS_ACCEPT, logIn(requests));

        LogTail log = new LogTail(radius.data().resolve("logins.log"));
        authority.revoke("server");
        authority.publishCrl();
        await().atMost(LIMIT).until(() -> logIn(requests) == Packet.ACCESS_REJECT);
        assertEquals(Packet.ACCESS_REJECT, logIn(requests));
        log.awaitLine("CN=radius.test", "is revoked");
    }

    private int logIn(RadiusRequests requests) throws Exception {
        byte[] authenticator = requests.authenticator();
        return radius.ask(
                        requests.login(
                                true,
                                authenticator,
                                Dictionary.parse("User-Name", "bob@far.test"),
                                requests.password("right", authenticator)))
                .orElseThrow()
                .code();
    }
}
