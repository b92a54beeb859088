package io.understudy.aaa.change;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Dictionary;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.packet.Proof;
import io.understudy.aaa.policy.Policy;
import io.understudy.aaa.policy.PolicyTables;
import io.understudy.aaa.policy.PolicyTables.DeviceRow;
import io.understudy.aaa.session.Postgres;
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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Devices that have sessions and take orders on them, two servers and one database. */
@Tag("servers")
class SessionOrdersTest {

    private static final String SECRET = "shared-by-both";

    /** A device on loopback that always answers the same. */
    private static final class Device implements AutoCloseable {
        private final DatagramSocket socket;
        private final List<String> heard = new CopyOnWriteArrayList<>();

        Device(String address, int code, int cause) throws IOException {
            socket = new DatagramSocket(new InetSocketAddress(address, 0));
            new Thread(() -> answer(code, cause)).start();
        }

        private void answer(int code, int cause) {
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
            try (OrderKeeper alpha = keeper(postgres, policy, contacts, "alpha");
                    OrderKeeper beta = keeper(postgres, policy, new Contacts(), "beta")) {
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
            }
        }
    }

    private static OrderKeeper keeper(
            Postgres postgres, Optional<Policy> policy, Contacts contacts, String node) {
        return new OrderKeeper(
                RadiusTables.writable(postgres::place),
                () -> policy,
                contacts,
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
