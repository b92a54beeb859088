package io.understudy.aaa.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.aaa.journal.AccountingRecord;
import io.understudy.aaa.journal.CommandRecord;
import io.understudy.aaa.journal.Journal;
import io.understudy.aaa.journal.LoginRecord;
import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Dictionary;
import io.understudy.aaa.packet.RadiusRequests;
import io.understudy.aaa.policy.Realms;
import io.understudy.aaa.store.RadiusTables;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two servers, one real database, and records in every order. */
@Tag("servers")
class DeliveryTest {

    private static final Instant NOON = Instant.parse("2026-12-23T12:00:00Z");
    private static final Journal.Limits LIMITS = new Journal.Limits(10_000, 1 << 20);

    private static Postgres postgres;

    @TempDir private Path directory;
    private final RadiusRequests requests = new RadiusRequests(new Random(1), "secret");
    private Instant now = NOON;

    @BeforeAll
    static void start() throws Exception {
        postgres = new Postgres();
    }

    @AfterAll
    static void stop() throws Exception {
        if (postgres != null) {
            postgres.close();
        }
    }

    @BeforeEach
    void empty() throws Exception {
        postgres.query("DROP SCHEMA public CASCADE; CREATE SCHEMA public");
    }

    private Journal journal(String node) throws Exception {
        return new Journal(directory.resolve(node), LIMITS);
    }

    private Delivery delivery(Journal journal, String node) {
        return new Delivery(
                journal,
                RadiusTables.writable(postgres::place),
                node,
                Clock.fixed(now, ZoneOffset.UTC),
                Realms.parse(""));
    }

    private static void store(Journal journal, byte[] record) throws Exception {
        CountDownLatch stored = new CountDownLatch(1);
        journal.add(record, stored::countDown);
        stored.await(10, TimeUnit.SECONDS);
    }

    /** Takes attributes as {@code Name=value}. */
    private void account(Journal journal, int second, String... pairs) throws Exception {
        List<Attribute> attributes = new ArrayList<>();
        for (String pair : pairs) {
            String[] parts = pair.split("=", 2);
            attributes.add(Dictionary.named(parts[0]).orElseThrow().with(parts[1], 0));
        }
        AccountingRecord record =
                new AccountingRecord(
                        NOON.plusSeconds(second),
                        InetAddress.getByName("10.0.0.7"),
                        requests.accounting(attributes.toArray(Attribute[]::new)));
        store(journal, record.bytes());
    }

    private void deliver(Journal journal, String node) {
        Delivery delivery = delivery(journal, node);
        delivery.deliver();
        delivery.close();
    }

    private static final String ROWS =
            "SELECT string_agg(concat_ws(' ', username, acctsessionid, acctsessiontime,"
                    + " acctinputoctets, extract(epoch FROM acctstoptime - acctstarttime)::int,"
                    + " acctterminatecause), '; ' ORDER BY acctstarttime) FROM radacct";

    @Test
    void aSessionIsOneRowWhoeverTookItsRecordsAndInWhateverOrder() throws Exception {
        try (Journal alpha = journal("alpha");
                Journal beta = journal("beta")) {
            account(alpha, 0, "Acct-Status-Type=Start", "Acct-Session-Id=7", "User-Name=alice");
            account(
                    beta,
                    602,
                    "Acct-Status-Type=Stop",
                    "Acct-Session-Id=7",
                    "User-Name=alice",
                    "Acct-Session-Time=600",
                    "Acct-Delay-Time=2",
                    "Acct-Input-Octets=900",
                    "Acct-Input-Gigawords=1",
                    "Acct-Terminate-Cause=User-Request");
            account(
                    alpha,
                    300,
                    "Acct-Status-Type=Interim-Update",
                    "Acct-Session-Id=7",
                    "User-Name=alice",
                    "Acct-Session-Time=300",
                    "Acct-Input-Octets=400");
            // Its answer was lost: the other server was asked again.
            account(beta, 1, "Acct-Status-Type=Start", "Acct-Session-Id=7", "User-Name=alice");
            deliver(beta, "beta");
            deliver(alpha, "alpha");
        }
        assertEquals("alice 7 600 4294968196 600 User-Request", postgres.query(ROWS));
    }

    @Test
    void aSilentSessionEndsAndGoesOnWhenItsDeviceSpeaksOfItAgain() throws Exception {
        try (Journal alpha = journal("alpha")) {
            account(alpha, 0, "Acct-Status-Type=Start", "Acct-Session-Id=7", "User-Name=alice");
            account(alpha, 1, "Acct-Status-Type=Start", "Acct-Session-Id=8", "User-Name=bob");
            account(
                    alpha,
                    600,
                    "Acct-Status-Type=Interim-Update",
                    "Acct-Session-Id=7",
                    "Acct-Session-Time=600");
            now = NOON.plusSeconds(2_300);
            deliver(alpha, "alpha");
            assertEquals("alice 7 600 0; bob 8 0 0", postgres.query(ROWS));
            now = NOON.plusSeconds(2_500);
            deliver(alpha, "alpha");
            assertEquals("alice 7 600 0 600 Lost-Service; bob 8 0 0", postgres.query(ROWS));
            account(
                    alpha,
                    2_600,
                    "Acct-Status-Type=Interim-Update",
                    "Acct-Session-Id=7",
                    "Acct-Session-Time=2600");
            now = NOON.plusSeconds(2_600);
            deliver(alpha, "alpha");
            assertEquals("alice 7 2600 0; bob 8 0 0", postgres.query(ROWS));
        }
    }

