package io.understudy.aaa.server;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.understudy.aaa.login.LoginReasons;
import io.understudy.aaa.login.LoginVerdict;
import io.understudy.aaa.login.LoginVerdict.Outcome;
import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Dictionary;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.packet.RadiusRequests;
import io.understudy.aaa.policy.LoginTerms;
import io.understudy.aaa.policy.PoolType;
import io.understudy.aaa.policy.Quota;
import io.understudy.aaa.policy.QuotaType;
import io.understudy.aaa.pool.PoolClient;
import io.understudy.aaa.session.Postgres;
import io.understudy.part.store.PartDatabase;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The pools and quotas of two servers on one PostgreSQL. */
@Tag("servers")
class PoolsAndQuotasTest {
    private static final String FIRST = "Framed-IP-Address = 192.0.2.1";
    private static final String FULL = "POOL_FULL";
    private static final Duration LEASE = Duration.ofDays(1);
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    private static Postgres postgres;
    private static TermsEnforcer alpha;
    private static TermsEnforcer beta;

    @BeforeAll
    static void start() throws Exception {
        postgres = new Postgres();
        alpha = new TermsEnforcer(postgres::place, LEASE, DEADLINE, Optional.empty());
        beta = new TermsEnforcer(postgres::place, LEASE, DEADLINE, Optional.empty());
        alpha.maintain();
    }

    @AfterAll
    static void stop() throws IOException {
        alpha.close();
        beta.close();
        postgres.close();
    }

    @BeforeEach
    void onePoolWithOneAddress() throws SQLException {
        postgres.query(
                "DELETE FROM radippool; DELETE FROM understudy_pool_lease; DELETE FROM radacct");
        addAddresses("vpn", 1);
    }

    @Test
    void concurrentLoginsOnBothServersAndOverlappingPoolsShareNoAddress() throws Exception {
        addAddresses("vpn", 60);
        addAddresses("other", 60);
        List<CompletableFuture<LoginVerdict>> asked =
                IntStream.range(0, 80)
                        .mapToObj(
                                i ->
                                        (i % 2 == 0 ? alpha : beta)
                                                .assignAddress(
                                                        withPool(i % 3 == 0 ? "other" : "vpn"),
                                                        client("u" + i)))
                        .toList();
        List<String> addresses =
                asked.stream()
                        .map(one -> shown(one.join()))
                        .filter(one -> !one.equals(FULL))
                        .toList();
        assertEquals(60, addresses.size());
        assertEquals(60, Set.copyOf(addresses).size());
    }

    @Test
    void anAddressIsFreeAfterTheStopOfItsOwnSession() throws Exception {
        assertEquals(FIRST, address(alpha, "ann"));
        startSession("ann");
        assertEquals(FULL, address(beta, "bob"));
        stopSessions("User-Request");
        assertEquals(FIRST, address(beta, "bob"));
        assertEquals(FULL, address(alpha, "ann"));
    }

    @Test
    void aLoginGetsAnAddressAndTwoPrefixesThatStayTakenWhileItsSessionLasts() throws Exception {
        postgres.query(
                "INSERT INTO radippool (pool_name, framedipaddress, expiry_time) VALUES ('vpn', '2001:db8:0:100::/56', '2000-01-01'), ('vpn', '2001:db8:0:200::/56', '2000-01-02')");
        LoginVerdict all = withPools(PoolType.values());
        String given =
                FIRST
                        + ", Framed-IPv6-Prefix = 2001:db8:0:100:0:0:0:0/56, Delegated-IPv6-Prefix = 2001:db8:0:200:0:0:0:0/56";
        assertEquals(given, shown(alpha.assignAddress(all, client("ann")).join()));
        assertEquals(given, shown(beta.assignAddress(all, client("ann")).join()));

        startSession("ann");
        postgres.query(
                "UPDATE radacct SET framedipv6prefix = '2001:db8:0:100::/56', delegatedipv6prefix = '2001:db8:0:200::/56'; DELETE FROM understudy_pool_lease; UPDATE radippool SET expiry_time = '2000-01-01'");
        LoginVerdict delegated = withPools(PoolType.DELEGATED_PREFIX);
        assertEquals(FULL, shown(beta.assignAddress(delegated, client("bob")).join()));
        postgres.query("UPDATE radacct SET delegatedipv6prefix = NULL");
        assertEquals(
                "Delegated-IPv6-Prefix = 2001:db8:0:200:0:0:0:0/56",
                shown(beta.assignAddress(delegated, client("bob")).join()));
    }

