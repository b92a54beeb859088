package io.understudy.aaa.pool;

import io.understudy.aaa.policy.LoginTerms;
import io.understudy.aaa.policy.PoolType;
import io.understudy.aaa.query.OnDemandIndex;
import io.understudy.part.store.BoundSql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Leases IPv4 addresses and IPv6 prefixes from {@code radippool}. Invariants:
 *
 * <ol>
 *   <li>Allocations hold one database lock, and use the database's clock.
 *   <li>An address has one lease, however many pools list it.
 *   <li>An address that accounting shows in use goes to no other client, even without a lease.
 *   <li>A lease ends early only by the end of a session that cannot be an earlier lease's, or if no
 *       session follows it on a device that reports its sessions' addresses.
 * </ol>
 */
public final class PoolRepository {
    private static final long LOCK = 0x1dea_ab02L;
    private static final Pattern HOLDS = Pattern.compile("\\{holds ([\\w.]+)}");

    private static final String CREATE_POOLS =
            """
            CREATE TABLE radippool (
                id bigserial PRIMARY KEY,
                pool_name text NOT NULL,
                framedipaddress inet NOT NULL,
                nasipaddress text NOT NULL DEFAULT '',
                pool_key text NOT NULL DEFAULT '',
                calledstationid text NOT NULL DEFAULT '',
                callingstationid text NOT NULL DEFAULT '',
                expiry_time timestamp(0) NOT NULL DEFAULT '2000-01-01',
                username text DEFAULT '');
            CREATE INDEX ON radippool (pool_name, expiry_time);
            CREATE INDEX ON radippool (framedipaddress);
            CREATE INDEX ON radippool (nasipaddress, pool_key)
            """;

    /** {@code last_session} is the highest radacctid at the time, or null for a renewal. */
    private static final String CREATE_LEASES =
            """
            CREATE TABLE understudy_pool_lease (
                address inet PRIMARY KEY,
                granted timestamptz NOT NULL,
                expires timestamptz NOT NULL,
                last_session bigint)
            """;

    /** A session that was closed for missing updates may still be there. */
    private static final String SESSIONS =
            """
            SELECT FROM radacct s WHERE {holds p.framedipaddress} AND (s.acctstoptime IS NULL OR s.acctterminatecause = 'Lost-Service'
                    AND s.acctstoptime > now() - ? * interval '1 s')
            """;

    private static final String LEASE =
            "SELECT FROM understudy_pool_lease l WHERE l.address = p.framedipaddress AND l.expires > now()";

    /** Accounting trusts a device's clock within five minutes. */
    static final String ENDED =
            """
            EXISTS (SELECT FROM radacct s WHERE {holds l.address}
                AND s.acctstoptime > l.granted - interval '5 min'
                AND (s.acctstoptime > l.granted + interval '10 min'
                    OR s.radacctid > l.last_session
                        AND s.acctstarttime > l.granted - interval '5 min') OFFSET 0)
            """;

    /** The column is text, and empty in a row that was never leased. */
    private static final String NAS =
            "CASE WHEN p.nasipaddress ~ '^[0-9a-f]*[.:][0-9a-f.:]+$' THEN p.nasipaddress::inet END";

    /** A session of the lease's holder whose address accounting has not reported yet. */
    private static final String UNADDRESSED =
            """
            SELECT FROM radacct s WHERE s.nasipaddress = %s
                AND s.acctstoptime IS NULL AND {reported} IS NULL
                AND s.acctstarttime > (SELECT l.granted - interval '5 min'
                    FROM understudy_pool_lease l WHERE l.address = p.framedipaddress)
                AND coalesce(s.callingstationid, '') IN ('', p.callingstationid)
            """
                    .formatted(NAS);

    /**
     * Finds the client's lease, unless another of its sessions uses the address. Of several, that
     * of the login's own session comes first.
     */
    private static final String FIND_OWN =
            """
            SELECT abbrev(framedipaddress), EXISTS (%1$s) OR EXISTS (%2$s AND NOT %3$s)
            FROM radippool p, (SELECT ?::text AS id) login
            WHERE pool_name = ? AND nasipaddress = ? AND pool_key IN (?, ?)
                AND username = ? AND callingstationid = ? AND {usable}
                AND NOT EXISTS (%1$s AND (s.callingstationid NOT IN ('', p.callingstationid)
                    OR login.id NOT IN ('', s.acctsessionid)))
                AND NOT (login.id <> '' AND EXISTS (%4$s AND s.acctsessionid <> login.id))
            ORDER BY EXISTS (%1$s) DESC, expiry_time DESC LIMIT 1 FOR UPDATE OF p
            """
                    .formatted(SESSIONS, LEASE, ENDED, UNADDRESSED);