    @Test
    void theEndOfASessionThatWasGivenUpIsWhenItsDeviceSays() throws Exception {
        try (Journal alpha = journal("alpha")) {
            account(alpha, 0, "Acct-Status-Type=Start", "Acct-Session-Id=7", "User-Name=alice");
            account(
                    alpha,
                    600,
                    "Acct-Status-Type=Interim-Update",
                    "Acct-Session-Id=7",
                    "Acct-Session-Time=600");
            now = NOON.plusSeconds(2_500);
            deliver(alpha, "alpha");
            account(
                    alpha,
                    3_000,
                    "Acct-Status-Type=Stop",
                    "Acct-Session-Id=7",
                    "Acct-Session-Time=3000",
                    "Acct-Terminate-Cause=User-Request");
            deliver(alpha, "alpha");
        }
        assertEquals("alice 7 3000 0 3000 User-Request", postgres.query(ROWS));
    }

    @Test
    void whatAdministratorsTypeIsThereToBeSearched() throws Exception {
        try (Journal alpha = journal("alpha")) {
            store(
                    alpha,
                    new CommandRecord(
                                    NOON,
                                    CommandRecord.Kind.REFUSED,
                                    "eve",
                                    "switch-1",
                                    "10.0.0.7",
                                    "tty1",
                                    "10.0.0.99",
                                    15,
                                    "reload\0 now",
                                    "alpha")
                            .bytes());
            deliver(alpha, "alpha");
        }
        assertEquals(
                "REFUSED eve switch-1 10.0.0.7/32 tty1 10.0.0.99 15 reload\ufffd now alpha",
                postgres.query(
                        "SELECT concat_ws(' ', kind, username, device, address::text, port,"
                                + " station, level, command, node) FROM understudy_command"));
    }

    @Test
    void aNumberThatADeviceUsesAgainIsAnotherSession() throws Exception {
        try (Journal alpha = journal("alpha")) {
            account(alpha, 0, "Acct-Status-Type=Start", "Acct-Session-Id=1", "User-Name=alice");
            account(
                    alpha,
                    3000,
                    "Acct-Status-Type=Interim-Update",
                    "Acct-Session-Id=1",
                    "User-Name=alice",
                    "Acct-Session-Time=3000");
            account(alpha, 4000, "Acct-Status-Type=Start", "Acct-Session-Id=1", "User-Name=bob");
            account(alpha, 5000, "Acct-Status-Type=Accounting-On");
            deliver(alpha, "alpha");
        }
        assertEquals(
                "alice 1 3000 0 3000 NAS-Reboot; bob 1 0 0 1000 NAS-Reboot", postgres.query(ROWS));
    }

    /** Access points are often set up with one name for all. */
    @Test
    void devicesOfOneNameHaveSessionsOfTheirOwn() throws Exception {
        try (Journal alpha = journal("alpha")) {
            for (String[] one : new String[][] {{"10.0.0.8", "alice"}, {"10.0.0.9", "bob"}}) {
                account(
                        alpha,
                        0,
                        "Acct-Status-Type=Start",
                        "Acct-Session-Id=1",
                        "NAS-Identifier=ap",
                        "NAS-IP-Address=" + one[0],
                        "User-Name=" + one[1]);
            }
            deliver(alpha, "alpha");
        }
        assertEquals(
                "10.0.0.8 alice; 10.0.0.9 bob",
                postgres.query(
                        "SELECT string_agg(host(nasipaddress) || ' ' || username, '; '"
                                + " ORDER BY username) FROM radacct"));
    }

    @Test
    void aDatabaseThatIsReplacedByAnOlderCopyIsGivenWhatItLacks() throws Exception {
        try (Journal alpha = journal("alpha")) {
            account(alpha, 0, "Acct-Status-Type=Start", "Acct-Session-Id=1", "User-Name=alice");
            deliver(alpha, "alpha");
            postgres.query(
                    "CREATE TABLE old_acct AS TABLE radacct;"
                            + " CREATE TABLE old_journal AS TABLE understudy_journal");
            account(alpha, 10, "Acct-Status-Type=Start", "Acct-Session-Id=2", "User-Name=bob");
            store(alpha, login("bob\0", "10.0.0.7").bytes());
            deliver(alpha, "alpha");
            postgres.query(
                    "DELETE FROM radacct; INSERT INTO radacct TABLE old_acct;"
                            + " DELETE FROM radpostauth; DELETE FROM understudy_journal;"
                            + " INSERT INTO understudy_journal TABLE old_journal");
            deliver(alpha, "alpha");
            deliver(alpha, "alpha");
        }
        assertEquals("alice 1 0 0; bob 2 0 0", postgres.query(ROWS));
        assertEquals(
                "1 the password is wrong",
                postgres.query("SELECT count(*) || ' ' || min(reason) FROM radpostauth"));
    }

