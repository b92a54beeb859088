package io.understudy.aaa.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.aaa.journal.AccountingRecord;
import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Dictionary;
import io.understudy.aaa.packet.RadiusRequests;
import io.understudy.aaa.policy.Realms;
import io.understudy.aaa.quota.Usage;
import io.understudy.aaa.quota.UsageRepository;
import io.understudy.aaa.store.RadiusTables;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which rows accounting records lead to, and which reservations they free. */
@Tag("servers")
class SessionMatchingTest {
    private static final Instant NOON = Instant.parse("2026-12-23T12:00:00Z");
    private static final Realms REALMS = Realms.parse("campus.example, CAMPUS");
    private static final String ROWS =
            """
            SELECT string_agg(concat(username, ' ', extract(epoch FROM acctstarttime - at(0))::int,
                '-', extract(epoch FROM acctstoptime - at(0))::int, ' ', coalesce(acctsessiontime, 0)),
                '; ' ORDER BY acctstarttime, username) FROM radacct""";

    private static Postgres postgres;
    private static Connection connection;

    @BeforeAll
    static void start() throws Exception {
        postgres = new Postgres();
        connection = RadiusTables.writable(postgres::place).connect();
        sql(
                "CREATE FUNCTION at(s int) RETURNS timestamptz LANGUAGE sql AS $$ SELECT '"
                        + NOON
                        + "'::timestamptz + s * interval '1 s' $$");
        connection.commit();
    }

    @AfterAll
    static void stop() throws Exception {
        if (postgres != null) {
            postgres.close();
        }
    }

    @AfterEach
    void undo() throws SQLException {
        connection.rollback();
    }

    static Stream<String> cases() throws IOException {
        try (InputStream text = SessionMatchingTest.class.getResourceAsStream("sessions.txt")) {
            return Stream.of(new String(text.readAllBytes(), StandardCharsets.UTF_8).split("\n\n"))
                    .skip(1);
        }
    }

    @ParameterizedTest
    @MethodSource("cases")
    void recordsGiveTheSameRowsInOneBatchAndOneByOne(String text) throws Exception {
        List<String> lines = text.lines().toList();
        for (boolean oneByOne : List.of(true, false)) {
            List<SessionEvent> events = new ArrayList<>();
            for (String line : lines.subList(1, lines.size() - 1)) {
                if (line.startsWith("freeradius")) {
                    inherit((line + " NULL").split(" "));
                } else if (oneByOne) {
                    deliver(line);
                } else {
                    events.add(event(line));
                }
            }
            Delivery.bringEvents(events, new Tables(connection, ZoneOffset.UTC), REALMS);
            assertEquals(lines.get(lines.size() - 1), "=> " + sql(ROWS), lines.get(0));
            undo();
        }
    }

    /** The logins were at the seconds 0, 5 and 20, and the Stop arrives at 10. */
    @ParameterizedTest
    @CsvSource({
        "1, 020000000001, port=1 mac=1, 20",
        "1, 020000000001, mac=1 user=anonymous, 20",
        "1, '', port=1 user=ann@campus.example, 20",
        "1, '', port=1 user=bob, 0 5 20",
        "1, 020000000001, port=1 mac=2, 0 5 20",
        "1, 020000000001, port=2 mac=1, 0 5 20",
        "'', '', user=ann, 5 20"
    })
    void aStopFreesOnlyTheReservationsOfItsSession(
            String port, String station, String client, String left) throws Exception {
        sql(
                ("INSERT INTO understudy_place SELECT 'ann', '127.0.0.1', '%s', '%s', at(s)"
                                + " FROM unnest(ARRAY[0, 5, 20]) s")
                        .formatted(port, station));
        deliver("1 Start " + client);
        deliver("10 Stop time=9 " + client);
        deliver("25 Stop time=9 " + client);
        assertEquals(
                left,
                sql(
                        "SELECT string_agg(extract(epoch FROM since - at(0))::int::text, ' '"
                                + " ORDER BY since) FROM understudy_place"));
    }

    @Test
    void classIsStoredIfTheTableHasItsColumn() throws Exception {
        deliver("0 Start Class=a Framed-Interface-Id=0:0:a:1");
        sql("ALTER TABLE radacct ADD class text");
        deliver("9 Stop time=9 Class=a");
        assertEquals("0x61 0:0:a:1", sql("SELECT class || ' ' || framedinterfaceid FROM radacct"));
    }

    @ParameterizedTest
    @CsvSource({
        "ann@campus.example, campus.example",
        "CAMPUS\\ann, CAMPUS",
        "ann@other,",
        "campus,"
    })
    void onlyALocalRealmIsStored(String user, String realm) throws Exception {
        deliver("0 Start user=" + user);
        assertEquals(realm, sql("SELECT realm FROM radacct"));
    }

    @Test
    void anInheritedPortIsUnescaped() throws Exception {
        inherit("freeradius ann 0 NULL".split(" "));
        sql("UPDATE radacct SET nasportid = 'slot=3D3D0=3D3Bport=3D3D21'");
        deliver("9 Stop time=9");
        assertEquals("slot=0;port=21", sql("SELECT nasportid FROM radacct"));
    }

