package io.understudy.aaa.place;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Dictionary;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.packet.RadiusRequests;
import io.understudy.aaa.session.Postgres;
import io.understudy.aaa.store.RadiusTables;
import io.understudy.part.store.PartDatabase;
import io.understudy.testsupport.FreePorts;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Two servers that give places to the same users, with one database. */
@Tag("servers")
class SessionPlacesTest {

    private static Postgres postgres;

    private final List<SessionPlaces> servers = new ArrayList<>();
    private final RadiusRequests requests = new RadiusRequests(new Random(1), "secret");

    @BeforeAll
    static void start() throws Exception {
        postgres = new Postgres();
        RadiusTables.writable(postgres::place).connect().close();
    }

    @AfterAll
    static void stop() throws Exception {
        if (postgres != null) {
            postgres.close();
        }
    }

    @BeforeEach
    void open() throws Exception {
        postgres.query("TRUNCATE radacct, radpostauth, understudy_place");
        for (int i = 0; i < 2; i++) {
            servers.add(server(postgres.place()));
        }
    }

    @AfterEach
    void close() {
        servers.forEach(SessionPlaces::close);
    }

    private static SessionPlaces server(PartDatabase place) {
        return new SessionPlaces(RadiusTables.writable(() -> place), Clock.systemUTC());
    }

    private CompletableFuture<PlaceAnswer> ask(
            SessionPlaces server, int most, String port, String station) throws Exception {
        List<Attribute> attributes = new ArrayList<>();
        attributes.add(of("User-Name", "alice"));
        attributes.add(of("NAS-IP-Address", "10.0.0.9"));
        attributes.add(of("NAS-Port-Type", "Ethernet"));
        attributes.add(of("NAS-Port-Id", port));
        attributes.add(of("Calling-Station-Id", station));
        byte[] login = requests.login(true, new byte[16], attributes.toArray(new Attribute[0]));
        CompletableFuture<PlaceAnswer> answer = new CompletableFuture<>();
        server.ask(
                new PlaceWish(
                        "alice",
                        name -> name.endsWith("alice"),
                        most,
                        Packet.read(ByteBuffer.wrap(login)),
                        InetAddress.getLoopbackAddress()),
                answer::complete);
        return answer;
    }

    private static Attribute of(String name, String value) {
        return Dictionary.named(name).orElseThrow().with(value, 0);
    }

