package io.understudy.aaa.server;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.aaa.login.ClientCredentials;
import io.understudy.aaa.login.LoginReasons;
import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Dictionary;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.packet.RadiusRequests;
import io.understudy.aaa.session.Postgres;
import io.understudy.aaa.tacacs.TacacsClient;
import io.understudy.aaa.totp.TotpRepository;
import io.understudy.aaa.totp.TotpVerifier;
import io.understudy.otp.OtpToken;
import io.understudy.otp.Totp;
import io.understudy.part.store.PartDatabase;
import io.understudy.part.store.SealedSecrets;
import io.understudy.testsupport.FreePorts;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.ValueSource;

/** Logins with one-time codes at two servers that share a PostgreSQL. */
@Tag("servers")
class TotpLoginsTest {
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final RadiusRequests REQUESTS = new RadiusRequests(RANDOM, RadiusHere.SECRET);

    /** It ends like an appended code. */
    private static final String PASSWORD = "horse-202601";

    @TempDir private static Path directory;
    private static Postgres postgres;
    private static RadiusHere alpha;
    private static RadiusHere beta;
    private static int tacacsPort;
    private static int users;

    private final Totp totp = Totp.generate(RANDOM);
    private final OtpToken token = OtpToken.create(totp, RANDOM);
    private String user;

    @BeforeAll
    static void start() throws Exception {
        postgres = new Postgres();
        Files.writeString(
                directory.resolve("key"), Base64.getEncoder().encodeToString(new byte[32]));
        tacacsPort = FreePorts.next();
        alpha = server("alpha", postgres.place().addresses(), "tacacs.port=" + tacacsPort);
        beta = server("beta", postgres.place().addresses(), "");
        await().atMost(Duration.ofSeconds(60))
                .until(() -> postgres.query("SELECT to_regclass('understudy_totp')") != null);
        postgres.query(
                "INSERT INTO nas (nasname, shortname, secret, messageauthenticator) VALUES ('127.0.0.1', 'vpn', '"
                        + RadiusHere.SECRET
                        + "', 'no')");
    }

    private static RadiusHere server(String name, String database, String more) throws IOException {
        String settings =
                "database.addresses=%s\ndatabase.name=radius\ndatabase.user=radius\nradius.key-file=../key\n%s";
        return new RadiusHere(
                Files.createDirectory(directory.resolve(name)),
                "",
                5000,
                settings.formatted(database, more));
    }

    @AfterAll
    static void stop() throws IOException {
        alpha.close();
        beta.close();
        postgres.close();
    }

    @BeforeEach
    void enrol() throws Exception {
        user = "user" + ++users;
        postgres.query(
                """
                INSERT INTO understudy_totp (username, secret, enrolled) VALUES ('%1$s', '%2$s', now());
                INSERT INTO radcheck (username, attribute, op, value)
                    VALUES ('%1$s', 'Cleartext-Password', ':=', '%3$s'), ('%1$s', 'TOTP-Required', ':=', 'Yes');
                INSERT INTO radreply (username, attribute, op, value) VALUES ('%1$s', 'Cisco-AVPair', ':=', 'shell:priv-lvl=15')
                """
                        .formatted(
                                user,
                                SealedSecrets.read(directory.resolve("key"), RANDOM)
                                        .seal(token.encode()),
                                PASSWORD));
        awaitChallenge(alpha);
        awaitChallenge(beta);
    }

    private void awaitChallenge(RadiusHere server) {
        await().atMost(Duration.ofSeconds(60))
                .until(
                        () -> server.once(login(PASSWORD)).map(Packet::code),
                        Optional.of(Packet.ACCESS_CHALLENGE)::equals);
    }

    private byte[] login(String password, Attribute... more) {
        byte[] authenticator = REQUESTS.authenticator();
        return REQUESTS.login(
                true,
                authenticator,
                Stream.concat(
                                Stream.of(
                                        RadiusRequests.text(Attribute.USER_NAME, user),
                                        REQUESTS.password(password, authenticator)),
                                Stream.of(more))
                        .toArray(Attribute[]::new));
    }

    private String code() {
        return totp.code(Instant.now());
    }

    private static void assertAccepted(RadiusHere server, byte[] request) throws Exception {
        assertEquals(Packet.ACCESS_ACCEPT, server.ask(request).orElseThrow().code());
    }

    private void assertRejected(String reason, RadiusHere server, byte[] request) throws Exception {
        assertEquals(Packet.ACCESS_REJECT, server.ask(request).orElseThrow().code());
        awaitLogged(reason);
    }

