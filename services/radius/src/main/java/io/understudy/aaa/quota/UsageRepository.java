package io.understudy.aaa.quota;

import io.understudy.aaa.packet.MacAddress;
import io.understudy.aaa.policy.Quota;
import io.understudy.aaa.query.OnDemandIndex;
import io.understudy.part.store.BoundSql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Sums users' time and volume from {@code radacct}. A query reads only those sessions of its users
 * that reach into the period, however large the table is.
 */
public final class UsageRepository {
    private static final int MAX_SPELLINGS = 1_000;

    /**
     * Of a session that began before the period, only the part within it counts; without a mark,
     * that is its whole volume. Sums are capped, so that no device's counters overflow them.
     */
    private static final String USAGE =
            """
            SELECT username, min(greatest(acctstarttime, p.since)),
                least(1e15, sum(greatest(0, acctsessiontime
                    - greatest(0, extract(epoch FROM p.since - acctstarttime)))))::bigint,
                least(1e15, sum(greatest(0, acctinputoctets - greatest(m.input, b.input, 0))))::bigint,
                least(1e15, sum(greatest(0, acctoutputoctets - greatest(m.output, b.output, 0))))::bigint
            FROM (SELECT ?::timestamptz AS since) p CROSS JOIN radacct a LEFT JOIN LATERAL (
                SELECT input, output FROM understudy_quota_mark
                WHERE a.acctstarttime < p.since AND session = a.radacctid AND day < p.since
                ORDER BY day DESC LIMIT 1) m ON true
                LEFT JOIN LATERAL (SELECT input, output FROM understudy_quota_base
                    WHERE a.acctstarttime < p.since AND session = a.radacctid OFFSET 0) b ON true
            WHERE understudy_person(username) = ANY (ARRAY(
                    SELECT understudy_person(name) FROM unnest(?) AS name))
                AND coalesce(acctstoptime, 'infinity') >= p.since
                AND acctstarttime IS NOT NULL
                AND (acctupdatetime >= p.since
                    OR coalesce(acctsessiontime, 0) >= extract(epoch FROM p.since - acctstarttime))
            GROUP BY username ORDER BY count(*) DESC LIMIT ?
            """;

    private UsageRepository() {}

    /** Returns the index that the queries need. */
    public static OnDemandIndex index() {
        return new OnDemandIndex(
                        "radacct_by_person_and_end",
                        "(understudy_person(username), coalesce(acctstoptime, 'infinity'))")
                .replacing("radacct_by_person");
    }

    /**
     * Returns the balance of each quota, with one query for each period.
     *
     * @param isUser whether a name in the accounting records is a spelling of this user's
     */
    public static List<Balance> balances(
            Connection connection,
            String user,
            Predicate<String> isUser,
            List<Quota> quotas,
            ZonedDateTime now)
            throws SQLException {
        Map<Instant, Usage> byStart = new HashMap<>();
        List<Balance> balances = new ArrayList<>();
        Credits credits = Credits.of(connection, user);
        for (Quota quota : quotas) {
            Instant start = credits.start(quota.type().period(), now);
            if (!byStart.containsKey(start)) {
                byStart.put(start, ofUser(connection, user, isUser, start));
            }
            balances.add(
                    new Balance(
                            credits.applyTo(quota, now),
                            byStart.get(start).amount(quota.type(), now.toInstant())));
        }
        return balances;
    }

    /** Returns one user's usage since a time, under all spellings of the name. */
    public static Usage ofUser(
            Connection connection, String user, Predicate<String> isUser, Instant since)
            throws SQLException {
        return bySpelling(connection, spellings(user), since).entrySet().stream()
                .filter(one -> isUser.test(one.getKey()))
                .map(Map.Entry::getValue)
                .reduce(Usage.NONE, Usage::plus);
    }

    /** Returns the usage under each accounted name that is one of these, in any case or realm. */
    public static Map<String, Usage> bySpelling(
            Connection connection, List<String> names, Instant since) throws SQLException {
        return BoundSql.byFirst(
                connection,
                USAGE,
                row ->
                        new Usage(
                                Optional.of(row.getTimestamp(2).toInstant()),
                                row.getLong(3),
                                row.getLong(4),
                                row.getLong(5)),
                since,
                names,
                MAX_SPELLINGS + 2 * names.size());
    }

    static List<String> spellings(String user) {
        return MacAddress.read(user)
                .map(MacAddress::spellings)
                .orElse(List.of(user.replace('\0', '\ufffd')));
    }
}