    private static LoginVerdict withPools(PoolType... types) {
        return accepted(
                new LoginTerms(
                        List.of(),
                        Optional.empty(),
                        Stream.of(types)
                                .map(type -> new LoginTerms.Pool(type, "vpn", ""))
                                .toList()));
    }

    @Test
    void theLateStopOfThePreviousSessionDoesNotEndARenewedLease() throws Exception {
        assertEquals(FIRST, address(alpha, "ann"));
        assertEquals(FIRST, address(beta, "ann"));
        startSession("ann");
        stopSessions("User-Request");
        assertEquals(FULL, address(beta, "bob"));
    }

    @Test
    void aRediallingClientGetsItsUnusedAddressAgain() throws Exception {
        addAddresses("vpn", 3);
        String own = dial(alpha, 7, "a1");
        assertEquals(own, dial(beta, 7, "a2"));
        assertEquals(own, dial(alpha, 7, "a3"));
        assertNotEquals(own, address(beta, "bob"));
    }

    @Test
    void aSecondSessionOnOnePortGetsAnotherAddressAndEachKeepsItsOwn() throws Exception {
        assertEquals(FIRST, dial(alpha, 7, "1"));
        addAddresses("vpn", 2);
        startSession("modem");
        String second = "Framed-IP-Address = 192.0.2.2";
        assertEquals(second, dial(alpha, 7, "2"));
        assertEquals(second, dial(beta, 7, "2"));
        assertEquals(FIRST, dial(beta, 7, "1"));
    }

    @Test
    void aSessionThatHasNotReportedItsAddressYetKeepsIt() throws Exception {
        assertEquals(FIRST, dial(alpha, 7, "1"));
        startSession("modem");
        postgres.query("UPDATE radacct SET framedipaddress = NULL");
        assertEquals(FULL, dial(alpha, 7, "2"));

        addSession("earlier", "now", 0);
        postgres.query(
                "UPDATE radacct SET acctstoptime = now() - interval '1 h', acctinterval = 60 WHERE username = 'earlier'");
        ageLeases();
        assertEquals(FULL, address(beta, "bob"));
    }

    @Test
    void aLeaseOfAnEarlierReleaseStaysWithItsSession() throws Exception {
        assertEquals(FIRST, dial(alpha, 7, "1"));
        postgres.query("UPDATE radippool SET pool_key = left(md5('7/1'), 30)");
        assertEquals(FIRST, dial(beta, 7, "1"));
    }

    @ParameterizedTest
    @CsvSource({
        "acctinterval = 0, true",
        "'acctstoptime = now() - interval ''1 h'', acctinterval = 600', true",
        "'acctstoptime = now() - interval ''1 h'', acctinterval = 0', false",
        "nasipaddress = '127.0.0.2', false",
        "framedipaddress = '198.51.100.1', false"
    })
    void anUnconfirmedLeaseEndsOnlyIfItsDeviceReportsRunningSessionsOfThePool(
            String otherSession, boolean ends) throws Exception {
        assertEquals(FIRST, dial(alpha, 7, "a1"));
        postgres.query(
                "INSERT INTO radippool (pool_name, framedipaddress, expiry_time) VALUES ('vpn', '192.0.2.2', now() + interval '1 day')");
        startSession("other");
        postgres.query("UPDATE radacct SET framedipaddress = '192.0.2.2'");
        postgres.query("UPDATE radacct SET " + otherSession);
        assertEquals(FULL, address(beta, "bob"));
        ageLeases();
        assertEquals(ends ? FIRST : FULL, address(beta, "bob"));
    }

