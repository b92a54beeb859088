package io.understudy.aaa.server;

import static io.understudy.aaa.server.Supplicant.certificate;
import static io.understudy.aaa.server.Supplicant.password;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Every EAP method from wpa_supplicant's client, on two servers that all tests share. */
@Tag("servers")
@Tag("full")
class TunnelledLoginsTest {

    static final String POLICY =
            """
            usedrealms: [example.com]
            nas:
            - { id: 1, nasname: 127.0.0.1, shortname: switch-1, secret: shared-by-both }
            radcheck:
              - { id: 1, username: alice, attribute: Cleartext-Password, op: ":=", value: right }
              - { id: 2, username: laptop-7, attribute: Auth-Type, op: ":=", value: Local }
              - { id: 3, username: gone, attribute: Expiration, op: ":=", value: "1 Jan 2020" }
              - { id: 4, username: "王 Ann", attribute: Auth-Type, op: ":=", value: Local }
              - { id: 5, username: open, attribute: Auth-Type, op: ":=", value: Accept }
              - { id: 6, username: hashed, attribute: Crypt-Password, op: ":=", value: "$5$pepper$Q2Edbo7.icFdt5wnzfuGeUdpGkUDBQ2VEWJbITMvxf0" }
              - { id: 7, username: host/pc1.example.edu, attribute: Auth-Type, op: ":=", value: Local }
              - { id: 8, username: host/barred.example.edu, attribute: Auth-Type, op: ":=", value: Reject }
            radreply:
              - { id: 1, username: alice, attribute: Tunnel-Private-Group-Id, op: "=", value: "40" }
            """;

    private static final String PEAP = password("PEAP auth=MSCHAPV2", "alice", "right");

    @TempDir private static Path directory;
    private static Supplicant client;
    private static HttpServer crlServer;
    private static RadiusHere alpha;
    private static RadiusHere beta;
    private LogTail log;

    @BeforeAll
    static void start() throws Exception {
        TestAuthority authority = new TestAuthority(directory, "authority");
        authority.sign("server", "radius.example");
        authority.sign("laptop", "laptop-7");
        authority.sign("gone", "gone");
        authority.sign("nameless", "/O=example");
        authority.sign("ann", "/DC=com/DC=example/CN=Users/CN=王 Ann");
        authority.signWith("upn", "Alice Lee", TestAuthority.UPN + "alice@example.com");
        authority.signWith("upn-only", "/O=example", TestAuthority.UPN + "alice@example.com");
        authority.signWith("partner", "Alice Other", TestAuthority.UPN + "alice@partner.example");
        authority.signWith("gone-upn", "gone", TestAuthority.UPN + "alice@example.com");
        String dns = "subjectAltName=critical,DNS:";
        authority.signWith("pc", "pc1.example.edu", dns + "pc1.example.edu");
        authority.signWith("pc-dns-only", "/", dns + "example.edu,DNS:PC1.example.edu");
        authority.signWith("pc-barred", "/", dns + "barred.example.edu");
        authority.signWith("pc-unknown", "pc2.example.edu", dns + "pc2.example.edu");
        authority.signWith("pc-wildcard", "/", dns + "*.example.edu");
        authority.signWith("gone-dns", "gone", dns + "pc1.example.edu");
        authority.signWith("web", "laptop-7", "extendedKeyUsage=serverAuth");
        authority.signExpired("expired", "laptop-7");
        crlServer = authority.serveCrl();
        authority.signWith("listed", "laptop-7", TestAuthority.distributionPoint(crlServer));
        authority.signWith("revoked", "laptop-7", TestAuthority.distributionPoint(crlServer));
        authority.revoke("revoked");
        authority.publishCrl();
        new TestAuthority(directory, "stranger");
        client = new Supplicant(directory);
        alpha = server("alpha", "radius.user-authority-file=../authority.pem");
        beta = server("beta", "radius.user-authority-file=../authority.pem");
    }

    private static RadiusHere server(String name, String more) throws IOException {
        Path home = Files.createDirectory(directory.resolve(name));
        LogTail child = new LogTail(home.resolve("data/tunnels.log"));
        RadiusHere server =
                new RadiusHere(
                        home,
                        POLICY,
                        5_000,
                        "radius.certificate-file=../server.pem\nradius.certificate-key-file=../server.key\n"
                                + more);
        child.awaitLine(LogTail.FREERADIUS_READY);
        return server;
    }

