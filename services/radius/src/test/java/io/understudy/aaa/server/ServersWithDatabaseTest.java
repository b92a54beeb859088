package io.understudy.aaa.server;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Dictionary;
import io.understudy.aaa.packet.MalformedPacketException;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.packet.RadiusRequests;
import io.understudy.aaa.session.Postgres;
import io.understudy.aaa.tacacs.TacacsClient;
import io.understudy.part.store.PartDatabase;
import io.understudy.testsupport.FreePorts;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two servers as processes of their own, one PostgreSQL, and a device that knows both. */
@Tag("servers")
@Tag("full")
class ServersWithDatabaseTest {

    private static final String SECRET = "between-us";
    private static final int RECORDS = 10_000;
    private static final int KILLS = 10;
    private static final int DEVICES = 16;
    private static final long LIMIT = TimeUnit.SECONDS.toNanos(60);

    @TempDir private Path directory;
    private final List<RadiusProcess> servers = new ArrayList<>();
    private final int[] ports = new int[6];
    private Postgres postgres;

    @BeforeEach
    void start() throws Exception {
        postgres = new Postgres();
        Files.writeString(
                directory.resolve("key"), "MDEyMzQ1Njc4OTAxMjM0NTY3ODkwMTIzNDU2Nzg5MDE=\n");
        for (int i = 0; i < ports.length; i++) {
            ports[i] = FreePorts.next();
        }
        for (int i = 0; i < 2; i++) {
            Path settings = directory.resolve("node" + i);
            PartDatabase place = postgres.place();
            Files.writeString(
                    settings,
                    """
                    node.name=node%1$d
                    radius.addresses=127.0.0.1
                    radius.auth-port=%2$d
                    radius.acct-port=%3$d
                    tacacs.port=%7$d
                    radius.key-file=key
                    radius.encrypt-secrets=all
                    database.addresses=%4$s
                    database.name=%5$s
                    database.user=%6$s
                    data.directory=data%1$d
                    """
                            .formatted(
                                    i,
                                    ports[2 * i],
                                    ports[2 * i + 1],
                                    place.addresses(),
                                    place.database(),
                                    place.user(),
                                    ports[4 + i]));
            servers.add(new RadiusProcess(settings, "-XX:TieredStopAtLevel=1", "-Xmx128m"));
        }
        until("1", "SELECT count(*) FROM pg_tables WHERE tablename = 'understudy_journal'");
    }

    @AfterEach
    void stop() throws Exception {
        for (RadiusProcess server : servers) {
            server.kill();
        }
        if (postgres != null) {
            postgres.close();
        }
    }

    private void until(String wanted, String query) throws Exception {
        long end = System.nanoTime() + LIMIT;
        String found = postgres.query(query);
        while (!wanted.equals(found) && System.nanoTime() < end) {
            TimeUnit.MILLISECONDS.sleep(100);
            found = postgres.query(query);
        }
        assertEquals(wanted, found, query + "\n" + logs());
    }

    private String logs() throws IOException {
        return servers.get(0).log() + servers.get(1).log();
    }

    private void addDevice() throws Exception {
        postgres.query(
                "INSERT INTO nas (nasname, shortname, secret) VALUES"
                        + " ('127.0.0.1', 'switch-1', '"
                        + SECRET
                        + "')");
    }

    /** A device that asks its servers in turn until one answers. */
    private final class Device implements AutoCloseable {

        private final DatagramSocket socket =
                new DatagramSocket(0, InetAddress.getLoopbackAddress());
        private final RadiusRequests requests;
        private final Random random;

        Device(long seed) throws IOException {
            requests = new RadiusRequests(new Random(seed), SECRET);
            random = new Random(seed);
            socket.setSoTimeout(250);
        }

        void awaitAccepted(String user) {
            for (int port : new int[] {ports[0], ports[2]}) {
                await().atMost(LIMIT, TimeUnit.NANOSECONDS)
                        .until(() -> login(user, "right", port).code() == Packet.ACCESS_ACCEPT);
            }
        }

        Packet ask(byte[] request, int... servers) throws Exception {
            long end = System.nanoTime() + LIMIT;
            for (int i = 0; System.nanoTime() < end; i++) {
                int port = servers[i % servers.length];
                socket.send(
                        new DatagramPacket(
                                request, request.length, InetAddress.getLoopbackAddress(), port));
                Packet answer = answer(request);
                if (answer != null) {
                    return answer;
                }
            }
            throw new IOException("no answer\n" + logs());
        }

