package io.understudy.aaa.store;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.aaa.policy.Policy;
import io.understudy.aaa.policy.PolicyTables;
import io.understudy.aaa.policy.PolicyTables.MemberRow;
import io.understudy.aaa.policy.UserLimit;
import io.understudy.aaa.policy.UserTable;
import io.understudy.aaa.session.Postgres;
import io.understudy.aaa.settings.RadiusKeys;
import io.understudy.part.health.Health;
import io.understudy.part.settings.PartFile;
import io.understudy.part.store.PartDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Following changes and deleting history, on a real PostgreSQL. */
@Tag("servers")
class StoreWithDatabaseTest {

    private static final String ADD =
            "INSERT INTO radcheck (username, attribute, op, value) VALUES ('%s', 'Cleartext-Password', ':=', '%s');";

    /** No trigger sees this, so only a read of all users finds it. */
    private static final String UNLOGGED =
            "SET session_replication_role = replica;" + ADD.formatted("unlogged", "x");

    private static Postgres postgres;

    @TempDir private Path directory;
    private PartDatabase place;
    private PolicyFollower follower;
    private PolicyTables shared;
    private UserTable users;

    @BeforeAll
    static void startDatabase() throws Exception {
        postgres = new Postgres();
    }

    @AfterAll
    static void stopDatabase() throws IOException {
        postgres.close();
    }

    @BeforeEach
    void loadOneUser() throws SQLException {
        place = postgres.place();
        postgres.query("DROP SCHEMA public CASCADE; CREATE SCHEMA public");
        RadiusTables.writable(postgres::place).connect().close();
        start(100_000);
        change(ADD.formatted("ann", "first"));
    }

    @AfterEach
    void stop() {
        follower.close();
    }

    private void start(int maxUsers) {
        follower =
                new PolicyFollower(
                        () -> place,
                        Optional.empty(),
                        directory.resolve("last-policy"),
                        new UserLimit(maxUsers, 100 << 20),
                        (tables, table) -> {
                            shared = tables;
                            users = table;
                        });
        follower.begin();
    }

    private void restart(int maxUsers) {
        stop();
        users = UserTable.EMPTY;
        start(maxUsers);
    }

    private void change(String sql) throws SQLException {
        postgres.query(sql);
        lookUntilCurrent();
    }

    private void lookUntilCurrent() {
        lookUntil(follower::isUpToDate);
    }

    private void lookUntil(BooleanSupplier condition) {
        await().pollInSameThread()
                .pollDelay(Duration.ZERO)
                .atMost(Duration.ofSeconds(60))
                .until(
                        () -> {
                            follower.look();
                            return condition.getAsBoolean();
                        });
    }

    private String passwords() {
        Set<String> all = new TreeSet<>();
        users.forEach(
                user -> user.checks().forEach(row -> all.add(user.name() + "=" + row.value())));
        return String.join(" ", all);
    }

    @Test
    void everyKindOfStatementIsAppliedWithoutReadingOtherUsers() throws SQLException {
        postgres.query(UNLOGGED);
        change(ADD.formatted("bob", "b") + "UPDATE radcheck SET username = 'anna' WHERE id = 1");
        assertEquals("anna=first bob=b", passwords());
        change(
                "INSERT INTO radcheck VALUES (1, 'anna', 'a', ':=', 'second'), (99, 'cy', 'a', ':=', 'c') ON CONFLICT (id) DO UPDATE SET value = EXCLUDED.value");
        assertEquals("anna=second bob=b cy=c", passwords());
        change(
                "WITH gone AS (DELETE FROM radcheck WHERE id = 99 RETURNING *) INSERT INTO radreply SELECT * FROM gone; DELETE FROM radcheck WHERE username = 'bob'");
        assertEquals(1, users.find("cy").orElseThrow().replies().size());
        assertFalse(users.contains("bob"));
        change(
                "INSERT INTO nas (nasname, shortname, secret) VALUES ('127.0.0.1', 'n', 's'); DELETE FROM radreply WHERE false");
        assertEquals(1, shared.nas().size());
        assertEquals("anna=second", passwords());
    }