    @Test
    void loginsAtTheSameMomentOnBothServersGetAsManyPlacesAsThereAre() throws Exception {
        List<CompletableFuture<PlaceAnswer>> answers = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            answers.add(ask(servers.get(i % 2), 3, "port " + i, "02-00-00-00-00-" + (10 + i)));
        }
        int free = 0;
        for (CompletableFuture<PlaceAnswer> answer : answers) {
            free += answer.get(10, TimeUnit.SECONDS).free() ? 1 : 0;
        }
        assertEquals(3, free);
    }

    /** The login comes from port 7 of 10.0.0.9, and from the station 02-00-00-00-00-07. */
    @ParameterizedTest
    @CsvSource({
        "a session elsewhere,                   10.0.0.8, 3, 020000000003, 0,   , false",
        "the same station at another device,    10.0.0.8, 3, 0200.0000.0007, 0, , true",
        "another station at the same port,      10.0.0.9, 7, 020000000003, 0,   , true",
        "the same port of another device,       10.0.0.8, 7, 020000000003, 0,   , false",
        "silence after updates every minute,    10.0.0.8, 3, 020000000003, 300, 60, true",
        "two lost updates,                      10.0.0.8, 3, 020000000003, 1300, 600, false",
        "hours without any updates,             10.0.0.8, 3, 020000000003, 80000, , false",
        "a device silent for more than a day,   10.0.0.8, 3, 020000000003, 90000, , true"
    })
    void aUsersOwnDeadSessionTakesNoPlace(
            String what,
            String device,
            String port,
            String station,
            int silence,
            Integer interval,
            boolean free)
            throws Exception {
        postgres.query(
                ("INSERT INTO radacct (acctsessionid, acctuniqueid, username, nasipaddress,"
                                + " nasportid, nasporttype, callingstationid, acctstarttime,"
                                + " acctupdatetime, acctinterval) VALUES ('1', '1', 'CORP\\alice',"
                                + " '%s', '%s', 'Ethernet', '%s', now() - interval '200 days',"
                                + " now() - interval '%d s', %s)")
                        .formatted(device, port, station, silence, interval));
        PlaceAnswer answer =
                ask(servers.get(0), 1, "7", "02-00-00-00-00-07").get(10, TimeUnit.SECONDS);
        assertEquals(free, answer.free(), what + ": " + answer.why());
        assertEquals(
                free
                        ? ""
                        : "all of the user's 1 sessions at once are taken, one at "
                                + device
                                + ", port "
                                + port
                                + ", from 020000000003",
                answer.why());
    }

    /**
     * Days may pass on a device that sends no updates: what it does otherwise shows that it lives.
     */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "INSERT INTO radpostauth (username, reply, authdate, nasipaddress)"
                        + " VALUES ('bob', 'Access-Accept', now() - interval '5 h', '10.0.0.8')",
                "INSERT INTO radacct (acctsessionid, acctuniqueid, username, nasipaddress,"
                        + " acctstarttime, acctupdatetime) VALUES ('2', '2', 'bob', '10.0.0.8',"
                        + " now() - interval '5 h', now() - interval '5 h')"
            })
    void aSessionOfADeviceThatStillLogsOthersInKeepsItsPlace(String sign) throws Exception {
        postgres.query(
                "INSERT INTO radacct (acctsessionid, acctuniqueid, username, nasipaddress,"
                        + " acctstarttime, acctupdatetime) VALUES ('1', '1', 'alice', '10.0.0.8',"
                        + " now() - interval '9 days', now() - interval '9 days')");
        assertTrue(isFree(1), "nothing is heard of its device");
        postgres.query("TRUNCATE understudy_place");
        postgres.query(sign);
        assertFalse(isFree(0), "the other server has looked at the device before");
    }

    private boolean isFree(int server) throws Exception {
        return ask(servers.get(server), 1, "7", "02-00-00-00-00-07")
                .get(10, TimeUnit.SECONDS)
                .free();
    }

    @Test
    void aLimitOfNoSessionsLetsNobodyIn() throws Exception {
        PlaceAnswer answer =
                ask(servers.get(0), 0, "7", "02-00-00-00-00-07").get(10, TimeUnit.SECONDS);
        assertEquals(
                new PlaceAnswer(false, "all of the user's 0 sessions at once are taken"), answer);
    }

    @Test
    void anEndedSessionLeavesItsPlaceAlsoIfItsEndComesLate() throws Exception {
        postgres.query(
                "INSERT INTO radacct (acctsessionid, acctuniqueid, username, nasipaddress,"
                        + " acctstarttime) VALUES ('1', '1', 'alice', '10.0.0.8', now())");
        CompletableFuture<PlaceAnswer> answer = ask(servers.get(0), 1, "7", "02-00-00-00-00-07");
        TimeUnit.MILLISECONDS.sleep(100);
        postgres.query("UPDATE radacct SET acctstoptime = now()");
        assertTrue(answer.get(10, TimeUnit.SECONDS).free());
    }

    @Test
    void withoutADatabaseEverybodyHasAPlaceAndTheRecordSaysWhy() throws Exception {
        int nobody = FreePorts.next();
        try (SessionPlaces alone =
                server(new PartDatabase("127.0.0.1:" + nobody, "radius", "radius", "", "test"))) {
            for (int i = 0; i < 3; i++) {
                PlaceAnswer answer =
                        ask(alone, 1, "port " + i, "02-00-00-00-00-0" + i)
                                .get(10, TimeUnit.SECONDS);
                assertEquals(new PlaceAnswer(true, SessionPlaces.UNKNOWN), answer);
            }
        }
    }
}
