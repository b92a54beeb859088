package io.understudy.aaa.login;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.aaa.login.LoginVerdict.Outcome;
import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.packet.RadiusRequests;
import io.understudy.aaa.policy.Device;
import io.understudy.aaa.policy.Policy;
import io.understudy.aaa.policy.PolicyTables;
import io.understudy.aaa.policy.PolicyTables.AttributeRow;
import io.understudy.aaa.policy.PolicyTables.MemberRow;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LoginsTest {

    private static final Instant NOW = Instant.parse("2026-12-23T12:00:00Z");
    private static final String SECRET = "s3cret";
    private static final Device DEVICE =
            new Device("switch", SECRET.getBytes(StandardCharsets.UTF_8), Device.Demand.AUTO);

    private final Logins logins = new Logins(new SlowHashes(new SecureRandom()));
    private final List<AttributeRow> checks = new ArrayList<>();
    private final List<AttributeRow> groupChecks = new ArrayList<>();
    private final List<MemberRow> members = new ArrayList<>();

    private void check(String user, String attribute, String op, String value) {
        checks.add(new AttributeRow(checks.size() + 1, user, attribute, op, value));
    }

    private void groupCheck(String group, String attribute, String op, String value) {
        groupChecks.add(new AttributeRow(groupChecks.size() + 1, group, attribute, op, value));
    }

    private Policy policy() {
        return new Policy(
                new PolicyTables(null, checks, null, members, groupChecks, null), ZoneOffset.UTC);
    }

    private LoginVerdict decide(Attribute... attributes) throws Exception {
        Packet request =
                Packet.read(
                        ByteBuffer.wrap(
                                new RadiusRequests(new Random(1), SECRET)
                                        .login(true, new byte[16], attributes)));
        return logins.decide(request, DEVICE, policy(), NOW);
    }

    private LoginVerdict pap(String user, String password, Attribute... others) throws Exception {
        return logins.decide(request(user, password, others), DEVICE, policy(), NOW);
    }

    private static Packet request(String user, String password, Attribute... others)
            throws Exception {
        byte[] authenticator = new byte[16];
        RadiusRequests requests = new RadiusRequests(new Random(1), SECRET);
        List<Attribute> all = new ArrayList<>(List.of(others));
        all.add(RadiusRequests.text(Attribute.USER_NAME, user));
        all.add(requests.password(password, authenticator));
        byte[] bytes = requests.login(true, authenticator, all.toArray(Attribute[]::new));
        return Packet.read(ByteBuffer.wrap(bytes));
    }

    /** The example of RFC 2759, section 9.2. */
    @ParameterizedTest
    @CsvSource({
        "User, Cleartext-Password, clientPass",
        "CAMPUS\\User, NT-Password, 44EBBA8D5312B8D611474411F56989AE"
    })
    void msChapIsProvenBothWays(String name, String form, String stored) throws Exception {
        check("User", form, ":=", stored);
        HexFormat hex = HexFormat.of();
        byte[] response =
                hex.parseHex(
                        "0700"
                                + "21402324255E262A28295F2B3A337C7E"
                                + "0000000000000000"
                                + "82309ECD8D708B5EA08FAA3981CD83544233114A3D85D6DF");
        LoginVerdict verdict =
                decide(
                        RadiusRequests.text(Attribute.USER_NAME, name),
                        new Attribute(311, 11, hex.parseHex("5B5D7C7D7B3F2F3E3C2C602132262628")),
                        new Attribute(311, 25, response));
        assertEquals(Outcome.ACCEPTED, verdict.outcome(), verdict.why());
        assertArrayEquals(
                "\7S=407A5589115FD0D6209F510FE9C04566932CDA56".getBytes(StandardCharsets.US_ASCII),
                verdict.answer().get(0).value());
        response[49]++;
        LoginVerdict refused =
                decide(
                        RadiusRequests.text(Attribute.USER_NAME, name),
                        new Attribute(311, 11, hex.parseHex("5B5D7C7D7B3F2F3E3C2C602132262628")),
                        new Attribute(311, 25, response));
        assertEquals("the password is wrong", refused.why());
        assertEquals(Attribute.MS_CHAP_ERROR, refused.answer().get(0).type());
    }

    @ParameterizedTest
    @CsvSource({
        "right, 23 Dec 2026 12:00:01, ACCEPTED, the password is right, radcheck 1",
        "wrong, 23 Dec 2026 12:00:01, REFUSED, the password is wrong, radcheck 1",
        "right, 2026-12-23, REFUSED, alice has ended on 2026-12-23T00:00:00Z, radcheck 2",
        "right, tomorrow, REFUSED, a rule of alice lets nobody in: 'tomorrow' is no date like '31"
                + " Dec 2026 18:00', radcheck 2"
    })
    void anEndIsAnEnd(String password, String end, Outcome outcome, String why, String rule)
            throws Exception {
        check("alice", "Cleartext-Password", ":=", "right");
        check("alice", "Expiration", ":=", end);
        LoginVerdict verdict = pap("alice", password);
        assertEquals(outcome, verdict.outcome());
        assertEquals(why, verdict.why());
        assertEquals(rule, verdict.rule());
    }

    /** It is Wednesday noon. */
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "Wk0800-1800; ACCEPTED",
                "Sa,Su; REFUSED",
                "Mo-We1200-1300; ACCEPTED",
                "Fr-We; ACCEPTED",
                "Th-Tu; REFUSED",
                "Any1300-1159; REFUSED",
                "Any1300-1200; ACCEPTED",
                "office hours; REFUSED"
            })
    void loginsAreForTheTimesThatTheRuleNames(String times, Outcome outcome) throws Exception {
        check("alice", "Cleartext-Password", ":=", "right");
        check("alice", "Login-Time", ":=", times);
        LoginVerdict verdict = pap("alice", "right");
        assertEquals(outcome, verdict.outcome(), verdict.why());
        assertEquals(outcome == Outcome.ACCEPTED ? "radcheck 1" : "radcheck 2", verdict.rule());
    }

    @ParameterizedTest
    @CsvSource({
        "alice, ACCEPTED",
        "alice@system, ACCEPTED",
        "CAMPUS\\alice, ACCEPTED",
        "Alice, REFUSED"
    })
    void domainsMayBeAdded(String name, Outcome outcome) throws Exception {
        check("alice", "Cleartext-Password", ":=", "right");
        assertEquals(outcome, pap(name, "right").outcome());
    }

    /** Guesses wait for one another, and nobody who has been let in before waits for them. */
    @Test
    void aPasswordThatWasRightTakesNoTimeAgain() throws Exception {
        check(
                "carol",
                "PBKDF2-Password",
                ":=",
                "HMACSHA2+256:AAAD6A==:c2FsdHNhbHQ=:RKsqN7rF04zZ27fy+kQxAkWSnqX9EnNpxqwRUXeGIh8=");
        assertTrue(logins.isSlow(request("carol", "right"), DEVICE, policy()));
        assertEquals(Outcome.ACCEPTED, pap("carol", "right").outcome());
        assertFalse(logins.isSlow(request("carol", "right"), DEVICE, policy()));
        assertEquals(Outcome.REFUSED, pap("carol", "wrong").outcome());
        assertTrue(logins.isSlow(request("carol", "wrong"), DEVICE, policy()));
    }

    @Test
    void aGroupMayCloseOneKindOfDoor() throws Exception {
        check("alice", "Cleartext-Password", ":=", "right");
        members.add(new MemberRow("alice", "no-vpn", 1));
        groupCheck("no-vpn", "NAS-Port-Type", "==", "Virtual");
        groupCheck("no-vpn", "Auth-Type", ":=", "Reject");
        assertEquals(Outcome.ACCEPTED, pap("alice", "right").outcome());
        LoginVerdict verdict = pap("alice", "right", Attribute.of(61, new byte[] {0, 0, 0, 5}));
        assertEquals(Outcome.REFUSED, verdict.outcome());
        assertEquals("radgroupcheck 2", verdict.rule());
    }

    @Test
    void aHardwareAddressOpensOnlyWhereItIsSeen() throws Exception {
        check("00:11:22:33:44:55", "Auth-Type", ":=", "Accept");
        assertEquals(
                Outcome.ACCEPTED,
                pap("001122334455", "", RadiusRequests.text(31, "0011-2233-4455")).outcome());
        assertEquals(
                "the name is a hardware address, and the device sees AA-BB-CC-DD-EE-FF",
                pap("001122334455", "", RadiusRequests.text(31, "AA-BB-CC-DD-EE-FF")).why());
    }

    @Test
    void anotherSecretIsSuspectedWhereThePasswordIsNoText() throws Exception {
        check("alice", "Cleartext-Password", ":=", "right");
        byte[] authenticator = new byte[16];
        Attribute hidden =
                new RadiusRequests(new Random(1), "another").password("right", authenticator);
        assertEquals(
                "the password cannot be read: the device seems to have another secret than here",
                decide(RadiusRequests.text(Attribute.USER_NAME, "alice"), hidden).why());
    }

    /** Whatever a device writes into the attributes that are read, there is an answer. */
    @ParameterizedTest
    @ValueSource(longs = {11, 12, 13})
    void everyRequestIsDecided(long seed) throws Exception {
        check("a", "Cleartext-Password", ":=", "right");
        check("a", "NAS-Port", "!=", "7");
        Random random = new Random(seed);
        RadiusRequests requests = new RadiusRequests(new Random(seed), SECRET);
        int[][] types = {{0, 2}, {0, 3}, {0, 5}, {0, 24}, {0, 60}, {0, 79}, {311, 11}, {311, 25}};
        Policy policy = policy();
        for (int i = 0; i < 20_000; i++) {
            List<Attribute> attributes = new ArrayList<>();
            attributes.add(RadiusRequests.text(Attribute.USER_NAME, "a"));
            for (int n = random.nextInt(5); n >= 0; n--) {
                int[] type = types[random.nextInt(types.length)];
                byte[] value = new byte[random.nextInt(random.nextBoolean() ? 8 : 60)];
                random.nextBytes(value);
                if (type[1] == 79 && value.length > 4) {
                    value[0] = 2;
                    value[2] = 0;
                    value[3] = (byte) value.length;
                    value[4] = (byte) random.nextInt(6);
                }
                attributes.add(new Attribute(type[0], type[1], value));
            }
            byte[] bytes =
                    requests.login(
                            true, requests.authenticator(), attributes.toArray(Attribute[]::new));
            LoginVerdict verdict =
                    logins.decide(Packet.read(ByteBuffer.wrap(bytes)), DEVICE, policy, NOW);
            assertNotNull(verdict.why(), "seed " + seed);
        }
    }

    /** Service-Type 2 is Framed, 10 is Call-Check. */
    @ParameterizedTest
    @CsvSource({
        "Maple-77x, 202600010001, Maple-77x, AA-BB-CC-DD-EE-FF, 2, ACCEPTED",
        "Maple-77x, 202600010001@campus, Maple-77x, AA-BB-CC-DD-EE-FF, 2, ACCEPTED",
        "Maple-77x, 202600010001, wrong, 20-26-00-01-00-01, 2, REFUSED",
        "Maple-77x, 202600010001, Maple-77x, AA-BB-CC-DD-EE-FF, 10, REFUSED",
        "202600010001, 202600010001, 2026-0001-0001, 20-26-00-01-00-01, 2, ACCEPTED",
        "202600010001, 202600010001, 202600010001, AA-BB-CC-DD-EE-FF, 2, REFUSED",
        "202600010001, 202600010001@campus, 202600010001, AA-BB-CC-DD-EE-FF, 2, REFUSED",
        "aabbccddeeff, 202600010001, AA:BB:CC:DD:EE:FF, 192.0.2.7, 2, REFUSED",
        ", 202600010001, anything, 192.0.2.7, 2, REFUSED",
        ", 202600010001@campus, anything, AA-BB-CC-DD-EE-FF, 2, REFUSED",
        ", 202600010001, anything, 20-26-00-01-00-01, 2, ACCEPTED",
        ", 202600010001, anything, port-7, 10, ACCEPTED",
        ", 202600010001, 202600010001, port-7, 2, ACCEPTED"
    })
    void macAuthenticationIsRecognisedByTheRequestAndNotByTheName(
            String stored, String name, String password, String station, byte type, Outcome outcome)
            throws Exception {
        if (stored == null) {
            check("202600010001", "Auth-Type", ":=", "Accept");
        } else {
            check("202600010001", "Cleartext-Password", ":=", stored);
        }
        LoginVerdict verdict =
                pap(
                        name,
                        password,
                        RadiusRequests.text(31, station),
                        Attribute.of(6, new byte[] {0, 0, 0, type}));
        assertEquals(outcome, verdict.outcome(), verdict.why());
    }

    @Test
    void aRefusalReasonDoesNotQuoteAKey() throws Exception {
        check("alice", "Cisco-AVPair", "==", "psk=hunter2");
        Attribute sent = new Attribute(9, 1, "psk=other".getBytes(StandardCharsets.UTF_8));
        assertEquals(
                "the rule wants Cisco-AVPair == psk=…, and the request has psk=…",
                pap("alice", "x", sent).why());
    }
}