    @Test
    void aHostThatWasSetBackIsReadFromTheBeginning() throws Exception {
        try (Journal alpha = journal("alpha")) {
            account(alpha, 0, "Acct-Status-Type=Start", "Acct-Session-Id=1", "User-Name=alice");
            deliver(alpha, "alpha");
            postgres.query("UPDATE understudy_journal SET position = 1000000");
            account(alpha, 9, "Acct-Status-Type=Start", "Acct-Session-Id=2", "User-Name=bob");
            deliver(alpha, "alpha");
        }
        assertEquals("alice 1 0 0; bob 2 0 0", postgres.query(ROWS));
        assertEquals("t", postgres.query("SELECT position < 1000 FROM understudy_journal"));
    }

    @Test
    void aRecordThatTheDatabaseRefusesHoldsUpNoOther() throws Exception {
        try (Journal alpha = journal("alpha")) {
            deliver(alpha, "alpha");
            postgres.query("ALTER TABLE radacct ALTER nasportid TYPE varchar(4)");
            for (int i = 0; i < 7; i++) {
                account(
                        alpha,
                        i,
                        "Acct-Status-Type=Start",
                        "Acct-Session-Id=" + i,
                        "User-Name=user",
                        "NAS-Port-Id=" + (i == 4 ? "GigabitEthernet1/0/4" : "ge" + i));
            }
            store(alpha, login("carol", "fe80::1%2").bytes());
            deliver(alpha, "alpha");
        }
        assertEquals(
                "ge0 ge1 ge2 ge3 ge5 ge6",
                postgres.query(
                        "SELECT string_agg(nasportid, ' ' ORDER BY nasportid) FROM radacct"));
        assertEquals("fe80::1", postgres.query("SELECT host(nasipaddress) FROM radpostauth"));
    }

    /** Up to 3.0.17 it had no columns for IPv6. */
    @Test
    void theTablesOfAnOlderFreeRadiusAreTakenOver() throws Exception {
        try (Journal alpha = journal("alpha")) {
            deliver(alpha, "alpha");
            postgres.query(
                    "ALTER TABLE radacct DROP framedipv6address, DROP framedipv6prefix,"
                            + " DROP framedinterfaceid, DROP delegatedipv6prefix;"
                            + " DROP FUNCTION understudy_policy_changed CASCADE;"
                            + " DROP INDEX radpostauth_refused;"
                            + " DROP FUNCTION understudy_person, understudy_station CASCADE;"
                            + " DO $$ DECLARE name text; BEGIN FOR name IN SELECT tablename"
                            + " FROM pg_tables WHERE tablename LIKE 'understudy_%' LOOP"
                            + " EXECUTE 'DROP TABLE ' || name || ' CASCADE'; END LOOP; END $$");
            account(alpha, 0, "Acct-Status-Type=Start", "Acct-Session-Id=1", "User-Name=alice");
            deliver(alpha, "alpha");
        }
        assertEquals("alice 1 0 0", postgres.query(ROWS));
    }

    @Test
    void whoMayChangeUsersNeedsNoOtherRight() throws Exception {
        try (Journal alpha = journal("alpha")) {
            deliver(alpha, "alpha");
        }
        String next = postgres.query("SELECT version + 1 FROM understudy_policy");
        postgres.query(
                "CREATE ROLE clerk; GRANT USAGE ON SCHEMA public TO clerk;"
                        + " GRANT INSERT ON radcheck TO clerk;"
                        + " GRANT USAGE ON SEQUENCE radcheck_id_seq TO clerk; SET ROLE clerk;"
                        + " CREATE TEMPORARY TABLE understudy_policy (version bigint);"
                        + " INSERT INTO radcheck (username) VALUES ('alice')");
        assertEquals(next, postgres.query("SELECT version FROM understudy_policy"));
    }

    private static LoginRecord login(String user, String address) {
        return new LoginRecord(
                NOON,
                false,
                user,
                "PAP",
                "",
                "switch-1",
                address,
                "",
                "the password is wrong",
                "radcheck 1",
                "alpha");
    }

    @Test
    void recordsWaitForADatabaseThatIsAway() throws Exception {
        try (Journal alpha = journal("alpha")) {
            Delivery delivery = delivery(alpha, "alpha");
            account(alpha, 0, "Acct-Status-Type=Start", "Acct-Session-Id=1", "User-Name=alice");
            delivery.deliver();
            postgres.kill();
            account(alpha, 9, "Acct-Status-Type=Start", "Acct-Session-Id=2", "User-Name=bob");
            delivery.deliver();
            postgres.start();
            delivery.deliver();
            delivery.close();
        }
        assertEquals("alice 1 0 0; bob 2 0 0", postgres.query(ROWS));
    }
}