    /** Takes the longest unused address. Those skipped as in use move to the end of the line. */
    private static final String FIND_FREE =
            """
            WITH free AS (
                SELECT pool_name, framedipaddress, expiry_time FROM radippool p
                WHERE pool_name = ? AND expiry_time <= localtimestamp(0)
                    AND {usable}
                    AND NOT EXISTS (%s OFFSET 0) AND NOT EXISTS (%s OFFSET 0)
                ORDER BY expiry_time LIMIT 1 FOR UPDATE),
            skipped AS (
                UPDATE radippool SET expiry_time = localtimestamp(0)
                WHERE pool_name = (SELECT pool_name FROM free)
                    AND expiry_time < (SELECT expiry_time FROM free))
            SELECT abbrev(framedipaddress), false FROM free
            """
                    .formatted(LEASE, SESSIONS);

    private static final String RELEASE =
            """
            WITH released AS (
                DELETE FROM understudy_pool_lease l USING radippool p
                WHERE p.pool_name = ? AND l.address = p.framedipaddress AND l.expires > now()
                    AND %s RETURNING address)
            UPDATE radippool SET expiry_time = localtimestamp(0)
            WHERE framedipaddress IN (SELECT address FROM released)
            """
                    .formatted(ENDED);

    /**
     * Ends leases that no session has followed. A session in the pool that is open, or recently had
     * updates, proves that the device would have reported one; some send nothing before the Stop.
     */
    private static final String RELEASE_UNCONFIRMED =
            """
            WITH reporting AS (
                SELECT DISTINCT s.nasipaddress FROM radippool p JOIN radacct s ON {holds p.framedipaddress}
                WHERE p.pool_name = ? AND (s.acctstoptime IS NULL
                    OR s.acctstoptime > now() - interval '1 day' AND s.acctinterval > 0)),
            released AS (
                DELETE FROM understudy_pool_lease l USING radippool p
                WHERE p.pool_name = ? AND l.address = p.framedipaddress AND l.expires > now()
                    AND l.granted < now() - interval '5 min'
                    AND %s IN (SELECT nasipaddress FROM reporting)
                    AND NOT EXISTS (%s OFFSET 0) AND NOT EXISTS (%s OFFSET 0) RETURNING address)
            UPDATE radippool SET expiry_time = localtimestamp(0)
            WHERE framedipaddress IN (SELECT address FROM released)
            """
                    .formatted(NAS, SESSIONS, UNADDRESSED);

    private static final String GRANT =
            """
            WITH lease AS (
                INSERT INTO understudy_pool_lease VALUES (?::inet, now(), now() + ? * interval '1 s',
                    CASE WHEN NOT ? THEN (SELECT coalesce(max(radacctid), 0) FROM radacct) END)
                ON CONFLICT (address) DO UPDATE SET granted = EXCLUDED.granted,
                    expires = EXCLUDED.expires, last_session = EXCLUDED.last_session
                RETURNING address, expires)
            UPDATE radippool SET expiry_time = lease.expires, nasipaddress = ?, pool_key = ?,
                username = ?, callingstationid = ?
            FROM lease WHERE framedipaddress = lease.address
            """;

    private final long leaseSeconds;

    /**
     * The result of an allocation.
     *
     * @param address empty if none is free
     */
    public record Allocation(boolean poolExists, Optional<String> address) {}

    /** With a renewal, the Stop of the client's previous session may still arrive. */
    private record Candidate(String address, boolean renewal) {
        static Candidate of(ResultSet row) throws SQLException {
            return new Candidate(row.getString(1), row.getBoolean(2));
        }
    }

    /**
     * @param lease how long an address stays reserved without any accounting
     */
    public PoolRepository(Duration lease) {
        leaseSeconds = lease.toSeconds();
    }