    @AfterAll
    static void stop() throws IOException {
        crlServer.stop(0);
        alpha.close();
        beta.close();
    }

    @BeforeEach
    void followLog() throws IOException {
        log = new LogTail(alpha.data().resolve("logins.log"));
    }

    private static Supplicant.Result expect(boolean accepted, int port, String network)
            throws Exception {
        Supplicant.Result result = client.logIn(port, network);
        assertEquals(accepted, result.accepted(), result.summary());
        assertEquals(!accepted, result.rejected(), result.summary());
        return result;
    }

    static Stream<Arguments> passwordMethods() {
        return Stream.of(
                Arguments.of("PEAP auth=MSCHAPV2", "EAP tunnel, MS-CHAPv2"),
                Arguments.of("PEAP auth=GTC", "EAP tunnel, GTC"),
                Arguments.of("PEAP auth=MD5", "EAP tunnel, EAP"),
                Arguments.of("TTLS auth=PAP", "EAP tunnel, PAP"),
                Arguments.of("TTLS auth=CHAP", "EAP tunnel, CHAP"),
                Arguments.of("TTLS auth=MSCHAP", "EAP tunnel, MS-CHAPv1"),
                Arguments.of("TTLS auth=MSCHAPV2", "EAP tunnel, MS-CHAPv2"),
                Arguments.of("TTLS autheap=MSCHAPV2", "EAP tunnel, MS-CHAPv2"),
                Arguments.of("TTLS autheap=GTC", "EAP tunnel, GTC"),
                Arguments.of("TTLS autheap=MD5", "EAP tunnel, EAP"),
                Arguments.of("MSCHAPV2", "EAP-MSCHAPv2"),
                Arguments.of("MD5", "EAP"));
    }

    static Stream<String> networks() {
        return Stream.concat(
                Stream.of(certificate("laptop")),
                passwordMethods().map(row -> password((String) row.get()[0], "alice", "right")));
    }

    static Stream<String> tunnels() {
        return networks().filter(network -> network.contains("ca_cert"));
    }

    @ParameterizedTest
    @MethodSource("passwordMethods")
    void onlyTheRightPasswordGetsTheVlan(String method, String logged) throws Exception {
        assertEquals(
                List.of("40"),
                expect(true, alpha.loginPort(), password(method, "alice", "right")).vlans());
        log.awaitLine("accepted \"alice\" by " + logged + " at \"switch-1\"");

        assertEquals(
                List.of(),
                expect(false, alpha.loginPort(), password(method, "alice", "wrong")).vlans());
        log.awaitLine(
                "refused \"alice\" by " + logged + " at \"switch-1\"", "the password is wrong");
    }

    @ParameterizedTest
    @MethodSource("tunnels")
    void tls13IsOffered(String network) throws Exception {
        expect(true, alpha.loginPort(), network + Supplicant.TLS_13);
    }

    @ParameterizedTest
    @MethodSource("networks")
    void aLoginInterruptedByAFailoverEndsAtOnceAndSucceedsWhenRepeated(String network)
            throws Exception {
        LogTail betaLog = new LogTail(beta.data().resolve("logins.log"));
        boolean stateless = network.startsWith("eap=MD5");
        try (MovingAddress address = new MovingAddress(alpha.loginPort(), 2, beta.loginPort())) {
            expect(stateless, address.port(), network);
            betaLog.awaitLine(stateless ? "accepted" : "another server");
            expect(true, address.port(), network);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "PEAP auth=MSCHAPV2, CAMPUS\\alice",
        "MSCHAPV2, alice@example.com",
        "PEAP auth=GTC, hashed"
    })
    void domainNamesAndHashedPasswordsAreAccepted(String method, String user) throws Exception {
        expect(true, alpha.loginPort(), password(method, user, "right"));
    }

