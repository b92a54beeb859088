package io.understudy.aaa.change;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Dictionary;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.packet.Proof;
import io.understudy.aaa.packet.RadiusRequests;
import io.understudy.aaa.policy.Policy;
import io.understudy.aaa.policy.PolicyTables;
import io.understudy.aaa.policy.PolicyTables.DeviceRow;
import io.understudy.aaa.session.Postgres;
import io.understudy.aaa.settings.RadiusKeys;
import io.understudy.aaa.store.RadiusTables;
import io.understudy.part.store.WritableCopy;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.sql.Connection;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.ToIntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Devices that have sessions and take orders on them, two servers and one database. */
@Tag("servers")
class SessionOrdersTest {

    private static final String SECRET = "shared-by-both";

    /** A device on loopback. */
    private static final class Device implements AutoCloseable {
        private final DatagramSocket socket;
        private final List<String> heard = new CopyOnWriteArrayList<>();

        private final List<List<String>> named = new CopyOnWriteArrayList<>();

        /** Always answers the same. */
        Device(String address, int code, int cause) throws IOException {
            this(address, request -> code, request -> cause);
        }

        Device(String address, ToIntFunction<Packet> codes, ToIntFunction<Packet> causes)
                throws IOException {
            socket = new DatagramSocket(new InetSocketAddress(address, 0));
            new Thread(() -> answer(codes, causes)).start();
        }

        private void answer(ToIntFunction<Packet> codes, ToIntFunction<Packet> causes) {
            DatagramPacket datagram = new DatagramPacket(new byte[4096], 4096);
            byte[] secret = SECRET.getBytes(StandardCharsets.UTF_8);
            try {
                while (true) {
                    socket.receive(datagram);
                    Packet request =
                            Packet.read(
                                    ByteBuffer.wrap(datagram.getData(), 0, datagram.getLength()));
                    heard.add(
                            datagram.getAddress().getHostAddress()
                                    + " "
                                    + request.code()
                                    + " "
                                    + Proof.isAccountingOf(request, secret)
                                    + " "
                                    + request.text(Attribute.USER_NAME)
                                    + " "
                                    + request.text(11));
                    named.add(
                            request.attributes().stream()
                                    .map(Dictionary::shown)
                                    .filter(
                                            one ->
                                                    !one.matches(
                                                            "(Event-Timestamp|Message-Authenticator) .*"))
                                    .toList());
                    int code = codes.applyAsInt(request);
                    int cause = causes.applyAsInt(request);
                    if (code != 0) {
                        List<Attribute> why = new ArrayList<>();
                        if (cause != 0) {
                            why.add(
                                    Attribute.of(
                                            101, ByteBuffer.allocate(4).putInt(cause).array()));
                        }
                        byte[] answer = Proof.answer(request, code, why, secret);
                        socket.send(
                                new DatagramPacket(
                                        answer, answer.length, datagram.getSocketAddress()));
                    }
                }
            } catch (Exception e) {
                heard.add("ended");
            }
        }

        @Override
        public void close() {
            socket.close();
        }
    }

