package io.understudy.aaa.quota;

import io.understudy.aaa.policy.Quota;
import io.understudy.aaa.policy.QuotaType;
import io.understudy.part.store.BoundSql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The last renewal of a user's quotas, and the top-ups since. Accounting records are never changed.
 * Users are named as by {@link QuotaRules#user}; methods run in the caller's transaction.
 */
public record Credits(List<Credit> entries) {
    private static final String RENEWAL = "";

    private static final String SAVE_COUNTERS =
            """
            INSERT INTO understudy_quota_base
            SELECT DISTINCT radacctid, coalesce(acctinputoctets, 0), coalesce(acctoutputoctets, 0)
            FROM unnest(?) AS name CROSS JOIN LATERAL (
                SELECT * FROM radacct
                WHERE understudy_person(username) = understudy_person(name) AND acctstoptime IS NULL
                    AND (username = name OR NOT EXISTS (
                        SELECT FROM radcheck WHERE radcheck.username = radacct.username))
                UNION ALL SELECT * FROM radacct WHERE username = name AND acctterminatecause = 'Lost-Service') a
            ON CONFLICT (session) DO UPDATE SET input = EXCLUDED.input, output = EXCLUDED.output
            """;

    /** A row of {@code understudy_quota_credit}. */
    public record Credit(String user, String attribute, long amount, Instant made) {}

    /** Returns the credits of those of these users who have any. */
    public static Map<String, Credits> find(Connection connection, List<String> users)
            throws SQLException {
        return BoundSql.all(
                        connection,
                        "SELECT username, attribute, amount, made FROM understudy_quota_credit WHERE username = ANY (?)",
                        row ->
                                new Credit(
                                        row.getString(1),
                                        row.getString(2),
                                        row.getLong(3),
                                        row.getTimestamp(4).toInstant()),
                        users)
                .stream()
                .collect(
                        Collectors.groupingBy(
                                Credit::user,
                                Collectors.collectingAndThen(Collectors.toList(), Credits::new)));
    }

    static Credits of(Connection connection, String user) throws SQLException {
        return find(connection, List.of(user.replace('\0', '\ufffd')))
                .getOrDefault(user, new Credits(List.of()));
    }

    /** Makes the usage of these users start at zero, and drops their top-ups. */
    public static void renew(Connection connection, List<String> users) throws SQLException {
        if (users.isEmpty()) {
            return;
        }
        BoundSql.change(
                connection, "DELETE FROM understudy_quota_credit WHERE username = ANY (?)", users);
        BoundSql.change(
                connection,
                "INSERT INTO understudy_quota_credit SELECT unnest(?), ?, 0, now()",
                users,
                RENEWAL);
        BoundSql.change(
                connection,
                SAVE_COUNTERS,
                users.stream().flatMap(user -> UsageRepository.spellings(user).stream()).toList());
    }

    /** Renews those of these new accounts whose name was in use before. */
    public static void startAtZero(Connection connection, List<String> users) throws SQLException {
        renew(
                connection,
                BoundSql.all(
                        connection,
                        """
                        SELECT name FROM unnest(?) AS name
                        WHERE EXISTS (SELECT FROM understudy_quota_credit WHERE username = name OFFSET 0)
                            OR EXISTS (SELECT FROM radacct WHERE username = name OFFSET 0)
                        """,
                        row -> row.getString(1),
                        users));
    }

    /** Raises a quota until its period ends. */
    public static void topUp(Connection connection, String user, QuotaType type, long amount)
            throws SQLException {
        BoundSql.change(
                connection,
                "INSERT INTO understudy_quota_credit VALUES (?, ?, ?, now())",
                user,
                type.attribute(),
                amount);
    }

    Optional<Instant> renewed() {
        return entries.stream()
                .filter(one -> one.attribute().equals(RENEWAL))
                .map(Credit::made)
                .findFirst();
    }

    /** Returns from when usage counts in the current period. */
    public Instant start(QuotaType.Period period, ZonedDateTime now) {
        Instant start = period.start(now);
        return renewed().filter(start::isBefore).orElse(start);
    }

    /** Returns a quota with the top-ups of its current period. */
    public Quota applyTo(Quota quota, ZonedDateTime now) {
        Quota raised = quota;
        for (Credit credit : entries) {
            if (credit.attribute().equals(quota.type().attribute())
                    && !credit.made().isBefore(quota.type().period().start(now))) {
                raised = raised.plus(credit.amount());
            }
        }
        return raised;
    }
}
