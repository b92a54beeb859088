package io.understudy.aaa.server;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.aaa.packet.Dictionary;
import io.understudy.aaa.packet.RadiusRequests;
import io.understudy.aaa.query.OnDemandIndex;
import io.understudy.aaa.quota.UsageRepository;
import io.understudy.aaa.session.Postgres;
import io.understudy.aaa.store.RadiusTables;
import io.understudy.part.store.BoundSql;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The time of a login with two quotas, with a small and a large {@code radacct}. Each user has 100
 * sessions, spread over the table. {@code -Dunderstudy.accounting-rows=N} sets the large size.
 */
@Tag("servers")
@Tag("slow")
@Tag("campaign")
class QuotaBenchmarkTest {
    private static final int SESSIONS_PER_USER = 100;
    private static final int USERS_MEASURED = 500;
    private static final int LOGINS = 5_000;

    /** Sessions follow one another over 400 days, each user's in turn. */
    private static final String SESSIONS =
            """
            INSERT INTO radacct (acctsessionid, acctuniqueid, username, nasipaddress, acctstarttime,
                acctupdatetime, acctstoptime, acctsessiontime, acctinputoctets, acctoutputoctets)
            SELECT i, i, 'user' || i %% %2$d, '127.0.0.1', t - interval '1 h', t, t, 3600, 1000, 9000
            FROM generate_series(1, %1$d) i, LATERAL (
                SELECT now() - (%1$d - i) / %1$d::float * interval '400 days') s (t)
            """;

    /** Loading is faster without the indexes that only writes and the console use. */
    private static final String PREPARE =
            """
            ALTER TABLE radacct DROP CONSTRAINT radacct_acctuniqueid_key;
            DROP INDEX radacct_by_session, radacct_by_user;
            INSERT INTO nas (nasname, shortname, secret) VALUES ('127.0.0.1', 'hotspot', '%s');
            INSERT INTO radcheck (username, attribute, op, value)
                SELECT 'user' || i, 'Cleartext-Password', ':=', 'secret' FROM generate_series(0, %2$d) i;
            INSERT INTO radusergroup (username, groupname) SELECT 'user' || i, 'plan' FROM generate_series(0, %2$d) i;
            INSERT INTO radgroupcheck (groupname, attribute, op, value) VALUES
                ('plan', 'Max-Monthly-Session', '=', '1000000'),
                ('plan', 'Max-All-Octets', '=', '3000000 -> Mikrotik-Total-Limit')
            """;

    private final RadiusRequests requests = new RadiusRequests(new Random(1), RadiusHere.SECRET);

    @Test
    void aLoginReadsOnlyItsUsersSessions(@TempDir Path directory) throws Exception {
        for (int rows :
                List.of(
                        USERS_MEASURED * SESSIONS_PER_USER,
                        Integer.getInteger("understudy.accounting-rows", 10_000_000))) {
            try (Postgres postgres = new Postgres()) {
                load(postgres, rows);
                assertEquals(SESSIONS_PER_USER, rowsReadPerLogin(postgres));
                String settings =
                        "database.addresses=%s\ndatabase.name=radius\ndatabase.user=radius\n"
                                .formatted(postgres.place().addresses());
                try (RadiusHere server =
                        new RadiusHere(
                                Files.createTempDirectory(directory, "server"),
                                "",
                                1_000_000,
                                settings)) {
                    await().atMost(Duration.ofMinutes(2)).until(() -> logIn(server, 0));
                    measure(server, rows + " rows, first logins", USERS_MEASURED);
                    measure(server, rows + " rows, warming up", LOGINS);
                    measure(server, rows + " rows", LOGINS);
                }
            }
        }
    }

    private static void load(Postgres postgres, int rows) throws SQLException {
        long start = System.nanoTime();
        RadiusTables.writable(postgres::place).connect().close();
        postgres.query(PREPARE.formatted(RadiusHere.SECRET, USERS_MEASURED));
        postgres.query(SESSIONS.formatted(rows, rows / SESSIONS_PER_USER));
        OnDemandIndex index = UsageRepository.index();
        index.request();
        index.build(RadiusTables.writable(postgres::place));
        System.out.printf(
                "%d rows: loaded and indexed in %d s%n",
                rows, TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start));
    }

    /** Repeats the query until PostgreSQL may have settled on a generic plan. */
    private static long rowsReadPerLogin(Postgres postgres) throws SQLException {
        int queries = 20;
        String read =
                "SELECT seq_tup_read + idx_tup_fetch FROM pg_stat_xact_user_tables WHERE relname = 'radacct'";
        try (Connection connection = RadiusTables.writable(postgres::place).connect()) {
            for (int i = 1; i <= queries; i++) {
                UsageRepository.ofUser(connection, "user" + i, name -> true, Instant.EPOCH);
            }
            return BoundSql.number(connection, read) / queries;
        }
    }

    private void measure(RadiusHere server, String what, int logins) throws Exception {
        long[] nanos = new long[logins];
        for (int i = 0; i < logins; i++) {
            long start = System.nanoTime();
            assertTrue(logIn(server, i % USERS_MEASURED));
            nanos[i] = System.nanoTime() - start;
        }
        Arrays.sort(nanos);
        System.out.printf(
                "%s: median %.2f ms, 99th percentile %.2f ms%n",
                what, nanos[logins / 2] / 1e6, nanos[logins * 99 / 100] / 1e6);
    }

    /** Returns whether the user is accepted with the right remainder. */
    private boolean logIn(RadiusHere server, int user) throws Exception {
        byte[] authenticator = requests.authenticator();
        byte[] request =
                requests.login(
                        true,
                        authenticator,
                        Dictionary.parse("User-Name", "user" + user),
                        requests.password("secret", authenticator));
        return server.ask(request).stream()
                .flatMap(answer -> answer.attributes().stream())
                .map(Dictionary::shown)
                .anyMatch("Mikrotik-Total-Limit = 2000000"::equals);
    }
}