        private Packet answer(byte[] request) throws IOException, MalformedPacketException {
            DatagramPacket datagram = new DatagramPacket(new byte[5000], 5000);
            try {
                Packet answer;
                do {
                    socket.receive(datagram);
                    answer =
                            Packet.read(
                                    ByteBuffer.wrap(datagram.getData(), 0, datagram.getLength()));
                } while (!requests.isAnswered(request, answer));
                return answer;
            } catch (SocketTimeoutException e) {
                return null;
            }
        }

        Packet login(String user, String password, int port) throws Exception {
            byte[] authenticator = new byte[16];
            random.nextBytes(authenticator);
            return ask(
                    requests.login(
                            true,
                            authenticator,
                            RadiusRequests.text(Attribute.USER_NAME, user),
                            requests.password(password, authenticator)),
                    port);
        }

        /** Sends the only record of a session, so that no other one makes up for it. */
        void record(int number) throws Exception {
            int first = random.nextInt(2);
            List<Attribute> record = new ArrayList<>();
            record.add(of("Acct-Status-Type", number % 2 == 0 ? "Start" : "Stop"));
            record.add(of("Acct-Session-Id", "s" + number));
            if (number % 2 != 0) {
                record.add(of("Acct-Session-Time", "7"));
                record.add(of("Acct-Output-Octets", Integer.toString(number)));
            }
            ask(
                    requests.accounting(record.toArray(Attribute[]::new)),
                    ports[1 + 2 * first],
                    ports[3 - 2 * first]);
        }

        void account(String kind, String id, String user, int seconds, int port) throws Exception {
            ask(
                    requests.accounting(
                            of("Acct-Status-Type", kind),
                            of("Acct-Session-Id", id),
                            of("User-Name", user),
                            of("Acct-Session-Time", Integer.toString(seconds)),
                            of("Acct-Input-Octets", Integer.toString(seconds * 10)),
                            of("Acct-Output-Octets", Integer.toString(seconds * 100))),
                    port);
        }

        private Attribute of(String name, String value) {
            return Dictionary.named(name).orElseThrow().with(value, 0);
        }

        @Override
        public void close() {
            socket.close();
        }
    }

    @Test
    void loginsGoOnWithoutTheDatabaseAlsoAfterAStart() throws Exception {
        addDevice();
        postgres.query(
                "INSERT INTO radcheck (username, attribute, op, value)"
                        + " VALUES ('alice', 'Cleartext-Password', ':=', 'right');"
                        + " INSERT INTO radreply (username, attribute, op, value) VALUES"
                        + " ('alice', 'Service-Type', '=', 'NAS-Prompt-User'),"
                        + " ('alice', 'Shell-Command', '+=', 'allow show *')");
        until("1", "SELECT count(*) FROM nas WHERE secret LIKE 'sealed:1:%'");
        try (Device device = new Device(1)) {
            device.awaitAccepted("alice");
            // A server uses a change before it saves it, but saves it before it reads the next.
            postgres.query(
                    "INSERT INTO radcheck (username, attribute, op, value)"
                            + " VALUES ('bob', 'Cleartext-Password', ':=', 'right')");
            device.awaitAccepted("bob");
            until("t", "SELECT count(*) > 0 FROM radpostauth WHERE reply = 'Access-Accept'");
            postgres.kill();
            assertEquals(Packet.ACCESS_ACCEPT, device.login("alice", "right", ports[0]).code());
            servers.get(0).kill();
            servers.get(0).start();
            assertEquals(Packet.ACCESS_ACCEPT, device.login("alice", "right", ports[0]).code());
            assertEquals(Packet.ACCESS_REJECT, device.login("alice", "wrong", ports[0]).code());
        }
        for (int port : new int[] {ports[4], ports[5]}) {
            TacacsClient device = new TacacsClient(port, SECRET, new Random(port));
            assertEquals(
                    List.of(true, false, true, false),
                    List.of(
                            device.logIn("alice", "right"),
                            device.logIn("alice", "wrong"),
                            device.mayType("alice", "show"),
                            device.mayType("alice", "reload")));
        }
        postgres.start();
        until("3", "SELECT count(*) FROM radpostauth WHERE reason = 'the password is wrong'");
        until("2", "SELECT count(*) FROM understudy_command WHERE command = 'reload'");
    }