    @ParameterizedTest
    @CsvSource({
        "laptop, true, accepted \"laptop-7\" by EAP-TLS",
        "ann, true, accepted \"王 Ann\" by EAP-TLS",
        "upn, true, accepted \"alice@example.com\" by EAP-TLS",
        "upn-only, true, accepted \"alice@example.com\" by EAP-TLS",
        "pc, true, accepted \"host/pc1.example.edu\" by EAP-TLS",
        "pc-dns-only, true, accepted \"host/pc1.example.edu\" by EAP-TLS",
        "partner, false, the realm of this name is not in radius.realms",
        "pc-barred, false, it refuses everybody",
        "pc-unknown, false, no user of this name",
        "pc-wildcard, false, the certificate has no common name",
        "gone-dns, false, gone has ended on",
        "gone, false, gone has ended on",
        "gone-upn, false, gone has ended on",
        "nameless, false, the certificate has no common name",
        "revoked, false, the certificate is revoked",
        "listed, true, accepted \"laptop-7\" by EAP-TLS",
        "expired, false, certificate has expired",
        "web, false, not issued for client authentication",
        "stranger, false, is from no CA in radius.user-authority-file"
    })
    void aCertificateLogsInItsOwner(String name, boolean accepted, String reason) throws Exception {
        expect(accepted, alpha.loginPort(), certificate(name));
        log.awaitReason(reason);
    }

    @ParameterizedTest
    @CsvSource({
        "ca_cert=\"stranger.pem\", the client rejected the server",
        "domain_match=\"other.example\", server name",
        "openssl_ciphers=\"AES128-CCM\", share no TLS version or cipher",
        "eap=PWD, wants EAP-pwd",
        "eap=GTC, wants EAP-GTC",
        "phase2=\"auth=OTP\", EAP-MD5 inside a tunnel",
        "identity=\"nobody\", no user of this name",
        "identity=\"hashed\", MS-CHAPv2 needs a password stored as",
        "identity=\"open\", remove Auth-Type"
    })
    void aRejectionIsLoggedWithItsCause(String setting, String reason) throws Exception {
        expect(false, alpha.loginPort(), PEAP + setting);
        log.awaitReason(reason);
    }

    @Test
    void aFailoverDuringTheChoiceOfTheMethodIsLoggedAsSuch() throws Exception {
        try (MovingAddress address = new MovingAddress(beta.loginPort(), 1, alpha.loginPort())) {
            expect(false, address.port(), certificate("laptop"));
            log.awaitLine("another server, or too long ago");
        }
    }

    @Test
    void aCommonNameThatTheDefaultProfileAcceptsStaysTheUser() throws Exception {
        Path home = Files.createDirectory(directory.resolve("delta"));
        LogTail child = new LogTail(home.resolve("data/tunnels.log"));
        String profile =
                """
                radusergroup:
                  - { username: DEFAULT, groupname: all, priority: 1 }
                radgroupcheck:
                  - { id: 1, groupname: all, attribute: Auth-Type, op: ":=", value: Accept }
                """;
        String settings =
                """
                radius.default-profile=DEFAULT
                radius.certificate-file=../server.pem
                radius.certificate-key-file=../server.key
                radius.user-authority-file=../authority.pem
                """;
        try (RadiusHere delta = new RadiusHere(home, POLICY + profile, 5_000, settings)) {
            child.awaitLine(LogTail.FREERADIUS_READY);
            log = new LogTail(delta.data().resolve("logins.log"));
            expect(true, delta.loginPort(), certificate("pc-unknown"));
            log.awaitLine("accepted \"pc2.example.edu\"");
            expect(false, delta.loginPort(), certificate("pc-barred"));
        }
    }

    @Test
    void settingsChooseTheTlsVersionAndTheMethods() throws Exception {
        try (RadiusHere gamma =
                server("gamma", "radius.tls-max-version=1.2\nradius.inner-eap-method=gtc")) {
            log = new LogTail(gamma.data().resolve("logins.log"));
            expect(true, gamma.loginPort(), PEAP);
            expect(true, gamma.loginPort(), password("PEAP", "hashed", "right"));
            log.awaitLine("EAP tunnel, GTC");
            expect(false, gamma.loginPort(), PEAP + Supplicant.TLS_13);
            log.awaitLine("share no TLS version");
            expect(false, gamma.loginPort(), certificate("laptop"));
            log.awaitLine("wants EAP-TLS", "set radius.user-authority-file");
        }
    }
}
