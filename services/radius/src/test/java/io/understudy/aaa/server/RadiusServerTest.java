package io.understudy.aaa.server;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.packet.RadiusRequests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Packets that a well-behaved client does not send, and what is remembered of devices. */
class RadiusServerTest {

    private static final String POLICY =
            """
            nas:
              - { id: 1, nasname: 127.0.0.0/8, shortname: switch-1, secret: shared-by-both }
            radcheck:
              - { id: 1, username: alice, attribute: Cleartext-Password, op: ":=", value: right }
            """;

    @TempDir private Path directory;
    private final RadiusRequests requests = new RadiusRequests(new Random(1), RadiusHere.SECRET);

    private byte[] login(boolean signed, String user, String password) {
        byte[] authenticator = new byte[16];
        Arrays.fill(authenticator, (byte) (user + password + signed).hashCode());
        return requests.login(
                signed,
                authenticator,
                RadiusRequests.text(Attribute.USER_NAME, user),
                requests.password(password, authenticator));
    }

    @Test
    void aRepeatedRequestGetsTheSameAnswerAndIsOneLogin() throws Exception {
        try (RadiusHere radius = new RadiusHere(directory, POLICY)) {
            byte[] request = login(true, "alice", "right");
            byte[] first = radius.ask(request).orElseThrow().bytes();
            assertEquals(Packet.ACCESS_ACCEPT, first[0]);
            assertArrayEquals(first, radius.ask(request).orElseThrow().bytes());
        }
        assertEquals(1, Files.readAllLines(directory.resolve("data/logins.log")).size());
    }

    @Test
    void oneSignedLoginDoesNotSilenceADevice() throws Exception {
        try (RadiusHere radius = new RadiusHere(directory, POLICY)) {
            assertTrue(radius.ask(login(true, "alice", "right")).isPresent());
            assertTrue(radius.ask(login(false, "alice", "right")).isPresent());
        }
    }

    @Test
    void aDeviceThatAlwaysSignsMustSignAlsoAfterARestart() throws Exception {
        try (RadiusHere radius = new RadiusHere(directory, POLICY)) {
            for (int i = 0; i < SigningHistory.SIGNED_IN_A_ROW; i++) {
                assertTrue(radius.ask(login(true, "alice", "right")).isPresent());
            }
            assertEquals(Optional.empty(), radius.once(login(false, "alice", "wrong")));
            radius.restart();
            assertEquals(Optional.empty(), radius.once(login(false, "alice", "right")));
            assertTrue(radius.ask(login(true, "alice", "wrong")).isPresent());
        }
    }

    @Test
    void whatIsNotProvenGetsNoAnswer() throws Exception {
        try (RadiusHere radius = new RadiusHere(directory, POLICY)) {
            byte[] request = login(true, "alice", "right");
            byte[] changed = request.clone();
            changed[changed.length - 1]++;
            assertEquals(Optional.empty(), radius.once(changed));
            assertEquals(Optional.empty(), radius.once(Arrays.copyOf(request, request.length - 1)));
            byte[] accounting =
                    requests.accounting(RadiusRequests.text(Attribute.USER_NAME, "alice"));
            assertEquals(Optional.empty(), radius.once(accounting), "a port for logins only");
            assertTrue(radius.ask(request).isPresent(), "and the next login is answered");
        }
    }

    @Test
    void aFloodOfOneDeviceIsCutAtItsLimit() throws Exception {
        try (RadiusHere radius = new RadiusHere(directory, POLICY, 50)) {
            long began = System.nanoTime();
            for (int i = 0; i < 1000; i++) {
                radius.send(login(true, "user" + i, "x"));
            }
            int answers = 0;
            long millis = 0;
            for (int silences = 0; silences < (answers < 50 ? 30 : 1); ) {
                if (radius.answer().isPresent()) {
                    answers++;
                    millis = (System.nanoTime() - began) / 1_000_000;
                } else {
                    silences++;
                }
            }

            // The limit is per second, so a slow host may answer more.
            assertTrue(answers >= 50 && answers <= 150 + millis / 20, answers + " answers");
            assertTrue(radius.ask(login(true, "alice", "right")).isPresent());
        }
    }

    @Test
    void aChangedFileCountsAtOnceAndAWrongOneNever() throws Exception {
        try (RadiusHere radius = new RadiusHere(directory, POLICY)) {
            assertEquals(Packet.ACCESS_REJECT, radius.ask(login(true, "bob", "new")).get().code());
            change("radcheck: [ { nonsense");
            change(
                    POLICY
                            + "  - { id: 2, username: bob, attribute: Cleartext-Password,"
                            + " op: \":=\", value: new }\n");
            long end = System.nanoTime() + 10_000_000_000L;
            int code = 0;
            while (code != Packet.ACCESS_ACCEPT && System.nanoTime() < end) {
                byte[] authenticator = requests.authenticator();
                code =
                        radius.ask(
                                        requests.login(
                                                true,
                                                authenticator,
                                                RadiusRequests.text(Attribute.USER_NAME, "bob"),
                                                requests.password("new", authenticator)))
                                .orElseThrow()
                                .code();
            }
            assertEquals(Packet.ACCESS_ACCEPT, code);
        }
    }

    private void change(String text) throws IOException {
        Path next = directory.resolve("next.yaml");
        Files.writeString(next, text);
        Files.move(
                next,
                directory.resolve("policy.yaml"),
                java.nio.file.StandardCopyOption.REPLACE_EXISTING);
    }

    @Test
    void textOfUsersStaysInItsLine() throws Exception {
        try (RadiusHere radius = new RadiusHere(directory, POLICY)) {
            radius.ask(login(true, "eve\n2026 accepted \"root\"", "x"));
        }
        String log = Files.readString(directory.resolve("data/logins.log"));
        assertEquals(1, log.lines().count());
        assertTrue(log.contains("refused \"eve\\u000a2026 accepted \\\"root\\\"\" by PAP"), log);
        assertTrue(log.contains("no user of this name is known [no rule; alpha]"), log);
    }
}