    /**
     * The questions of daloRADIUS's reports, in PostgreSQL's words: they know FreeRADIUS's tables
     * and columns only.
     */
    @Test
    void reportsOfOtherToolsSayWhoWasLoggedIn() throws Exception {
        addDevice();
        postgres.query(
                "INSERT INTO radcheck (username, attribute, op, value) VALUES"
                        + " ('alice', 'Cleartext-Password', ':=', 'right'),"
                        + " ('bob', 'Cleartext-Password', ':=', 'right')");
        try (Device device = new Device(3)) {
            device.awaitAccepted("bob");
            assertEquals(Packet.ACCESS_ACCEPT, device.login("alice", "right", ports[0]).code());
            assertEquals(Packet.ACCESS_REJECT, device.login("alice", "wrong", ports[2]).code());
            device.account("Start", "1", "alice", 0, ports[1]);
            device.account("Stop", "1", "alice", 40, ports[3]);
            device.account("Stop", "2", "alice", 600, ports[1]);
            device.account("Start", "3", "alice", 0, ports[3]);
            device.account("Stop", "4", "bob", 30, ports[3]);
        }
        String online =
                "SELECT string_agg(a.username || ' at ' || n.shortname, ', ') FROM radacct a"
                        + " LEFT JOIN nas n ON n.nasname = host(a.nasipaddress)"
                        + " WHERE a.acctstoptime IS NULL";
        until("4", "SELECT count(*) FROM radacct");
        until("alice at switch-1", online);
        assertEquals(
                "3 sessions, 640 s, 1 open",
                postgres.query(
                        "SELECT count(radacctid) || ' sessions, ' || sum(acctsessiontime) || ' s, '"
                                + " || count(*) FILTER (WHERE acctstoptime IS NULL) || ' open'"
                                + " FROM radacct WHERE username = 'alice'"
                                + " AND acctstarttime > (now() - interval '1 day')::date"
                                + " AND acctstarttime < (now() + interval '1 day')::date"));
        assertEquals(
                "alice 640 s 6400 up 64000 down, bob 30 s 300 up 3000 down",
                postgres.query(
                        "SELECT string_agg(concat_ws(' ', username, time, 's', up, 'up', down,"
                                + " 'down'), ', ' ORDER BY time DESC) FROM (SELECT username,"
                                + " sum(acctsessiontime) AS time, sum(acctinputoctets) AS up,"
                                + " sum(acctoutputoctets) AS down, max(acctstoptime) FROM radacct"
                                + " WHERE acctstoptime IS NOT NULL GROUP BY username) AS top"));
        String last =
                "SELECT string_agg(reply, ', ' ORDER BY authdate DESC) FROM radpostauth"
                        + " WHERE username LIKE '%alice%' AND authdate BETWEEN now() - interval"
                        + " '1 day' AND now() + interval '1 day' AND pass IS NULL";
        until("Access-Reject, Access-Accept", last);
    }

    @Test
    void eachOfTenThousandAnsweredRecordsIsThereOnceAfterTenKills() throws Exception {
        addDevice();
        AtomicInteger taken = new AtomicInteger();
        ExecutorService devices = Executors.newFixedThreadPool(DEVICES);
        try {
            List<Future<Void>> done = new ArrayList<>();
            // Without a limit the other server would take all records while one starts.
            Semaphore allowed = new Semaphore(0);
            for (int seed = 0; seed < DEVICES; seed++) {
                Device device = new Device(seed);
                done.add(devices.submit(() -> send(device, allowed, taken)));
            }
            Random random = new Random(7);
            int share = RECORDS / KILLS;
            for (int kill = 0; kill < KILLS; kill++) {
                int moment = kill * share + DEVICES + random.nextInt(share / 2);
                allowed.release(share);
                long end = System.nanoTime() + LIMIT;
                while (taken.get() < moment && System.nanoTime() < end) {
                    TimeUnit.MILLISECONDS.sleep(1);
                }
                RadiusProcess server = servers.get(random.nextInt(2));
                server.kill();
                server.start();
                server.awaitReady(LIMIT);
            }
            allowed.release(DEVICES);
            for (Future<Void> one : done) {
                one.get();
            }
        } finally {
            devices.shutdownNow();
        }
        long ended = RECORDS / 2;
        until(
                RECORDS + " " + RECORDS + " " + ended + " " + ended * ended,
                "SELECT concat_ws(' ', count(*), count(DISTINCT acctsessionid),"
                        + " count(acctstoptime), sum(acctoutputoctets)) FROM radacct");
    }

    private static Void send(Device device, Semaphore allowed, AtomicInteger taken)
            throws Exception {
        try (device) {
            while (true) {
                allowed.acquire();
                int number = taken.getAndIncrement();
                if (number >= RECORDS) {
                    return null;
                }
                device.record(number);
            }
        }
    }
}