    @Test
    void aDeviceIsToldByTheServerThatItKnowsAndItsAnswerComesBackInWords() throws Exception {
        try (Postgres postgres = new Postgres();
                Device willing = new Device("127.0.0.21", Packet.DISCONNECT_ACK, 0);
                Device forgetful = new Device("127.0.0.22", 42, 503);
                Device strict = new Device("127.0.0.23", 45, 501);
                Device silent = new Device("127.0.0.24", 0, 0);
                DatagramChannel known =
                        DatagramChannel.open().bind(new InetSocketAddress("127.0.0.31", 0))) {
            List<Device> devices = List.of(willing, forgetful, strict, silent);
            List<DeviceRow> rows = new ArrayList<>();
            Contacts contacts = new Contacts();
            for (Device device : devices) {
                InetAddress address = device.socket.getLocalAddress();
                rows.add(
                        new DeviceRow(
                                1,
                                address.getHostAddress(),
                                "switch-" + rows.size(),
                                SECRET,
                                null,
                                device.socket.getLocalPort()));
                contacts.heard(address, known);
            }
            Optional<Policy> policy =
                    Optional.of(
                            new Policy(
                                    new PolicyTables(rows, null, null, null, null, null),
                                    ZoneOffset.UTC));
            try (OrderKeeper alpha = keeper(postgres, policy, contacts, "", "alpha");
                    OrderKeeper beta = keeper(postgres, policy, new Contacts(), "", "beta")) {
                alpha.look();
                WritableCopy copy = RadiusTables.writable(postgres::place);
                Connection connection = copy.connect();
                List<Long> orders = new ArrayList<>();
                for (int i = 0; i < devices.size(); i++) {
                    postgres.query(
                            ("INSERT INTO radacct (acctsessionid, acctuniqueid, username,"
                                            + " nasipaddress, acctstarttime) VALUES ('s%1$d',"
                                            + " '%1$d', 'alice', '127.0.0.%2$d', now())")
                                    .formatted(i, 21 + i));
                    orders.add(
                            i == 2
                                    ? SessionOrders.change(
                                            connection, 3, Map.of("Filter-Id", "guests"), "root")
                                    : SessionOrders.end(connection, i + 1, "root"));
                }
                orders.add(SessionOrders.end(connection, 999, "root"));
                connection.commit();
                beta.look();
                alpha.look();
                List<String> answers = new ArrayList<>();
                for (long order : orders) {
                    ChangeAnswer answer = SessionOrders.answer(connection, order).orElseThrow();
                    answers.add(answer.outcome() + ": " + answer.words().replaceAll(" at .*", ""));
                }
                copy.close();
                assertEquals(
                        List.of(
                                "DONE: switch-0 has ended the session",
                                "GONE: switch-1 has no such session any more",
                                "REFUSED: switch-2 refuses: it is set up not to allow it; allow"
                                        + " this server there",
                                "SILENT: switch-3 does not answer",
                                "UNKNOWN_SESSION: there is no such session"),
                        answers);
                assertEquals(List.of("127.0.0.31 40 true alice "), willing.heard);
                assertEquals(List.of("127.0.0.31 43 true alice guests"), strict.heard);
                assertTrue(silent.heard.size() > 1, "a lost packet is sent again");
                assertEquals(
                        "2",
                        postgres.query(
                                "SELECT string_agg(acctuniqueid::int + 1 || '', ' ') FROM radacct"
                                        + " WHERE acctstoptime IS NOT NULL"));

                // An update reopens the session, so the device's answer was wrong.
                postgres.query(
                        "UPDATE radacct SET acctstoptime = NULL; INSERT INTO understudy_session_order (session, maker) VALUES (2, 'root')");
                alpha.look();
                assertEquals(2, forgetful.heard.size());
                assertEquals("0", postgres.query("SELECT count(acctstoptime) FROM radacct"));
            }
        }
    }

    /**
     * Answers with a cause, or with 0 for an ACK, by whether the request has the user's address.
     */
    private static Device picky(String address, int with, int without) throws IOException {
        ToIntFunction<Packet> cause = request -> request.first(8).isPresent() ? with : without;
        return new Device(
                address,
                request -> cause.applyAsInt(request) == 0 ? Packet.DISCONNECT_ACK : 42,
                cause);
    }