    /** Returns the index that the queries need. */
    public static OnDemandIndex index() {
        return new OnDemandIndex(
                "radacct_by_framed_address",
                "(framedipaddress, acctstoptime) WHERE framedipaddress IS NOT NULL");
    }

    /** Returns the indexes that the queries for prefixes need. */
    public static List<OnDemandIndex> prefixIndexes() {
        return Stream.of("framedipv6prefix", "delegatedipv6prefix")
                .map(
                        column ->
                                new OnDemandIndex(
                                        "radacct_by_" + column,
                                        "(%1$s, acctstoptime) WHERE %1$s IS NOT NULL"
                                                .formatted(column)))
                .toList();
    }

    /**
     * Fills in the parts of a statement that depend on the type of pool. A prefix is in use
     * whichever attribute reports it.
     */
    static String sql(String template, PoolType type) {
        boolean address = type == PoolType.ADDRESS;
        String column =
                switch (type) {
                    case ADDRESS -> "s.framedipaddress";
                    case FRAMED_PREFIX -> "s.framedipv6prefix";
                    case DELEGATED_PREFIX -> "s.delegatedipv6prefix";
                };
        return HOLDS.matcher(template)
                .replaceAll(
                        address
                                ? "s.framedipaddress = $1"
                                : "(s.framedipv6prefix = $1 OR s.delegatedipv6prefix = $1)")
                .replace("{reported}", column)
                .replace(
                        "{usable}",
                        address
                                ? "text(framedipaddress) LIKE '%.%/32'"
                                : "text(framedipaddress) LIKE '%:%' AND masklen(framedipaddress) < 128");
    }

    /**
     * Takes the pools' lock and creates the missing tables; the caller commits. This is not a
     * schema migration, because the older node of a rolling upgrade refuses a newer schema.
     */
    public static void createTables(Connection connection) throws SQLException {
        BoundSql.number(connection, "SELECT 1 FROM pg_advisory_xact_lock(?)", LOCK);
        create(connection, "radippool", CREATE_POOLS);
        create(connection, "understudy_pool_lease", CREATE_LEASES);
    }

    private static void create(Connection connection, String table, String sql)
            throws SQLException {
        if (BoundSql.number(connection, "SELECT count(to_regclass(?))", table) == 0) {
            BoundSql.change(connection, sql);
        }
    }

    /** Leases an address, which must not be sent before the caller has committed. */
    public Allocation allocate(Connection connection, LoginTerms.Pool named, PoolClient client)
            throws SQLException {
        String pool = named.name();
        PoolType type = named.type();
        createTables(connection);
        Optional<Candidate> found =
                BoundSql.first(
                        connection,
                        sql(FIND_OWN, type),
                        Candidate::of,
                        leaseSeconds,
                        client.session(),
                        pool,
                        client.nas(),
                        client.key(),
                        client.formerKey(),
                        client.user(),
                        client.station(),
                        leaseSeconds,
                        leaseSeconds);
        if (found.isEmpty()) {
            found = findFree(connection, named);
        }
        if (found.isEmpty() && BoundSql.change(connection, sql(RELEASE, type), pool) > 0) {
            found = findFree(connection, named);
        }
        if (found.isEmpty()
                && BoundSql.change(
                                connection,
                                sql(RELEASE_UNCONFIRMED, type),
                                pool,
                                pool,
                                leaseSeconds)
                        > 0) {
            found = findFree(connection, named);
        }
        if (found.isEmpty()) {
            String exists = "SELECT 1 FROM radippool WHERE pool_name = ? LIMIT 1";
            return new Allocation(BoundSql.number(connection, exists, pool) == 1, Optional.empty());
        }
        BoundSql.change(
                connection,
                GRANT,
                found.get().address(),
                leaseSeconds,
                found.get().renewal(),
                client.nas(),
                client.key(),
                client.user(),
                client.station());
        return new Allocation(true, found.map(Candidate::address));
    }

    private Optional<Candidate> findFree(Connection connection, LoginTerms.Pool pool)
            throws SQLException {
        return BoundSql.first(
                connection, sql(FIND_FREE, pool.type()), Candidate::of, pool.name(), leaseSeconds);
    }
}
