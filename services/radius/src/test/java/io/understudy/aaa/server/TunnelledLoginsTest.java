package io.understudy.aaa.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.part.health.Health;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** PEAP, TTLS and TLS from wpa_supplicant's client, through FreeRADIUS as the server's child. */
@Tag("servers")
@Tag("full")
class TunnelledLoginsTest {

    private static final Logger LOG = Logger.getLogger("io.understudy.aaa.tunnel.TunnelProcess");

    private static final String POLICY =
            """
            nas:
              - { id: 1, nasname: 127.0.0.1, shortname: switch-1, secret: shared-by-both }
            radcheck:
              - { id: 1, username: alice, attribute: Cleartext-Password, op: ":=", value: right }
              - { id: 2, username: laptop-7, attribute: Auth-Type, op: ":=", value: Local }
              - { id: 3, username: gone, attribute: Expiration, op: ":=", value: "1 Jan 2020" }
              - { id: 4, username: "王 Ann", attribute: Auth-Type, op: ":=", value: Local }
            radreply:
              - { id: 1, username: alice, attribute: Tunnel-Private-Group-Id, op: "=", value: "40" }
            """;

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
        authority.sign("gone", "gone");
        authority.sign("nameless", "/O=example");
        new TestAuthority(directory, "stranger");
        startServer("");
    }

    private void startServer(String more) throws IOException {
        if (radius != null) {
            radius.close();
        }
        radius =
                new RadiusHere(
                        directory,
                        POLICY,
                        5_000,
                        """
                        radius.certificate-file=server.pem
                        radius.certificate-key-file=server.key
                        radius.user-authority-file=authority.pem
                        """
                                + more);
    }

    @AfterEach
    void stop() throws IOException {
        LOG.setFilter(null);
        if (radius != null) {
            radius.close();
        }
    }

    private String eapol(String network) throws Exception {
        Path file = directory.resolve("eapol.conf");
        Files.writeString(file, "network={\nkey_mgmt=WPA-EAP\n" + network + "\n}\n");
        Path said = directory.resolve("said");
        Process process =
                new ProcessBuilder(
                                "eapol_test",
                                "-c",
                                file.toString(),
                                "-p",
                                Integer.toString(radius.loginPort()),
                                "-s",
                                RadiusHere.SECRET,
                                "-t",
                                "30")
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(said.toFile())
                        .start();
        assertTrue(process.waitFor(60, TimeUnit.SECONDS));
        return Files.readString(said, StandardCharsets.ISO_8859_1);
    }

    private static boolean isIn(String said) {
        // It says SUCCESS only if the keys for the radio link are the same on both sides.
        return said.strip().endsWith("SUCCESS");
    }

    private String log() throws IOException {
        radius.close();
        return Files.readString(radius.data().resolve("logins.log"));
    }

    @ParameterizedTest
    @CsvSource({
        "PEAP, auth=MSCHAPV2, alice, right, true",
        "PEAP, auth=MSCHAPV2, alice, wrong, false",
        "TTLS, auth=PAP, alice, right, true",
        "TTLS, auth=PAP, alice, wrong, false",
        "TTLS, auth=MSCHAPV2, alice, right, true",
        "TTLS, auth=CHAP, alice, right, true"
    })
    void aPasswordOpensThroughATunnel(
            String method, String inside, String user, String password, boolean opens)
            throws Exception {
        String said =
                eapol(
                        """
                        eap=%s
                        anonymous_identity="anonymous"
                        identity="%s"
                        password="%s"
                        ca_cert="authority.pem"
                        phase2="%s"
                        """
                                .formatted(method, user, password, inside));
        assertEquals(opens, isIn(said), said);
        assertEquals(opens, said.contains("Attribute 81 (Tunnel-Private-Group-Id)"), said);
        String log = log();
        assertTrue(
                log.contains(
                        (opens ? "accepted" : "refused")
                                + " \"alice\" by EAP tunnel, "
                                + (inside.equals("auth=MSCHAPV2")
                                        ? "MS-CHAPv2"
                                        : inside.substring(5))
                                + " at \"switch-1\""),
                log);
    }

    @Test
    void hungFreeRadiusIsReportedAndRestarted() throws Exception {
        String network =
                "eap=PEAP\nidentity=\"alice\"\npassword=\"right\"\nca_cert=\"authority.pem\"";
        assertTrue(isIn(eapol(network)));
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
        assertTrue(isIn(eapol(network)));
    }

    private void awaitHealth(Health.Status wanted) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (radius.health().status() != wanted) {
            assertTrue(System.nanoTime() < deadline, () -> radius.health().toString());
            TimeUnit.MILLISECONDS.sleep(100);
        }
    }

    @Test
    void aNewCertificateCountsWithoutARestart() throws Exception {
        new TestAuthority(directory, "next").sign("server", "radius.example");
        String network =
                """
                eap=TTLS
                identity="alice"
                password="right"
                ca_cert="next.pem"
                phase2="auth=PAP"
                """;
        String said = "";
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        while (!isIn(said) && System.nanoTime() < end) {
            said = eapol(network);
        }
        assertTrue(isIn(said), said);
    }

    @ParameterizedTest
    @CsvSource({
        "laptop, true, accepted \"laptop-7\" by EAP-TLS",
        "gone, false, gone has ended on",
        "nameless, false, the certificate has no common name",
        "stranger, false, the tunnel was not opened"
    })
    void aCertificateOpensForTheUserWhoseItIs(String certificate, boolean opens, String reason)
            throws Exception {
        String said =
                eapol(
                        """
                        eap=TLS
                        identity="whoever"
                        ca_cert="authority.pem"
                        client_cert="%1$s.pem"
                        private_key="%1$s.key"
                        """
                                .formatted(certificate));
        assertEquals(opens, isIn(said), said);
        String log = log();
        assertTrue(log.contains(reason), log);
    }

    @Test
    void whoWantsNoTunnelNeedsNone() throws Exception {
        String said =
                eapol("eap=MD5\nidentity=\"alice\"\npassword=\"right\"")
                        .replace("key_mgmt=WPA-EAP", "");
        String log = log();
        assertTrue(log.contains("accepted \"alice\" by EAP at"), log + said);
    }

    private boolean isAccepted(String certificate) throws Exception {
        String said =
                eapol(
                        """
                        eap=TLS
                        identity="%1$s"
                        ca_cert="authority.pem"
                        client_cert="%1$s.pem"
                        private_key="%1$s.key"
                        """
                                .formatted(certificate));
        return isIn(said);
    }

    private void awaitWarning(String part) throws Exception {
        for (int i = 0; i < 600 && !warnings.toString().contains(part); i++) {
            TimeUnit.MILLISECONDS.sleep(100);
        }
        assertTrue(warnings.toString().contains(part), warnings.toString());
    }

    /** Logs in until the log gives this reason; a reload takes a moment. */
    private void awaitRefusal(String certificate, String reason) throws Exception {
        Path log = radius.data().resolve("logins.log");
        for (int i = 0; i < 60 && !Files.readString(log).contains(reason); i++) {
            isAccepted(certificate);
            TimeUnit.MILLISECONDS.sleep(300);
        }
        assertTrue(Files.readString(log).contains(reason), Files.readString(log));
        assertFalse(isAccepted(certificate));
    }

    @Test
    void aRevokedCertificateIsRejectedWithoutARestart() throws Exception {
        awaitWarning("EAP-TLS accepts revoked certificates");
        authority.sign("spare", "/O=example/CN=laptop-7");
        authority.publishCrl();
        startServer("radius.user-crl-files=authority.crl");
        assertTrue(isAccepted("laptop"));

        authority.revoke("laptop");
        authority.publishCrl();
        awaitRefusal("laptop", "the certificate is revoked");
        assertTrue(isAccepted("spare"));

        Files.writeString(directory.resolve("authority.crl"), "<html>Not found</html>");
        awaitWarning("its previous content applies");
        assertFalse(isAccepted("laptop"));
        assertTrue(isAccepted("spare"));

        authority.publishCrl(
                "-crl_lastupdate", "20200101000000Z", "-crl_nextupdate", "20200201000000Z");
        awaitWarning("expired at 2020-02-01");
        awaitRefusal("spare", "has no current CRL");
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
        assertTrue(
                isIn(
                        eapol(
                                "eap=TTLS\nidentity=\"alice\"\npassword=\"right\"\nphase2=\"auth=PAP\"")));

        issuing.publishCrl();
        try (InputStream pem = Files.newInputStream(directory.resolve("issuing.crl"))) {
            X509CRL crl = (X509CRL) CertificateFactory.getInstance("X.509").generateCRL(pem);
            Files.write(directory.resolve("issuing.der"), crl.getEncoded());
        }
        awaitAccepted("below");

        authority.publishCrl();
        startServer("radius.user-crl-files=authority.crl, issuing.der");
        awaitAccepted("below");
        startServer(withIntermediate);
        awaitAccepted("below");

        authority.revoke("issuing");
        authority.publishCrl();
        awaitWarning("the CA CN=issuing is revoked");
        startServer(withIntermediate);
        assertFalse(isAccepted("below"));
        assertTrue(isAccepted("laptop"));
        startServer("radius.user-crl-files=authority.crl, issuing.der");
        awaitRefusal("below", "the certificate is revoked");
    }

    private void awaitAccepted(String certificate) throws Exception {
        for (int i = 0; i < 60; i++) {
            if (isAccepted(certificate)) {
                return;
            }
            TimeUnit.MILLISECONDS.sleep(300);
        }
        fail(log());
    }

    @Test
    void theUserOfAnActiveDirectorySubjectIsNotItsContainer() throws Exception {
        authority.sign("ann", "/DC=com/DC=example/CN=Users/CN=王 Ann");
        boolean accepted = isAccepted("ann");
        String log = log();
        assertTrue(accepted && log.contains("accepted \"王 Ann\" by EAP-TLS"), log);
    }

    @Test
    void aServerCertificateForClientUseOnlyIsReported() throws Exception {
        authority.signForClients("server", "radius.example");
        awaitWarning("is not issued for servers");
    }
}