    @Test
    void aWriterNeedsNoRightsOnTheLogAndMembershipsNeedNoId() throws SQLException {
        change(
                "ALTER TABLE radusergroup DROP id; CREATE ROLE clerk; GRANT USAGE ON SCHEMA public TO clerk; GRANT INSERT ON radusergroup TO clerk; SET ROLE clerk; INSERT INTO radusergroup VALUES ('ann', 'z', 1), ('ann', 'a', 1), ('ann', 'm', 0)");
        assertEquals(
                List.of("m", "z", "a"),
                users.find("ann").orElseThrow().groups().stream()
                        .map(MemberRow::groupname)
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "TRUNCATE radreply",
                "UPDATE understudy_policy SET version = version + 1",
                "INSERT INTO radreply (username) SELECT 'x' FROM generate_series(0, 20000)",
                "ALTER TABLE radcheck DISABLE TRIGGER ALL; ALTER TABLE radcheck ENABLE TRIGGER ALL",
                "DROP TABLE understudy_policy_change; DROP FUNCTION understudy_log_change CASCADE"
            })
    void whatTheLogCannotTellCausesOneFullRead(String sql) throws SQLException {
        postgres.query(UNLOGGED);
        change(sql);
        assertEquals("ann=first unlogged=x", passwords());
        postgres.query(UNLOGGED.replace("unlogged", "later"));
        change(ADD.formatted("bob", "b"));
        assertEquals("ann=first bob=b unlogged=x", passwords());
    }

    @Test
    void aRestartContinuesFromTheSavedCopyAndThenVerifiesIt() throws SQLException {
        change(ADD.formatted("bob", "b"));
        postgres.query(ADD.formatted("cy", "c") + UNLOGGED);
        restart(10);
        assertEquals("ann=first bob=b", passwords());
        lookUntilCurrent();
        assertEquals("ann=first bob=b cy=c", passwords());
        follower.verify();
        change("DELETE FROM radcheck WHERE username = 'ann'");
        assertEquals("bob=b cy=c unlogged=x", passwords());
    }

