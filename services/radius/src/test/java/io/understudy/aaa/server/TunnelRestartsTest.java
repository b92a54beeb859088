package io.understudy.aaa.server;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.part.health.Health;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The FreeRADIUS child is restarted when it hangs, and when certificates or CRLs change. */
@Tag("servers")
@Tag("full")
class TunnelRestartsTest {

    private static final Logger LOG = Logger.getLogger("io.understudy.aaa.tunnel.TunnelProcess");

    @TempDir private Path directory;
    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private RadiusHere radius;
    private TestAuthority authority;

    @BeforeEach
    void start() throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/sbin/freeradius")), "there is no FreeRADIUS");
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/eapol_test")), "there is no eapol_test");
        LOG.setFilter(line -> warnings.add(Arrays.toString(line.getParameters())));
        authority = new TestAuthority(directory, "authority");
        authority.sign("server", "radius.example");
        authority.sign("laptop", "laptop-7");

        startServer("");
    }

    private void startServer(String more) throws IOException {
        if (radius != null) {
            radius.close();
        }
        LogTail child = childLog();
        radius =
                new RadiusHere(
                        directory,
                        TunnelledLoginsTest.POLICY,
                        5_000,
                        """
                        radius.certificate-file=server.pem
                        radius.certificate-key-file=server.key
                        radius.user-authority-file=authority.pem
                        """
                                + more);
        child.awaitLine(LogTail.FREERADIUS_READY);
    }

    private LogTail childLog() throws IOException {
        return new LogTail(directory.resolve("data/tunnels.log"));
    }

    @AfterEach
    void stop() throws IOException {
        LOG.setFilter(null);
        if (radius != null) {
            radius.close();
        }
    }

    private boolean logsIn(String network) throws Exception {
        return new Supplicant(directory).logIn(radius.loginPort(), network).accepted();
    }

    private static ConditionFactory eventually() {
        return await().atMost(Duration.ofSeconds(90))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(200));
    }

    @Test
    void hungFreeRadiusIsReportedAndRestarted() throws Exception {
        String network =
                "eap=PEAP\nidentity=\"alice\"\npassword=\"right\"\nca_cert=\"authority.pem\"";
        assertTrue(logsIn(network));
        ProcessHandle child =
                ProcessHandle.current()
                        .children()
                        .filter(one -> one.info().command().orElse("").endsWith("/freeradius"))
                        .findFirst()
                        .orElseThrow();

        assertEquals(
                0, new ProcessBuilder("sh", "-c", "kill -STOP " + child.pid()).start().waitFor());

        awaitHealth(Health.Status.BLOCKED);
        awaitHealth(Health.Status.HEALTHY);
        assertFalse(child.isAlive());
        assertTrue(logsIn(network));
    }

    private void awaitHealth(Health.Status wanted) {
        eventually().until(() -> radius.health().status(), wanted::equals);
    }

    @Test
    void aNewCertificateCountsWithoutARestart() throws Exception {
        LogTail child = childLog();
        new TestAuthority(directory, "next").sign("server", "radius.example");
        String network =
                """
                eap=TTLS
                identity="alice"
                password="right"
                ca_cert="next.pem"
                phase2="auth=PAP"
                """;
        child.awaitLine(LogTail.FREERADIUS_READY);
        eventually().until(() -> logsIn(network));
    }

    private void copy(String from, String to) throws IOException {
        Files.write(directory.resolve(to), Files.readAllBytes(directory.resolve(from)));
    }

    @Test
    void theOldPairServesUntilCertificateAndKeyMatchEvenAfterARestart() throws Exception {
        String peap = Supplicant.password("PEAP auth=MSCHAPV2", "alice", "right");
        String crls = "radius.user-crl-files=authority.crl";
        authority.publishCrl();
        startServer(crls);
        new TestAuthority(directory, "next").sign("renewed", "radius.example");

        copy("renewed.pem", "server.pem");
        awaitWarning("server.pem and the key " + directory.resolve("server.key"));
        awaitHealth(Health.Status.DEGRADED);
        assertTrue(logsIn(peap));
        startServer(crls);
        assertTrue(logsIn(peap));

        authority.revoke("laptop");
        publishAndAwaitRestart();
        assertRefused("laptop", "the certificate is revoked");

        LogTail child = childLog();
        copy("renewed.key", "server.key");
        child.awaitLine(LogTail.FREERADIUS_READY);
        assertTrue(logsIn(peap + "ca_cert=\"next.pem\""));
        awaitHealth(Health.Status.HEALTHY);
    }

    @Test
    void anEmptyAuthorityFileLeavesThePreviousCas() throws Exception {
        copy("authority.pem", "trusted.pem");
        Files.writeString(directory.resolve("authority.pem"), "");
        awaitWarning("has no certificate in PEM");
        assertTrue(logsIn(Supplicant.certificate("laptop") + "ca_cert=\"trusted.pem\""));
    }

    @Test
    void aServerThatStartedWithAMismatchedPairServesOnceItMatches() throws Exception {
        authority.sign("renewed", "radius.example");
        copy("renewed.pem", "server.pem");
        startServerWithoutEarlierPair();
        awaitWarning("has ended with");

        LogTail child = new LogTail(directory.resolve("fresh/tunnels.log"));
        copy("renewed.key", "server.key");
        child.awaitLine(LogTail.FREERADIUS_READY);
        assertTrue(logsIn(Supplicant.password("PEAP auth=MSCHAPV2", "alice", "right")));
    }

    private void startServerWithoutEarlierPair() throws IOException {
        radius.close();
        radius =
                new RadiusHere(
                        directory,
                        TunnelledLoginsTest.POLICY,
                        5_000,
                        """
                        radius.certificate-file=server.pem
                        radius.certificate-key-file=server.key
                        data.directory=fresh
                        """);
    }

    private boolean isAccepted(String certificate) throws Exception {
        return logsIn(Supplicant.certificate(certificate));
    }

    private void awaitWarning(String part) {
        eventually().until(warnings::toString, text -> text.contains(part));
    }

    /** A login during the restart would wait seconds for its retransmission. */
    private void publishAndAwaitRestart(String... options) throws Exception {
        LogTail child = childLog();
        authority.publishCrl(options);
        child.awaitLine(LogTail.FREERADIUS_READY);
    }

    private void assertRefused(String certificate, String reason) throws Exception {
        LogTail log = new LogTail(radius.data().resolve("logins.log"));
        assertFalse(isAccepted(certificate));
        log.awaitLine(reason);
    }

    @Test
    void aRevokedCertificateIsRejectedWithoutARestart() throws Exception {
        awaitWarning("EAP-TLS accepts revoked certificates");
        authority.sign("spare", "/O=example/CN=laptop-7");
        authority.publishCrl();
        startServer("radius.user-crl-files=authority.crl");
        assertTrue(isAccepted("laptop"));

        authority.revoke("laptop");
        publishAndAwaitRestart();
        assertRefused("laptop", "the certificate is revoked");
        assertTrue(isAccepted("spare"));

        Files.writeString(directory.resolve("authority.crl"), "<html>Not found</html>");
        awaitWarning("its previous content applies");
        assertFalse(isAccepted("laptop"));
        assertTrue(isAccepted("spare"));

        publishAndAwaitRestart(
                "-crl_lastupdate", "20200101000000Z", "-crl_nextupdate", "20200201000000Z");
        awaitWarning("expired at 2020-02-01");
        assertRefused("spare", "has no current CRL");
    }

    @Test
    void aMissingCrlRejectsCertificatesOnlyAndARevokedIntermediateItsUsers() throws Exception {
        TestAuthority issuing = authority.intermediate("issuing");
        issuing.sign("below", "laptop-7");
        Path chain = directory.resolve("below.pem");
        Files.writeString(
                chain,
                Files.readString(chain) + Files.readString(directory.resolve("issuing.pem")));
        Files.writeString(
                directory.resolve("cas.pem"),
                Files.readString(directory.resolve("authority.pem"))
                        + Files.readString(directory.resolve("issuing.pem")));
        String withIntermediate =
                "radius.user-authority-file=cas.pem\n"
                        + "radius.user-crl-files=authority.crl, issuing.der";
        startServer(withIntermediate);
        assertFalse(isAccepted("below"));
        assertTrue(logsIn(Supplicant.password("TTLS auth=PAP", "alice", "right")));

        LogTail child = childLog();
        issuing.publishCrl();
        try (InputStream pem = Files.newInputStream(directory.resolve("issuing.crl"))) {
            X509CRL crl = (X509CRL) CertificateFactory.getInstance("X.509").generateCRL(pem);
            Files.write(directory.resolve("issuing.der"), crl.getEncoded());
        }
        child.awaitLine(LogTail.FREERADIUS_READY);
        assertTrue(isAccepted("below"));

        authority.publishCrl();
        startServer("radius.user-crl-files=authority.crl, issuing.der");
        assertTrue(isAccepted("below"));
        startServer(withIntermediate);
        assertTrue(isAccepted("below"));

        authority.revoke("issuing");
        authority.publishCrl();
        awaitWarning("the CA CN=issuing is revoked");
        startServer(withIntermediate);
        assertFalse(isAccepted("below"));
        assertTrue(isAccepted("laptop"));
        startServer("radius.user-crl-files=authority.crl, issuing.der");
        assertRefused("below", "the certificate is revoked");
    }

    @Test
    void aServerCertificateForClientUseOnlyIsReported() throws Exception {
        authority.signWith("server", "radius.example", "extendedKeyUsage=clientAuth");
        awaitWarning("is not issued for servers");
    }
}