    private void awaitLogged(String reason) {
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(
                        () ->
                                assertEquals(
                                        reason,
                                        LoginReasons.read(
                                                        postgres.query(
                                                                "SELECT reason FROM radpostauth WHERE username = '"
                                                                        + user
                                                                        + "' ORDER BY authdate DESC, id DESC"),
                                                        false)
                                                .code()));
    }

    @Test
    void aCodeIsAcceptedOnceOnBothServersButItsRetransmissionAgain() throws Exception {
        String code = code();
        byte[] request = login(PASSWORD + code);
        assertAccepted(alpha, request);
        assertAccepted(beta, request);
        assertRejected("CODE_USED", beta, login(PASSWORD + code));

        postgres.query("UPDATE understudy_totp_request SET received = received - interval '31 s'");
        beta.restart();
        assertRejected("CODE_USED", beta, request);
    }

    @Test
    void ofSimultaneousLoginsWithOneCodeOneIsAccepted() throws Exception {
        String password = PASSWORD + code();
        byte[] first = login(password);
        byte[] second = login(password);
        alpha.send(first);
        beta.send(second);
        assertEquals(
                Set.of(Packet.ACCESS_ACCEPT, Packet.ACCESS_REJECT),
                new HashSet<>(
                        List.of(
                                alpha.ask(first).orElseThrow().code(),
                                beta.ask(second).orElseThrow().code())));
    }

    @Test
    void theResponseToAChallengeMayReachTheOtherServer() throws Exception {
        Packet challenge = alpha.ask(login(PASSWORD)).orElseThrow();
        assertEquals(
                2,
                challenge.attributes().stream()
                        .filter(one -> one.type() != Attribute.MESSAGE_AUTHENTICATOR)
                        .count());
        assertAccepted(beta, login(code(), challenge.first(Attribute.STATE).orElseThrow()));
    }

    @Test
    void aChallengeIsValidForItsUserOnly() throws Exception {
        Attribute state =
                alpha.ask(login(PASSWORD)).orElseThrow().first(Attribute.STATE).orElseThrow();
        enrol();
        assertRejected("CODE_EXPIRED", alpha, login(code(), state));
        assertRejected("WRONG_PASSWORD", alpha, login(code()));
    }

    @Test
    void onlyWrongCodesAfterTheRightPasswordAreCountedAndEachOnce() throws Exception {
        String wrong = totp.code(Instant.EPOCH);
        assertRejected("WRONG_PASSWORD", alpha, login("other" + wrong));
        for (int i = 0; i < 5; i++) {
            String outdated = PASSWORD + totp.code(Instant.EPOCH.plusSeconds(30L * i));
            byte[] request = login(outdated);
            alpha.ask(request);
            beta.ask(request);
            alpha.ask(login(outdated));
        }
        awaitLogged("CODE_WRONG");
        assertEquals(
                "5",
                postgres.query(
                        "SELECT failures FROM understudy_totp WHERE username = '" + user + "'"));
        postgres.query("UPDATE understudy_totp SET failures = 10 WHERE username = '" + user + "'");
        assertRejected("CODE_THROTTLED", beta, login(PASSWORD + code()));

        String recovery = PASSWORD + token.recoveryCodes().get(3);
        assertAccepted(alpha, login(recovery));
        assertRejected("CODE_USED", beta, login(recovery));
    }

    @Test
    void aRuleThatWaivesThePasswordDoesNotWaiveTheCode() throws Exception {
        postgres.query(
                "INSERT INTO radcheck (username, attribute, op, value) VALUES ('"
                        + user
                        + "', 'Auth-Type', ':=', 'Accept')");
        await().atMost(Duration.ofSeconds(60))
                .until(
                        () ->
                                alpha.ask(login("any")).orElseThrow().code()
                                        == Packet.ACCESS_CHALLENGE);
        assertAccepted(alpha, login("any" + code()));
    }

    private byte[] msChap(String password) {
        List<Attribute> attributes =
                new ArrayList<>(
                        ClientCredentials.msChap2(
                                user,
                                password,
                                REQUESTS.authenticator(),
                                REQUESTS.authenticator()));
        attributes.add(RadiusRequests.text(Attribute.USER_NAME, user));
        return REQUESTS.login(true, REQUESTS.authenticator(), attributes.toArray(Attribute[]::new));
    }