    @Test
    void aSessionIsNamedAsItsDeviceNeedsAndEndsOnlyIfTheDeviceCouldHaveFoundIt() throws Exception {
        String chosen =
                "127.0.0.24/30 -> Framed-IPv6-Address, User-Name;"
                        + " 127.0.0.25 -> framed-ip-address, NAS-IP-Address, NAS-Port";
        try (Postgres postgres = new Postgres();
                Device hotspot = picky("127.0.0.20", 0, 503);
                Device hostapd = picky("127.0.0.21", 401, 0);
                Device unwilling = picky("127.0.0.22", 404, 503);
                Device renumbered = picky("127.0.0.23", 503, 0);
                Device unreported = picky("127.0.0.24", 0, 0);
                Device particular = picky("127.0.0.25", 0, 503);
                DatagramChannel known =
                        DatagramChannel.open().bind(new InetSocketAddress("127.0.0.31", 0))) {
            List<DeviceRow> rows = new ArrayList<>();
            Contacts contacts = new Contacts();
            for (Device device :
                    List.of(hotspot, hostapd, unwilling, renumbered, unreported, particular)) {
                InetAddress address = device.socket.getLocalAddress();
                rows.add(
                        new DeviceRow(
                                1,
                                address.getHostAddress(),
                                "nas",
                                SECRET,
                                null,
                                device.socket.getLocalPort()));
                contacts.heard(address, known);
            }
            Policy policy =
                    new Policy(
                            new PolicyTables(rows, null, null, null, null, null), ZoneOffset.UTC);
            try (OrderKeeper alpha =
                    keeper(postgres, Optional.of(policy), contacts, chosen, "alpha")) {
                alpha.look();
                postgres.query(
                        """
                        INSERT INTO radacct (acctsessionid, acctuniqueid, username, nasipaddress,
                            nasportid, framedipaddress, acctstarttime)
                        SELECT 's', i, 'ann', inet '127.0.0.0' + i, '7', '192.0.2.9', now()
                        FROM generate_series(20, 25) i;
                        INSERT INTO understudy_session_order (session, maker)
                        SELECT radacctid, 'root' FROM radacct
                        """);
                byte[] start =
                        new RadiusRequests(new SecureRandom(), SECRET)
                                .accounting(Dictionary.parse("NAS-Identifier", "hall"));
                postgres.query(
                        "INSERT INTO understudy_session_state SELECT radacctid, decode('%s', 'hex'), true, '', '', '', 'NONE', 0 FROM radacct"
                                .formatted(HexFormat.of().formatHex(start)));
                alpha.look();
            }
            assertEquals(
                    "DONE DONE REFUSED DONE NOT_UNDERSTOOD DONE",
                    postgres.query(
                            "SELECT string_agg(outcome, ' ' ORDER BY session) FROM understudy_session_order"));
            assertEquals("0", postgres.query("SELECT count(acctstoptime) FROM radacct"));
            assertEquals(
                    List.of(
                            List.of(
                                    "User-Name = ann",
                                    "Acct-Session-Id = s",
                                    "Framed-IP-Address = 192.0.2.9",
                                    "NAS-Identifier = hall")),
                    hotspot.named);
            assertEquals(List.of(), unreported.named);
            assertEquals(
                    List.of(
                            List.of(
                                    "Framed-IP-Address = 192.0.2.9",
                                    "NAS-IP-Address = 127.0.0.25",
                                    "NAS-Port = 7")),
                    particular.named);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "User-Name, is not like",
        "floor-2 -> User-Name, is no address",
        "10.0.0.1 -> Class, is not one of",
        "10.0.0.1 ->, is not one of",
        "10.0.0.1 -> NAS-IP-Address, names no single session"
    })
    void aWrongChoiceOfAttributesIsRefused(String setting, String problem) {
        String message =
                assertThrows(IllegalArgumentException.class, () -> SessionAttributes.parse(setting))
                        .getMessage();
        assertTrue(
                message.startsWith(RadiusKeys.SESSION_ATTRIBUTES.key())
                        && message.contains(problem),
                message);
    }

    private static OrderKeeper keeper(
            Postgres postgres,
            Optional<Policy> policy,
            Contacts contacts,
            String chosen,
            String node) {
        return new OrderKeeper(
                RadiusTables.writable(postgres::place),
                () -> policy,
                contacts,
                SessionAttributes.parse(chosen),
                new SecureRandom(),
                Clock.systemUTC(),
                node);
    }

    @Test
    void aChangeThatIsNoAttributeIsNamed() {
        String said = "";
        try {
            ChangeRequest.attribute("Colour = blue");
        } catch (IllegalArgumentException e) {
            said = e.getMessage();
        }
        assertEquals("'Colour' is not known here", said);
        assertEquals(
                Dictionary.named("Session-Timeout").orElseThrow().with("60", 0).type(),
                ChangeRequest.attribute("Session-Timeout=60").type());
    }
}
