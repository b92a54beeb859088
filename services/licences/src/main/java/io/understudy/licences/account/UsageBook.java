package io.understudy.licences.account;

import io.understudy.licences.view.ProductStanding;
import io.understudy.part.store.BoundSql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An account's use of each product, held against its entitlements. Using more stops nothing: it is
 * shown, first with the end of a period of grace and then as overdue.
 */
public final class UsageBook {

    private static final String IN_TERM =
            "?::date BETWEEN coalesce(begins, '-infinity') AND coalesce(ends, 'infinity')";
    private static final String CHOSEN =
            " WHERE account = ANY (?::bigint[]) AND ? IN ('', product)";
    private static final String STANDINGS =
            "SELECT * FROM (SELECT * FROM understudy_licence_usage"
                    + CHOSEN
                    + ") u FULL JOIN"
                    + " (SELECT account, product, sum(count) entitled, string_agg(array_to_string(features, ','), ',') features"
                    + " FROM understudy_licence_entitlement"
                    + CHOSEN
                    + " AND "
                    + IN_TERM
                    + " GROUP BY account, product) e"
                    + " USING (account, product) ORDER BY product";
    private static final String SETTLE =
            "UPDATE understudy_licence_usage u SET over_since = CASE WHEN over_since IS NULL THEN ?::timestamptz END"
                    + " WHERE (over_since IS NOT NULL) <> (used > (SELECT coalesce(sum(count), 0)"
                    + " FROM understudy_licence_entitlement e WHERE e.account = u.account AND e.product = u.product AND "
                    + IN_TERM
                    + "))";

    private final Clock clock;
    private final Duration grace;

    /** By how much the sums of one product in one account change. */
    public record Difference(
            long account, String product, long registered, long used, long reports) {}

    public UsageBook(Clock clock, Duration grace) {
        this.clock = clock;
        this.grace = grace;
    }

    /** Changes the sums; they stay locked until the transaction ends. */
    public void add(Connection connection, Difference by) throws SQLException {
        BoundSql.change(
                connection,
                "INSERT INTO understudy_licence_usage AS u VALUES (?, ?, ?, ?, ?) ON CONFLICT (account, product) DO UPDATE"
                        + " SET registered = u.registered + excluded.registered, used = u.used + excluded.used,"
                        + " reports = u.reports + excluded.reports",
                by.account(),
                by.product(),
                by.registered(),
                by.used(),
                by.reports());
        BoundSql.change(
                connection,
                SETTLE + " AND account = ? AND product = ?",
                clock.instant(),
                today(),
                by.account(),
                by.product());
    }

    /** Begins and ends periods of grace where entitlements have come, gone or ended. */
    public void settle(Connection connection) throws SQLException {
        BoundSql.change(
                connection,
                SETTLE
                        + " AND account IN (SELECT id FROM understudy_licence_account WHERE site IS NULL)",
                clock.instant(),
                today());
    }

    /** Returns the standings of some accounts; one without use and entitlements is left out. */
    public Map<Long, List<ProductStanding>> of(Connection connection, Collection<Long> accounts)
            throws SQLException {
        return standings(connection, accounts, "");
    }

    /** Returns the standing of a product that has registered. */
    public ProductStanding of(Connection connection, long account, String product)
            throws SQLException {
        return standings(connection, List.of(account), product).get(account).get(0);
    }

    private Map<Long, List<ProductStanding>> standings(
            Connection connection, Collection<Long> accounts, String product) throws SQLException {
        return BoundSql.all(
                        connection,
                        STANDINGS,
                        row -> Map.entry(row.getLong("account"), standing(row)),
                        accounts,
                        product,
                        accounts,
                        product,
                        today())
                .stream()
                .collect(
                        Collectors.groupingBy(
                                Map.Entry::getKey,
                                Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    }

    private ProductStanding standing(ResultSet row) throws SQLException {
        boolean over = row.getLong("used") > row.getLong("entitled");
        String noted = BoundSql.time(row, "over_since");
        Instant since = noted.isEmpty() ? clock.instant() : Instant.parse(noted);
        Instant ends = since.plus(grace);
        String state = clock.instant().isBefore(ends) ? "GRACE" : "OVERDUE";
        List<String> features =
                Stream.of(Objects.requireNonNullElse(row.getString("features"), "").split(","))
                        .filter(one -> !one.isEmpty())
                        .distinct()
                        .sorted()
                        .toList();
        return new ProductStanding(
                row.getString("product"),
                over ? state : "COVERED",
                row.getLong("registered"),
                row.getLong("used"),
                row.getLong("entitled"),
                row.getLong("reports"),
                over ? since.toString() : "",
                over ? ends.toString() : "",
                features);
    }

    private LocalDate today() {
        return LocalDate.now(clock);
    }
}