    @Test
    void aConfirmedLeaseDoesNotEnd() throws Exception {
        assertEquals(FIRST, dial(alpha, 7, "1"));
        startSession("modem");
        ageLeases();
        assertEquals(FULL, address(beta, "bob"));
        assertEquals("1", postgres.query("SELECT count(*) FROM understudy_pool_lease"));
    }

    private static void ageLeases() throws SQLException {
        postgres.query("UPDATE understudy_pool_lease SET granted = granted - interval '6 min'");
    }

    private static String dial(TermsEnforcer server, int port, String session) {
        Packet login =
                new Packet(
                        1,
                        0,
                        new byte[20],
                        List.of(
                                Dictionary.parse("Calling-Station-Id", "02:00:00:00:00:01"),
                                Dictionary.parse("NAS-Port", Integer.toString(port)),
                                Dictionary.parse("Acct-Session-Id", session)));
        PoolClient client = PoolClient.of("modem", login, InetAddress.getLoopbackAddress());
        return shown(server.assignAddress(withPool("vpn"), client).join());
    }

    @Test
    void anOpenOrSilentSessionKeepsItsAddressWithoutALease() throws Exception {
        startSession("ann");
        assertEquals(FULL, address(beta, "bob"));
        stopSessions("Lost-Service");
        assertEquals(FULL, address(beta, "bob"));
        postgres.query("UPDATE radacct SET acctstoptime = now() - interval '25 h'");
        assertEquals(FIRST, address(beta, "bob"));
    }

    @Test
    void leasesOfFreeRadiusAndOfThisServerBothHoldUntilTheyExpire() throws Exception {
        postgres.query("UPDATE radippool SET expiry_time = now() + interval '2 h'");
        assertEquals(FULL, address(alpha, "ann"));
        postgres.query("UPDATE radippool SET expiry_time = DEFAULT");
        assertEquals(FIRST, address(alpha, "ann"));
        postgres.query("UPDATE radippool SET expiry_time = DEFAULT");
        assertEquals(FULL, address(beta, "bob"));
        postgres.query("UPDATE understudy_pool_lease SET expires = now()");
        assertEquals(FIRST, address(beta, "bob"));
    }

    @Test
    void withoutTheDatabaseNoAddressIsGivenAndQuotasAllowAShortSession() throws Exception {
        AtomicReference<PartDatabase> place = new AtomicReference<>(postgres.place());
        try (TermsEnforcer server =
                new TermsEnforcer(place::get, LEASE, DEADLINE, Optional.empty())) {
            assertEquals(FIRST, address(server, "ann"));
            addAddresses("vpn", 2);
            place.set(
                    new PartDatabase(
                            postgres.place().addresses(), "missing", "radius", "", "test"));
            assertEquals("UNKNOWN", address(server, "bob"));
            assertEquals("Session-Timeout = 900", timeLeft(server, QuotaType.Period.DAY, 7200));
            place.set(postgres.place());
            assertEquals("Framed-IP-Address = 192.0.2.2", address(server, "bob"));
        }
    }

    @Test
    void aLeaseThatTheStandbyHasNotConfirmedIsNotSent() throws Exception {
        String cancel =
                "SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'";
        assertEquals(FIRST, address(alpha, "ann"));
        requireStandby("absent");
        try {
            // PostgreSQL applies the setting a moment later.
            await().atMost(DEADLINE)
                    .until(
                            () -> {
                                CompletableFuture<LoginVerdict> asked =
                                        alpha.assignAddress(withPool("vpn"), client("ann"));
                                await().atMost(DEADLINE)
                                        .until(
                                                () ->
                                                        asked.isDone()
                                                                || postgres.query(cancel) != null);
                                return asked.join().outcome() == Outcome.UNKNOWN;
                            });
        } finally {
            requireStandby("");
        }
    }

