package io.understudy.aaa.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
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

    private static final String POLICY =
            """
            nas:
              - { id: 1, nasname: 127.0.0.1, shortname: switch-1, secret: shared-by-both }
            radcheck:
              - { id: 1, username: alice, attribute: Cleartext-Password, op: ":=", value: right }
              - { id: 2, username: laptop-7, attribute: Auth-Type, op: ":=", value: Local }
              - { id: 3, username: gone, attribute: Expiration, op: ":=", value: "1 Jan 2020" }
            radreply:
              - { id: 1, username: alice, attribute: Tunnel-Private-Group-Id, op: "=", value: "40" }
            """;

    @TempDir private Path directory;
    private RadiusHere radius;

    @BeforeEach
    void start() throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/sbin/freeradius")), "there is no FreeRADIUS");
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/eapol_test")), "there is no eapol_test");
        TestAuthority authority = new TestAuthority(directory, "authority");
        authority.sign("server", "radius.example");
        authority.sign("laptop", "laptop-7");
        authority.sign("gone", "gone");
        authority.sign("nameless", "/O=example");
        new TestAuthority(directory, "stranger");
        radius =
                new RadiusHere(
                        directory,
                        POLICY,
                        5_000,
                        """
                        radius.certificate-file=server.pem
                        radius.certificate-key-file=server.key
                        radius.user-authority-file=authority.pem
                        """);
    }

    @AfterEach
    void stop() throws IOException {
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
}