    @Test
    void aStandbyIsFollowedButNeverBackwardsUntilItIsPromoted() throws Exception {
        postgres.query(UNLOGGED);
        stop();
        try (Postgres standby = new Postgres(postgres)) {
            place = standby.place();
            postgres.query(ADD.formatted("bob", "b"));
            lookUntil(() -> users.contains("bob"));
            assertEquals("ann=first bob=b", passwords());

            standby.query("ALTER SYSTEM RESET primary_conninfo");
            standby.query("SELECT pg_reload_conf()");
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> standby.query("SELECT pid FROM pg_stat_wal_receiver") == null);
            place = postgres.place();
            change(ADD.formatted("lost", "l"));
            place = standby.place();
            restart(10);
            follower.look();
            assertEquals("ann=first bob=b lost=l", passwords());

            // The other history reaches the same version, as it may after a restore.
            standby.query("SELECT pg_promote()");
            standby.query(ADD.formatted("cy", "c"));
            stop();
            lookUntilCurrent();
            assertEquals("ann=first bob=b cy=c unlogged=x", passwords());
            stop();
        }
    }

    @Test
    void pastTheLimitLoadedUsersStillChangeAndNewOnesWaitForRoom() throws SQLException {
        restart(1);
        change(ADD.formatted("al", "a") + "UPDATE radcheck SET value = 'second' WHERE id = 1");
        restart(1);
        assertEquals("ann=second", passwords());
        assertTrue(users.isPastLimit("al"));
        change("DELETE FROM radcheck WHERE username = 'ann'");
        follower.verify();
        lookUntilCurrent();
        assertEquals("al=a", passwords());
        assertFalse(users.overflows());
    }

    private CapacitySettings settings(String... lines) throws IOException {
        Path file = Files.write(directory.resolve("radius.properties"), List.of(lines));
        return CapacitySettings.read(PartFile.read(file, Map.of(), RadiusKeys.ALL));
    }

    private Health runRetention(String... lines) throws IOException {
        Policy policy = new Policy(shared, ZoneOffset.UTC).withUsers(users);
        Retention retention =
                new Retention(
                        RadiusTables.writable(postgres::place),
                        settings(lines),
                        () -> Optional.of(policy),
                        Clock.systemUTC(),
                        () -> false);
        retention.run();
        retention.run();
        retention.close();
        return retention.health();
    }

    @Test
    void historyIsKeptWithAWarningUntilRetentionIsSet() throws Exception {
        postgres.query(
                """
                CREATE TEMPORARY VIEW ages AS SELECT n, now() - n * interval '1 day' AS at
                    FROM generate_series(1, 6000) n;
                INSERT INTO radpostauth (username, authdate, reason)
                    SELECT 'ann', at, repeat('x', 200) FROM ages;
                INSERT INTO understudy_command
                    SELECT n, at, 'ann', '', NULL, '', '', 1, '', '', '' FROM ages;
                INSERT INTO radacct (acctsessionid, acctuniqueid, username, nasipaddress,
                        acctstarttime, acctstoptime)
                    SELECT n, n, 'ann', '127.0.0.1', '2000-01-01', CASE WHEN n <> 500 THEN at END
                    FROM ages
                """);
        String counts =
                "SELECT concat_ws(' ', (SELECT count(*) FROM radacct), (SELECT count(*) FROM radpostauth), (SELECT count(*) FROM understudy_command))";
        assertEquals(Health.HEALTHY, runRetention());
        assertEquals("6000 6000 6000", postgres.query(counts));

        String warning = "radius.table-warning-mb=1";
        String accounting = "radius.accounting-retention-days=90";
        assertEquals(
                Health.of(
                        Health.Status.DEGRADED,
                        "heard.health-table-large",
                        "radpostauth",
                        1,
                        "radius.login-retention-days"),
                runRetention(warning, accounting, "radius.login-retention-days=off"));
        assertEquals("90 6000 6000", postgres.query(counts), "89 recent sessions and an open one");
        assertEquals(
                Health.HEALTHY,
                runRetention(
                        warning,
                        accounting,
                        "radius.login-retention-days=30",
                        "tacacs.command-retention-days=10"));
        assertEquals("90 29 9", postgres.query(counts));
        assertEquals(
                "radius.login-retention-days takes a number from 1 to 36500, or off",
                assertThrows(
                                IllegalArgumentException.class,
                                () -> settings("radius.login-retention-days=0"))
                        .getMessage());
    }

    @Test
    void sessionsThatCountTowardAQuotaAreKept() throws Exception {
        change(
                """
                INSERT INTO radcheck (username, attribute, op, value) VALUES
                    ('ann', 'Max-Daily-Session', ':=', '60'), ('bob', 'Expire-After', ':=', '60');
                INSERT INTO radusergroup (username, groupname) VALUES ('cy', 'vouchers');
                INSERT INTO radgroupcheck VALUES (1, 'vouchers', 'Max-All-Session', ':=', '60');
                INSERT INTO radacct (acctsessionid, acctuniqueid, username, nasipaddress, acctstoptime)
                    SELECT u, u, u, '127.0.0.1', '2000-01-01'
                    FROM unnest(ARRAY['ann', 'bob', 'cy@campus', 'gone']) u
                """);
        runRetention("radius.accounting-retention-days=90");
        assertEquals(
                "bob cy@campus",
                postgres.query("SELECT string_agg(username, ' ' ORDER BY username) FROM radacct"));
    }

    @Test
    void aServerBehindThePrunedLogMissesNothing() throws Exception {
        postgres.query(
                ADD.formatted("bob", "b")
                        + ADD.formatted("cy", "c")
                        + "UPDATE understudy_policy_change SET made = '2000-01-01'");
        runRetention();
        assertEquals("1", postgres.query("SELECT count(*) FROM understudy_policy_change"));
        lookUntilCurrent();
        assertEquals("ann=first bob=b cy=c", passwords());
    }
}