    enum Style {
        INTERIM,
        WITHOUT_GIGAWORDS,
        STOP_ONLY,
        STOP_START,
        STOP_START_FIXED_TIME
    }

    /** The device repeats records, and loses those that a later one makes up for. */
    @ParameterizedTest
    @EnumSource(Style.class)
    void theCountEqualsWhatTheDevicePassed(Style style) throws Exception {
        boolean cycles = style.name().startsWith("STOP_START");
        for (int seed = 0; seed < 12; seed++) {
            Random random = new Random(seed);
            int at = 3 + random.nextInt(57);
            int reports = 1 + random.nextInt(9);
            long passed = 0;
            deliver("0 Start mac=1");
            for (int i = 1; i <= reports; i++, at += 59 + random.nextInt(3)) {
                long bytes =
                        seed == 0
                                ? 100_000_000
                                : random.nextInt(4) == 0 ? 0 : random.nextInt(2_000_000_000);
                passed += bytes;
                long counter = cycles ? bytes : passed;
                boolean stops = cycles || i == reports;
                String record =
                        (stops ? " Stop Acct-Terminate-Cause=NAS-Request" : " Interim-Update")
                                + " mac=1 time="
                                + (style == Style.STOP_START_FIXED_TIME ? 60 : at)
                                + " Acct-Output-Octets="
                                + (counter & 0xffff_ffffL)
                                + (style == Style.WITHOUT_GIGAWORDS
                                        ? ""
                                        : " Acct-Output-Gigawords=" + (counter >>> 32));
                if (!stops
                        && (style == Style.STOP_ONLY
                                || (style == Style.INTERIM && random.nextBoolean()))) {
                    continue;
                }
                deliver(at + record);
                if (cycles && i < reports && (seed == 0 || random.nextInt(5) > 0)) {
                    deliver(at + " Start mac=1");
                }
                if (random.nextInt(3) == 0) {
                    deliver((at + 1 + random.nextInt(15)) + record);
                }
            }
            Usage usage = UsageRepository.ofUser(connection, "ann", name -> true, Instant.EPOCH);
            String rows = "seed " + seed + ": " + sql(ROWS);
            assertEquals(passed, usage.output(), rows);
            assertTrue(usage.seconds() <= at, rows);
            assertEquals("0", sql("SELECT count(*) FROM radacct WHERE acctstoptime IS NULL"), rows);
            undo();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLongSessionCountsOnlyTheNewPeriodInAnyOrder(boolean inOrder) throws Exception {
        List<String> updates =
                List.of(
                        "43000 Interim-Update time=943000 Acct-Output-Octets=90",
                        "43600 Interim-Update time=943600 Acct-Output-Octets=91");
        deliver(updates.get(inOrder ? 0 : 1));
        deliver(updates.get(inOrder ? 1 : 0));
        assertEquals(
                1,
                UsageRepository.ofUser(connection, "ann", name -> true, NOON.plusSeconds(43_200))
                        .output());
    }

    private static void inherit(String[] words) throws SQLException {
        sql(
                ("INSERT INTO radacct (acctsessionid, acctuniqueid, nasipaddress, username,"
                                + " acctstarttime, acctstoptime) VALUES ('7=231', 'old', '127.0.0.1',"
                                + " '%s', at(%s), at(%s))")
                        .formatted(words[1], words[2], words[3]));
    }

    private static void deliver(String line) throws SQLException, IOException {
        Delivery.bringEvents(List.of(event(line)), new Tables(connection, ZoneOffset.UTC), REALMS);
    }

    private static SessionEvent event(String line) throws IOException {
        List<String> words = List.of(line.split(" "));
        Instant at = NOON.plusSeconds(Long.parseLong(words.get(0)));
        byte[] source = {127, 0, 0, 1};
        Map<String, String> values =
                new HashMap<>(
                        Map.of(
                                "User-Name",
                                "ann",
                                "Acct-Session-Id",
                                "7#1",
                                "Acct-Status-Type",
                                words.get(1)));
        for (String word : words.subList(2, words.size())) {
            String[] pair = word.split("=", 2);
            switch (pair[0]) {
                case "from" -> source[3] = Byte.parseByte(pair[1]);
                case "user" -> values.put("User-Name", pair[1]);
                case "port" -> values.put("NAS-Port", pair[1]);
                case "mac" -> values.put("Calling-Station-Id", "02-00-00-00-00-0" + pair[1]);
                case "time" -> values.put("Acct-Session-Time", pair[1]);
                case "stamped" -> values.put("Event-Timestamp", "" + at.getEpochSecond());
                default -> values.put(pair[0], pair[1]);
            }
        }
        Attribute[] attributes =
                values.keySet().stream()
                        .map(name -> Dictionary.parse(name, values.get(name)))
                        .toArray(Attribute[]::new);
        byte[] packet = new RadiusRequests(new Random(1), "secret").accounting(attributes);
        return SessionEvent.of(new AccountingRecord(at, InetAddress.getByAddress(source), packet))
                .orElseThrow();
    }

    private static String sql(String text) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            return statement.execute(text) && statement.getResultSet().next()
                    ? statement.getResultSet().getString(1)
                    : null;
        }
    }
}
