package io.understudy.aaa.server;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.understudy.aaa.login.LoginReasons;
import io.understudy.aaa.packet.Dictionary;
import io.understudy.aaa.packet.MalformedPacketException;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.packet.Proof;
import io.understudy.aaa.packet.RadiusRequests;
import io.understudy.aaa.session.Postgres;
import io.understudy.os.threads.Threads;
import io.understudy.part.health.ServiceFault;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Quotas on running sessions, with two servers on one PostgreSQL and a device that takes orders.
 */
@Tag("servers")
class QuotaEnforcementTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String SLOW = "Mikrotik-Rate-Limit = 128k/128k";
    private static final String UPDATES = "Acct-Interim-Interval = 300";

    private static final BlockingQueue<String> ORDERS = new LinkedBlockingQueue<>();
    private static final RadiusRequests REQUESTS =
            new RadiusRequests(new Random(1), RadiusHere.SECRET);

    private static Postgres postgres;
    private static RadiusHere alpha;
    private static RadiusHere beta;
    private static DatagramSocket device;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        postgres = new Postgres();
        String settings =
                "database.addresses=%s\ndatabase.name=radius\ndatabase.user=radius\n"
                        .formatted(postgres.place().addresses());
        alpha = new RadiusHere(Files.createDirectory(directory.resolve("a")), "", 5_000, settings);
        beta = new RadiusHere(Files.createDirectory(directory.resolve("b")), "", 5_000, settings);
        device = new DatagramSocket(0, InetAddress.getLoopbackAddress());
        Threads.create("test-device", QuotaEnforcementTest::takeOrders).start();
        await().atMost(LIMIT)
                .ignoreExceptions()
                .until(
                        () ->
                                postgres.query("SELECT count(*) FROM nas, understudy_session_state")
                                        != null);
        postgres.query(
                """
                INSERT INTO nas (nasname, shortname, secret, changeport) VALUES ('127.0.0.1', 'hotspot', '%s', %d);
                INSERT INTO radcheck (username, attribute, op, value)
                    SELECT unnest('{card,slow,stubborn,night,hours}'::text[]), 'Auth-Type', ':=', 'Accept';
                INSERT INTO radcheck (username, attribute, op, value) VALUES
                    ('card', 'Max-All-Octets', ':=', '6000000000 -> Mikrotik-Total-Limit'),
                    ('night', 'Max-Daily-Octets', ':=', '1000 -> Mikrotik-Total-Limit'),
                    ('hours', 'Max-All-Session', ':=', '100');
                INSERT INTO radusergroup (username, groupname) VALUES ('slow', 'fair'), ('stubborn', 'fair');
                INSERT INTO radgroupcheck (groupname, attribute, op, value) VALUES
                    ('fair', 'Max-All-Octets', '=', '1000'), ('fair', 'Quota-Throttle', '=', '%s');
                INSERT INTO radgroupreply (groupname, attribute, op, value) VALUES ('fair', 'Mikrotik-Rate-Limit', '=', '20M/20M')
                """
                        .formatted(RadiusHere.SECRET, device.getLocalPort(), SLOW));
        awaitAnswer(alpha, "hours", "accept Session-Timeout = 100");
        awaitAnswer(beta, "hours", "accept Session-Timeout = 100");
    }

    @AfterAll
    static void stop() throws IOException {
        device.close();
        alpha.close();
        beta.close();
        postgres.close();
    }

    @Test
    void aVolumeUsedUpThroughBothServersDisconnectsAndThenRejects() throws Exception {
        assertEquals(
                "accept Mikrotik-Total-Limit = 1705032704, Mikrotik-Total-Limit-Gigawords = 1, "
                        + UPDATES,
                login(alpha, "card"));
        account(alpha, "Start", "card", "c1", 0, 0);
        account(alpha, "Interim-Update", "card", "c1", 5, 5_000_000_000L);
        awaitAnswer(beta, "card", "accept Mikrotik-Total-Limit = 1000000000, " + UPDATES);
        assertEquals("0", ordersOf("card"));

        account(beta, "Interim-Update", "card", "c1", 9, 6_000_000_000L);
        assertEquals("disconnect c1", nextOrder());
        assertEquals(
                "reject Reply-Message = Your maximum never usage time has been reached",
                login(alpha, "card"));
        String reason =
                await().atMost(LIMIT)
                        .until(
                                () ->
                                        postgres.query(
                                                "SELECT reason FROM radpostauth WHERE username = 'card' AND reply = 'Access-Reject'"),
                                Objects::nonNull);
        assertEquals("VOLUME_QUOTA", LoginReasons.read(reason, false).code());
    }

    @Test
    void aThrottledUserIsSlowedOnceAndReconnectsWhenTheQuotaIsRaised() throws Exception {
        assertEquals("accept Mikrotik-Rate-Limit = 20M/20M, " + UPDATES, login(alpha, "slow"));
        account(alpha, "Interim-Update", "slow", "s1", 5, 1000);
        assertEquals("change s1 " + SLOW, nextOrder());
        assertEquals("accept " + SLOW + ", " + UPDATES, login(beta, "slow"));
        account(beta, "Interim-Update", "slow", "s1", 6, 2000);

        postgres.query(
                "INSERT INTO radcheck (username, attribute, op, value) VALUES ('slow', 'Max-All-Octets', ':=', '9000')");
        awaitAnswer(beta, "slow", "accept Mikrotik-Rate-Limit = 20M/20M, " + UPDATES);
        account(beta, "Interim-Update", "slow", "s1", 7, 3000);
        assertEquals("disconnect s1", nextOrder());
        assertEquals("2", ordersOf("slow"));
    }

    @Test
    void aSessionIsDisconnectedIfItsDeviceRefusesToSlowIt() throws Exception {
        account(alpha, "Interim-Update", "stubborn", "refuses", 5, 1000);
        assertEquals("change refuses " + SLOW, nextOrder());
        await().atMost(LIMIT)
                .until(
                        () ->
                                postgres.query(
                                                "SELECT id FROM understudy_session_order WHERE outcome = 'REFUSED'")
                                        != null);
        account(alpha, "Interim-Update", "stubborn", "refuses", 6, 1100);
        assertEquals("disconnect refuses", nextOrder());
    }

    @Test
    void parallelSessionsShareOneTimeQuota() throws Exception {
        account(alpha, "Interim-Update", "hours", "h1", 60, 0);
        awaitAnswer(alpha, "hours", "accept Session-Timeout = 40");
        account(alpha, "Stop", "hours", "h1", 60, 0);
        account(alpha, "Interim-Update", "hours", "h2", 60, 0);
        assertEquals("disconnect h2", nextOrder());
    }

    @Test
    void aSessionThatSpansMidnightCountsOnlyItsNewVolume() throws Exception {
        account(alpha, "Interim-Update", "night", "n1", 200_000, 900);
        awaitChecked("n1");
        postgres.query(
                "UPDATE radacct SET acctupdatetime = acctupdatetime - interval '1 day' WHERE username = 'night'");
        account(beta, "Interim-Update", "night", "n1", 200_001, 1200);
        awaitAnswer(alpha, "night", "accept Mikrotik-Total-Limit = 700, " + UPDATES);
        assertEquals("0", ordersOf("night"));
    }

    private static void awaitChecked(String session) {
        await().atMost(LIMIT)
                .until(
                        () ->
                                postgres.query(
                                                "SELECT 1 FROM understudy_session_state JOIN radacct ON radacctid = session WHERE packet IS NOT NULL AND acctsessionid = '"
                                                        + session
                                                        + "'")
                                        != null);
    }

    private static void startSession(String user) throws Exception {
        postgres.query(
                """
                INSERT INTO radcheck (username, attribute, op, value) VALUES ('U', 'Auth-Type', ':=', 'Accept');
                INSERT INTO radusergroup (username, groupname) VALUES ('U', 'U');
                INSERT INTO radgroupreply (groupname, attribute, op, value) VALUES ('U', 'Mikrotik-Rate-Limit', '=', '9M')
                """
                        .replace("'U'", "'" + user + "'"));
        account(alpha, "Interim-Update", user, user, 1, 500);
        awaitChecked(user);
    }

    @Test
    void changedRulesReachOpenSessionsWithoutAnUpdate() throws Exception {
        for (String user : List.of("blocked", "expired", "removed", "faster", "capped", "typo")) {
            startSession(user);
        }
        account(alpha, "Start", "anonymous", "outer", 0, 0);
        postgres.query(
                """
                INSERT INTO radcheck (username, attribute, op, value) VALUES ('blocked', 'Auth-Type', ':=', 'Reject'),
                    ('expired', 'Expiration', ':=', 'Jan 1 2020'), ('capped', 'Max-All-Octets', ':=', '400'),
                    ('typo', 'Expiration', ':=', 'soon');
                DELETE FROM radcheck WHERE username = 'removed';
                DELETE FROM radusergroup WHERE username = 'removed';
                UPDATE radgroupreply SET value = '50M' WHERE groupname IN ('faster', 'capped')
                """);
        assertEquals(
                Set.of(
                        "disconnect blocked",
                        "disconnect expired",
                        "disconnect removed",
                        "disconnect capped",
                        "change faster Mikrotik-Rate-Limit = 50M"),
                Set.of(nextOrder(), nextOrder(), nextOrder(), nextOrder(), nextOrder()));
        assertEquals("00", ordersOf("typo") + ordersOf("anonymous"));
        awaitAnswer(alpha, "capped", "reject Reply-Message = Your data is used up");
    }

    @Test
    void aDeviceThatConfirmsButKeepsTheSessionIsReported() throws Exception {
        startSession("stays");
        postgres.query("UPDATE radcheck SET value = 'Reject' WHERE username = 'stays'");
        assertEquals("disconnect stays", nextOrder());
        for (int update = 2; update <= 3; update++) {
            await().atMost(LIMIT)
                    .until(
                            () ->
                                    postgres.query(
                                                    "SELECT 1 FROM understudy_session_order WHERE outcome IS NULL")
                                            == null);
            postgres.query("UPDATE understudy_session_order SET made = made - interval '1 min'");
            account(beta, "Interim-Update", "stays", "stays", update, 500);
            assertEquals("disconnect stays", nextOrder());
        }
        awaitSessionFaults("hotspot NOT_ENFORCED");
        account(beta, "Stop", "stays", "stays", 4, 500);
        awaitSessionFaults("");
    }

    /** Any change of the rules brings the next sweep forward. */
    private static void awaitSessionFaults(String expected) {
        await().atMost(LIMIT)
                .until(
                        () -> {
                            postgres.query("DELETE FROM radcheck WHERE false");
                            return Stream.of(alpha, beta)
                                    .allMatch(
                                            server ->
                                                    server.faults().stream()
                                                            .filter(
                                                                    fault ->
                                                                            fault.kind()
                                                                                    == ServiceFault
                                                                                            .Kind
                                                                                            .SESSIONS)
                                                            .map(
                                                                    fault ->
                                                                            fault.object()
                                                                                    + " "
                                                                                    + fault.cause())
                                                            .collect(Collectors.joining())
                                                            .equals(expected));
                        });
    }

    @Test
    void anUpgradedSiteEndsBlockedSessionsAndGetsTheDefaultsOfANewOne() throws Exception {
        // The tables as version 1.1 leaves them on such a site.
        postgres.query(
                """
                UPDATE understudy_session_site SET upgraded = true;
                DROP TABLE understudy_defaults_schema, understudy_realm;
                INSERT INTO radgroupreply (groupname, attribute, op, value)
                VALUES ('of-1.0', 'Filter-Id', '=', 'a'), ('at-night', 'Filter-Id', '=', 'b');
                INSERT INTO radgroupcheck (groupname, attribute, op, value)
                VALUES ('at-night', 'NAS-Identifier', '==', 'hall');
                INSERT INTO radcheck (username, attribute, op, value) VALUES ('zoe', 'Cleartext-Password', ':=', 'x');
                INSERT INTO radpostauth (username, reply) VALUES ('zoe@Campus.example', 'Access-Accept'),
                ('CAMPUS\\zoe', 'Access-Accept'), ('zoe@evil.example', 'Access-Reject'),
                ('visitor@other.example', 'Access-Accept')
                """);
        alpha.restart();
        beta.restart();
        startSession("veteran");
        postgres.query("UPDATE radcheck SET value = 'Reject' WHERE username = 'veteran'");
        assertEquals("disconnect veteran", nextOrder());
        assertEquals(
                "of-1.0",
                postgres.query(
                        "SELECT string_agg(groupname, ' ') FROM radgroupreply WHERE attribute = 'Fall-Through' AND groupname IN ('of-1.0', 'at-night')"));
        assertEquals(
                "campus campus.example",
                postgres.query("SELECT string_agg(name, ' ' ORDER BY name) FROM understudy_realm"));
    }

    @AfterEach
    void endSessions() throws SQLException {
        postgres.query("UPDATE radacct SET acctstoptime = now() WHERE acctstoptime IS NULL");
    }

    @Test
    void aVoucherCodeInTheNameFieldReachesNoLog() throws Exception {
        postgres.query(
                "INSERT INTO radcheck (username, attribute, op, value) VALUES ('v2-0001', 'Cleartext-Password', ':=', 'k7qm2xfap5rd')");
        awaitAnswer(alpha, "V2-0001-K7QM2XFAP5RD", "accept ");
        assertEquals("reject ", login(alpha, "v2-0001-k7qm2xfap5re"));
        assertEquals("reject ", login(alpha, "K7qm2xfap5rd"));
        account(alpha, "Start", "V2-0001-K7QM2XFAP5RD", "portal", 0, 0);
        awaitChecked("portal");
        await().atMost(LIMIT)
                .until(
                        () ->
                                postgres.query("SELECT 1 FROM radpostauth WHERE username = 'K…'")
                                        != null);
        assertNull(
                postgres.query(
                        "SELECT r::text FROM radpostauth r WHERE r::text ~* '7qm2' UNION SELECT r::text FROM radacct r WHERE r::text ~* '7qm2'"));
    }

    private static String ordersOf(String user) throws SQLException {
        return postgres.query(
                "SELECT count(*) FROM understudy_session_order JOIN radacct ON radacctid = session WHERE username = '"
                        + user
                        + "'");
    }

    private static String nextOrder() throws InterruptedException {
        return ORDERS.poll(LIMIT.toSeconds(), TimeUnit.SECONDS);
    }

    private static void awaitAnswer(RadiusHere server, String user, String expected) {
        await().atMost(LIMIT).until(() -> login(server, user), expected::equals);
    }

    private static String login(RadiusHere server, String user) throws Exception {
        byte[] authenticator = REQUESTS.authenticator();
        return server.ask(
                        REQUESTS.login(
                                true,
                                authenticator,
                                Dictionary.parse("User-Name", user),
                                REQUESTS.password("any", authenticator)))
                .map(
                        answer ->
                                (answer.code() == Packet.ACCESS_ACCEPT ? "accept " : "reject ")
                                        + shown(answer, "(?!Message-Auth).*"))
                .orElse("no answer");
    }

    private static String shown(Packet packet, String pattern) {
        return packet.attributes().stream()
                .map(Dictionary::shown)
                .filter(line -> line.matches(pattern))
                .collect(Collectors.joining(", "));
    }

    private static void account(
            RadiusHere server, String kind, String user, String session, long seconds, long bytes)
            throws IOException {
        byte[] request =
                REQUESTS.accounting(
                        Dictionary.parse("Acct-Status-Type", kind),
                        Dictionary.parse("Acct-Session-Id", session),
                        Dictionary.parse("NAS-IP-Address", "192.168.88.1"),
                        Dictionary.parse("User-Name", user),
                        Dictionary.parse("Acct-Session-Time", Long.toString(seconds)),
                        Dictionary.parse("Acct-Output-Octets", Long.toString(bytes & 0xffff_ffffL)),
                        Dictionary.parse("Acct-Output-Gigawords", Long.toString(bytes >>> 32)));
        try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            socket.setSoTimeout((int) LIMIT.toMillis());
            socket.send(
                    new DatagramPacket(
                            request,
                            request.length,
                            InetAddress.getLoopbackAddress(),
                            server.accountingPort()));
            socket.receive(new DatagramPacket(new byte[Packet.LONGEST], Packet.LONGEST));
        }
    }

    /** Acknowledges every order but a CoA for the session "refuses". Retransmissions count once. */
    private static void takeOrders() {
        Set<String> seen = new HashSet<>();
        try {
            while (true) {
                DatagramPacket datagram =
                        new DatagramPacket(new byte[Packet.LONGEST], Packet.LONGEST);
                device.receive(datagram);
                Packet order =
                        Packet.read(ByteBuffer.wrap(datagram.getData(), 0, datagram.getLength()));
                boolean ends = order.code() == Packet.DISCONNECT_REQUEST;
                String session = order.text(44);
                byte[] answer = Arrays.copyOf(datagram.getData(), 20);
                answer[0] = (byte) (order.code() + (!ends && session.equals("refuses") ? 2 : 1));
                answer[2] = 0;
                answer[3] = 20;
                System.arraycopy(
                        Proof.md5(answer, RadiusHere.SECRET.getBytes(StandardCharsets.UTF_8)),
                        0,
                        answer,
                        4,
                        16);
                device.send(new DatagramPacket(answer, answer.length, datagram.getSocketAddress()));
                // Two orders of one second can be equal. A retransmission also has the same port.
                String authenticator = HexFormat.of().formatHex(order.authenticator());
                if (seen.add(datagram.getPort() + " " + authenticator)) {
                    ORDERS.add(
                            ends
                                    ? "disconnect " + session
                                    : "change " + session + " " + shown(order, "Mikrotik.*"));
                }
            }
        } catch (IOException | MalformedPacketException e) {
            if (!device.isClosed()) {
                throw new IllegalStateException(e);
            }
        }
    }
}