    @Test
    void anUnknownPoolAcceptsWithoutAnAddressAndSaysSo() {
        LoginVerdict verdict = alpha.assignAddress(withPool("typo"), client("ann")).join();
        assertEquals("", shown(verdict));
        assertEquals("NO_POOL", LoginReasons.read(verdict.why(), true).code());
    }

    @ParameterizedTest
    @CsvSource({"198.51.100.7, 0, false", "198.51.100.7, 5, true", "02-00-00-00-00-01, 0, true"})
    void twoLoginsAreOneClientOnlyIfTheyNameTheConnection(
            String station, String port, boolean same) {
        List<Attribute> attributes =
                List.of(
                        Dictionary.parse("Calling-Station-Id", station),
                        Dictionary.parse("NAS-Port", port));
        byte[] other = new byte[20];
        other[4] = 1;
        InetAddress nas = InetAddress.getLoopbackAddress();
        assertEquals(
                same,
                PoolClient.of("ann", new Packet(1, 0, new byte[20], attributes), nas)
                        .equals(PoolClient.of("ann", new Packet(1, 0, other, attributes), nas)));
    }

    @ParameterizedTest
    @CsvSource({
        "DAY, 1000, Session-Timeout = 300",
        "DAY, 700, QUOTA",
        "TOTAL, 5000, Session-Timeout = 700",
        "SINCE_FIRST_LOGIN, 50000, Session-Timeout = 3200"
    })
    void aQuotaCountsTheUsersSessionsWithinItsPeriod(
            QuotaType.Period period, int limit, String expected) throws Exception {
        addSession("ann", "2026-12-22T23:00Z", 4200);
        addSession("ann@campus", "2026-12-23T09:00Z", 100);
        addSession("ann@elsewhere", "2026-12-01T09:00Z", 50);
        assertEquals(expected, timeLeft(alpha, period, limit));
    }

    @Test
    void aRunningServerAppliesRealmProfileQuotaAndPool(@TempDir Path directory) throws Exception {
        postgres.query(
                """
                INSERT INTO nas (nasname, shortname, secret) VALUES ('127.0.0.1', 'vpn', '%s');
                INSERT INTO radcheck (username, attribute, op, value) VALUES ('ann', 'Auth-Type', ':=', 'Accept');
                INSERT INTO radusergroup (username, groupname) VALUES ('DEFAULT', 'all');
                INSERT INTO radgroupcheck (groupname, attribute, op, value) VALUES
                    ('all', 'Client-IP-Address', '==', '127.0.0.1'),
                    ('all', 'Pool-Name', ':=', 'vpn'), ('all', 'Max-All-Session', ':=', '500')
                """
                        .formatted(RadiusHere.SECRET));
        addSession("CAMPUS\\ann", "2020-01-01", 100);
        postgres.query("UPDATE radacct SET framedipaddress = NULL");
        String settings =
                """
                radius.realms=campus
                radius.default-profile=DEFAULT
                database.addresses=%s
                database.name=radius
                database.user=radius
                """
                        .formatted(postgres.place().addresses());
        RadiusRequests requests = new RadiusRequests(new Random(1), RadiusHere.SECRET);
        try (RadiusHere server = new RadiusHere(directory, "", 5_000, settings)) {
            await().atMost(DEADLINE)
                    .until(
                            () ->
                                    server
                                            .ask(
                                                    requests.login(
                                                            true,
                                                            requests.authenticator(),
                                                            Dictionary.parse(
                                                                    "User-Name", "ann@campus"),
                                                            Dictionary.parse(
                                                                    "Calling-Station-Id",
                                                                    "02-00-00-00-00-01")))
                                            .stream()
                                            .flatMap(answer -> answer.attributes().stream())
                                            .map(Dictionary::shown)
                                            .toList(),
                            reply -> reply.containsAll(List.of(FIRST, "Session-Timeout = 400")));
            await().atMost(DEADLINE)
                    .until(
                            () ->
                                    postgres.query(
                                            "SELECT count(*) FROM pg_index WHERE indisvalid AND indexrelid::regclass::text"
                                                    + " IN ('radacct_by_person_and_end', 'radacct_by_framed_address')"),
                            "2"::equals);
        }
    }