    @Test
    void aVpnClientThatRepeatsAnOldCodeDoesNotLockItsUser() throws Exception {
        String old = PASSWORD + totp.code(Instant.now().minusSeconds(120));
        for (int i = 0; i < 7; i++) {
            assertRejected("CODE_WRONG", alpha, msChap(old));
        }
        assertAccepted(beta, msChap(PASSWORD + code()));
    }

    @Test
    void guessesByMsChapAreThrottledWithoutLockingPap() throws Exception {
        for (int i = 0; i < 5; i++) {
            assertRejected("CODE_MISMATCH", alpha, msChap("guess" + i));
        }
        assertRejected("CODE_THROTTLED", beta, msChap(PASSWORD + code()));
        assertAccepted(beta, login(PASSWORD + code()));
    }

    @Test
    void groupsAndDeviceGroupsDecideWhereACodeIsNeeded() throws Exception {
        Attribute wifi = Dictionary.parse("NAS-Identifier", "wifi");
        await().atMost(Duration.ofSeconds(60))
                .until(
                        () ->
                                postgres.query(
                                                "SELECT to_regclass('understudy_huntgroup_totp_schema')")
                                        != null);
        postgres.query(
                """
                INSERT INTO understudy_huntgroup (name, position, devices, totp)
                VALUES ('wifi', 1, '{NAS-Identifier == wifi}', 'exempt'), ('vpn', 2, '{NAS-Identifier == vpn}', 'required');
                INSERT INTO radcheck (username, attribute, op, value)
                VALUES ('guest', 'Cleartext-Password', ':=', 'own'), ('admin', 'Cleartext-Password', ':=', 'own');
                INSERT INTO radusergroup (username, groupname, priority) VALUES ('admin', 'first', 1), ('admin', 'admins', 2);
                INSERT INTO radgroupreply (groupname, attribute, op, value) VALUES ('first', 'Filter-Id', '=', 'a');
                INSERT INTO radgroupcheck (groupname, attribute, op, value) VALUES ('admins', 'TOTP-Required', ':=', 'Yes')
                """);
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertAccepted(alpha, login(PASSWORD, wifi)));
        awaitChallenge(alpha);
        user = "guest";
        assertAccepted(alpha, login("own"));
        assertRejected(
                "CODE_DEMANDED", alpha, login("own", Dictionary.parse("NAS-Identifier", "vpn")));
        user = "admin";
        assertAccepted(alpha, login("own", wifi));
        assertRejected("CODE_DEMANDED", alpha, login("own"));
    }

    @Test
    void aTokenOfAnotherKeyAdmitsNoLogin() throws Exception {
        postgres.query(
                "UPDATE understudy_totp SET secret = 'sealed:1:AAAA' WHERE username = '"
                        + user
                        + "'");
        assertRejected("CODE_NO_TOKEN", alpha, login(PASSWORD + code()));
    }

    @Test
    void tacacsPapNeedsTheCodeAppended() throws Exception {
        TacacsClient device = new TacacsClient(tacacsPort, RadiusHere.SECRET, RANDOM);
        assertEquals("fail", device.answerToLogin(user, PASSWORD));
        awaitLogged("CODE_MISSING");
        String password = PASSWORD + code();
        assertEquals("pass", device.answerToLogin(user, password));
        assertEquals("fail", device.answerToLogin(user, password));
        assertTrue(device.mayType(user, "show"));
    }

    @Test
    @Tag("full")
    void aUsedCodeStaysUsedAfterADatabaseFailoverAndAStandbyAloneAcceptsNone() throws Exception {
        try (Postgres primary = new Postgres()) {
            PartDatabase place = primary.place();
            try (Connection connection = place.connect(PartDatabase.Wanted.WRITABLE)) {
                TotpRepository.SCHEMA.bringUpToDate(connection);
            }
            primary.query(
                    "INSERT INTO understudy_totp (username, secret, enrolled) VALUES ('ann', '"
                            + token.encode()
                            + "', now())");
            try (Postgres standby = new Postgres(primary);
                    TotpVerifier verifier =
                            new TotpVerifier(
                                    () ->
                                            place.at(
                                                    place.addresses()
                                                            + ","
                                                            + standby.place().addresses()),
                                    Optional.empty(),
                                    Duration.ofSeconds(60))) {
                primary.query("ALTER SYSTEM SET synchronous_standby_names = '*'");
                primary.query("SELECT pg_reload_conf()");
                await().atMost(Duration.ofSeconds(60))
                        .until(
                                () ->
                                        "sync"
                                                .equals(
                                                        primary.query(
                                                                "SELECT sync_state FROM pg_stat_replication")));
                Instant now = Instant.now();
                Function<String, String> verify =
                        digest ->
                                verifier.verify(
                                                new TotpRepository.Attempt(
                                                        "ann", totp.code(now), digest, now),
                                                result -> result.orElseThrow().name())
                                        .join()
                                        .orElse("no answer");
                assertEquals("ACCEPTED", verify.apply("first"));
                primary.kill();
                assertEquals("no answer", verify.apply("second"));
                standby.query("SELECT pg_promote()");
                assertEquals("USED", verify.apply("second"));
                assertEquals("ACCEPTED", verify.apply("first"));
            }
        }
    }

    private static String run(String input, String... command) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (OutputStream in = process.getOutputStream()) {
            in.write(input.getBytes(StandardCharsets.UTF_8));
        }
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    }

    private String oathtool() throws IOException {
        return run("", "oathtool", "--totp", "--base32", totp.base32());
    }

    private String radclient(RadiusHere server, String attributes) throws IOException {
        return run(
                "User-Name = " + user + ", " + attributes,
                "radclient",
                "-x",
                "127.0.0.1:" + server.loginPort(),
                "auth",
                RadiusHere.SECRET);
    }

    @Test
    @Tag("full")
    void radclientAnswersTheChallengeWithTheCodeOfOathtool() throws Exception {
        String challenge = radclient(alpha, "User-Password = " + PASSWORD);
        Matcher state =
                Pattern.compile("(?s)Access-Challenge.*Verification code: .*(State = 0x\\w+)")
                        .matcher(challenge);
        assertTrue(state.find(), challenge);
        String code = oathtool();
        String accept = radclient(beta, state.group(1) + ", User-Password = \"" + code + "\"");
        assertTrue(
                accept.contains("Received Access-Accept") && accept.contains("priv-lvl=15"),
                accept);
        assertTrue(
                radclient(alpha, "User-Password = " + PASSWORD + code)
                        .contains("Received Access-Reject"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"CHAP-Password", "MS-CHAP-Password"})
    @Tag("full")
    void aResponseIsAcceptedOnlyWithTheCodeAndOnlyOnce(String attribute) throws Exception {
        assertTrue(
                radclient(alpha, attribute + " = " + PASSWORD).contains("Received Access-Reject"));
        awaitLogged("CODE_MISSING");
        String both = attribute + " = " + PASSWORD + oathtool();
        assertTrue(radclient(alpha, both).contains("Received Access-Accept"));
        assertTrue(radclient(beta, both).contains("Received Access-Reject"));
        awaitLogged("CODE_USED");
    }

    @Test
    @Tag("full")
    void eapMethodsAdmitOnlyWithACode() throws Exception {
        new TestAuthority(directory, "authority").sign("server", "radius.example");
        LogTail child = new LogTail(directory.resolve("eap/data/tunnels.log"));
        Supplicant client = new Supplicant(directory);
        Iterator<String> codes = token.recoveryCodes().iterator();
        try (RadiusHere server =
                server(
                        "eap",
                        postgres.place().addresses(),
                        "radius.certificate-file=../server.pem\nradius.certificate-key-file=../server.key")) {
            child.awaitLine(LogTail.FREERADIUS_READY);
            awaitChallenge(server);
            for (Arguments row : TunnelledLoginsTest.passwordMethods().toList()) {
                String method = (String) row.get()[0];
                assertTrue(
                        client.logIn(
                                        server.loginPort(),
                                        Supplicant.password(method, user, PASSWORD))
                                .rejected(),
                        method);
                if (method.matches(".*(PAP|GTC|MSCHAPV2)")) {
                    String network = Supplicant.password(method, user, PASSWORD + codes.next());
                    assertTrue(client.logIn(server.loginPort(), network).accepted(), method);
                    assertTrue(client.logIn(server.loginPort(), network).rejected(), method);
                }
            }
        }
    }

    @Test
    @Tag("full")
    void scapyIsAskedForTheCodeInATacacsDialogue() throws Exception {
        String script =
                Path.of(TotpLoginsTest.class.getResource("tacacs-login.py").toURI()).toString();
        String code = oathtool();
        for (String[] step : new String[][] {{"", "2"}, {code, "1"}, {code, "2"}}) {
            String replies =
                    run(
                            "",
                            "/usr/bin/python3",
                            script,
                            Integer.toString(tacacsPort),
                            RadiusHere.SECRET,
                            user,
                            PASSWORD,
                            step[0]);
            assertTrue(
                    replies.endsWith("5 Password: \n5 Verification code: \n" + step[1]), replies);
        }
    }
}