    @Test
    void aPolicyFileRejectsAPoolUnlessTheUserHasAFixedAddress() {
        assertEquals("NEEDS_DATABASE", shown(TermsEnforcer.withoutDatabase(withPool("vpn"))));
        assertEquals(
                FIRST,
                shown(
                        TermsEnforcer.withoutDatabase(
                                withPool("vpn")
                                        .withUsual(
                                                Dictionary.parse(
                                                        "Framed-IP-Address", "192.0.2.1")))));
    }

    private static void requireStandby(String name) throws SQLException {
        postgres.query("ALTER SYSTEM SET synchronous_standby_names = '" + name + "'");
        postgres.query("SELECT pg_reload_conf()");
    }

    private static void addAddresses(String pool, int count) throws SQLException {
        postgres.query(
                "INSERT INTO radippool (pool_name, framedipaddress) SELECT '"
                        + pool
                        + "', inet '192.0.2.0' + generate_series(1, "
                        + count
                        + ")");
    }

    private static void startSession(String user) throws SQLException {
        addSession(user, "now", 0);
    }

    private static void addSession(String user, String start, int seconds) throws SQLException {
        postgres.query(
                """
                INSERT INTO radacct (acctsessionid, acctuniqueid, username, nasipaddress,
                    framedipaddress, acctstarttime, acctsessiontime)
                VALUES ('1', '%1$s', '%1$s', '127.0.0.1', '192.0.2.1', '%2$s', %3$s)
                """
                        .formatted(user, start, seconds));
    }

    private static void stopSessions(String cause) throws SQLException {
        postgres.query(
                "UPDATE radacct SET acctstoptime = now(), acctterminatecause = '" + cause + "'");
    }

    private static String address(TermsEnforcer server, String user) {
        return shown(server.assignAddress(withPool("vpn"), client(user)).join());
    }

    private static String timeLeft(TermsEnforcer server, QuotaType.Period period, int limit) {
        LoginTerms terms =
                new LoginTerms(
                        List.of(
                                new Quota(
                                        new QuotaType(QuotaType.Measure.TIME, period),
                                        limit,
                                        Optional.empty(),
                                        "")),
                        Optional.empty(),
                        List.of());
        return shown(
                server.checkQuotas(
                                accepted(terms),
                                "ann",
                                Set.of("ann", "ann@campus")::contains,
                                ZonedDateTime.parse("2026-12-23T12:00Z"))
                        .join());
    }

    private static PoolClient client(String user) {
        return new PoolClient(user, "127.0.0.1", "1", "", "");
    }

    private static LoginVerdict withPool(String pool) {
        return accepted(
                new LoginTerms(
                        List.of(),
                        Optional.empty(),
                        List.of(new LoginTerms.Pool(PoolType.ADDRESS, pool, ""))));
    }

    private static LoginVerdict accepted(LoginTerms terms) {
        return new LoginVerdict(Outcome.ACCEPTED, "", "", List.of(), Optional.empty(), terms);
    }

    private static String shown(LoginVerdict verdict) {
        return switch (verdict.outcome()) {
            case ACCEPTED ->
                    verdict.answer().stream()
                            .map(Dictionary::shown)
                            .collect(Collectors.joining(", "));
            case REFUSED -> LoginReasons.read(verdict.why(), false).code();
            default -> verdict.outcome().name();
        };
    }
}
