package io.understudy.ejb.aaa.user;

import io.understudy.aaa.policy.TotpRequirement;
import io.understudy.aaa.store.UnverifiedAccounts;
import io.understudy.aaa.store.UserIndexes;
import io.understudy.ejb.management.SortOrder;
import io.understudy.part.store.BoundSql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Searches the names of users. This is SQL because JPQL cannot page through a union of tables. */
final class UserSearch {

    /** A merge of three ordered {@link UserIndexes}. */
    private static final String MERGED_NAMES =
            """
            SELECT DISTINCT username FROM (
                (SELECT username COLLATE "C" FROM radcheck ORDER BY 1 %1$s)
                UNION ALL (SELECT username COLLATE "C" FROM radreply ORDER BY 1 %1$s)
                UNION ALL (SELECT username COLLATE "C" FROM radusergroup ORDER BY 1 %1$s)) n
            """;

    static final String ALL_NAMES = MERGED_NAMES.formatted("ASC");

    private static final String GUESTS =
            "SELECT DISTINCT username FROM radcheck WHERE lower(attribute COLLATE \"C\") = 'expiration'";

    private static final String BLOCKED =
            "SELECT DISTINCT username FROM radcheck WHERE lower(attribute) = 'auth-type' AND lower(value) = 'reject'";

    private static final String WITH_TOKEN =
            "SELECT DISTINCT username FROM radcheck WHERE lower(attribute COLLATE \"C\") = lower('"
                    + TotpRequirement.ATTRIBUTE
                    + "')";

    /** Devices may add a domain to a name, or write a MAC address with separators. */
    private static final String ONLINE =
            """
            SELECT DISTINCT username FROM radcheck WHERE username IN (
                SELECT unnest(ARRAY[username::text, understudy_person(username), understudy_station(username)])
                FROM radacct WHERE acctstoptime IS NULL)
            """;

    private static final String MATCHING =
            """
            SELECT username FROM (SELECT username COLLATE "default" FROM (%s) c) u
                LEFT JOIN understudy_user USING (username)
            WHERE position(lower(?) IN lower(concat_ws(' ', username, note, host))) > 0
                OR username = ANY (?)
            """;

    private static final String PAGE =
            """
            WITH names AS (%s)
            SELECT (SELECT count(*) FROM names) AS total,
                ARRAY(SELECT username::text FROM names WHERE %s
                    ORDER BY username COLLATE "C" %s LIMIT ?) AS page
            """;

    private UserSearch() {}

    /** Returns the next names of all users. The cost does not depend on their number. */
    static List<String> names(
            Connection connection,
            boolean withoutVouchers,
            SortOrder order,
            String after,
            int limit)
            throws SQLException {
        preferIndexOrder(connection);
        return BoundSql.all(
                connection,
                MERGED_NAMES.formatted(order.direction())
                        + "WHERE %s AND %s ORDER BY 1 %s LIMIT ?"
                                .formatted(
                                        following(order, after),
                                        withoutVouchers ? noVoucher(connection) : "true",
                                        order.direction()),
                row -> row.getString(1),
                after,
                limit);
    }

    /** The table is missing until the daemon of an upgraded node has created it. */
    static String vouchers(Connection connection) throws SQLException {
        return BoundSql.number(connection, "SELECT count(to_regclass('understudy_voucher'))") == 0
                ? "SELECT ''::text AS username WHERE false"
                : "SELECT v.username FROM understudy_voucher v JOIN radcheck c ON c.id = v.code_row";
    }

    /** Returns a condition on {@code n}. Only names that begin like a voucher's are looked up. */
    private static String noVoucher(Connection connection) throws SQLException {
        return "(n.username NOT LIKE 'v%' OR NOT EXISTS (SELECT FROM ("
                + vouchers(connection)
                + ") v WHERE v.username = n.username COLLATE \"default\"))";
    }

    static long countVouchers(Connection connection) throws SQLException {
        return BoundSql.number(connection, "SELECT count(*) FROM (" + vouchers(connection) + ") v");
    }

    static long count(Connection connection) throws SQLException {
        preferIndexOrder(connection);
        return BoundSql.number(connection, "SELECT count(*) FROM (" + ALL_NAMES + ") u");
    }

    /**
     * Makes the rest of the transaction read by index. Just after an import there are no
     * statistics, and the planner would hash or sort all rows on disk.
     */
    static void preferIndexOrder(Connection connection) throws SQLException {
        BoundSql.change(
                connection,
                "SET LOCAL enable_seqscan = off; SET LOCAL enable_bitmapscan = off;"
                        + " SET LOCAL enable_hashagg = off; SET LOCAL jit = off;"
                        + " SET LOCAL max_parallel_workers_per_gather = 0");
    }

    /** Lets the rest of the transaction scan and hash again. */
    static void resetPlanner(Connection connection) throws SQLException {
        BoundSql.change(
                connection,
                "SET LOCAL enable_seqscan = DEFAULT; SET LOCAL enable_bitmapscan = DEFAULT;"
                        + " SET LOCAL enable_hashagg = DEFAULT");
    }

    /** Finds one page and counts all matches, in one pass. The filter has more than a text. */
    static RadiusUserRepository.NamePage page(
            Connection connection, UserFilter filter, SortOrder order, String after, int limit)
            throws SQLException {
        List<Object> values = new ArrayList<>();
        String text = filter.text();
        List<String> spellings = UserIndexes.spellings(connection, List.of(text));
        BoundSql.change(
                connection, "SET LOCAL jit = off; SET LOCAL max_parallel_workers_per_gather = 0");
        if (filter.guests() || filter.unverified()) {
            preferIndexOrder(connection);
        }
        String names = String.join(" INTERSECT ", candidates(connection, filter, values));
        if (filter.withoutVouchers()) {
            names = "SELECT username FROM (" + names + ") n WHERE " + noVoucher(connection);
        }
        if (!text.isEmpty()) {
            names = MATCHING.formatted(names);
            values.addAll(List.of(text, spellings));
        }
        values.add(after);
        values.add(limit);
        return BoundSql.first(
                        connection,
                        PAGE.formatted(names, following(order, after), order.direction()),
                        row ->
                                new RadiusUserRepository.NamePage(
                                        BoundSql.texts(row, "page"), row.getLong("total")),
                        values.toArray())
                .orElseThrow();
    }

    /** The first page has an empty cursor, and every name is greater than that. */
    private static String following(SortOrder order, String after) {
        return "username COLLATE \"C\" " + (after.isEmpty() ? ">" : order.later()) + " ?";
    }

    /** Returns a query of distinct names for each criterion, and adds their parameters. */
    private static List<String> candidates(
            Connection connection, UserFilter filter, List<Object> values) throws SQLException {
        if (!filter.group().isEmpty()) {
            values.add(filter.group());
        }
        return Stream.of(
                        filter.unverified() ? UnverifiedAccounts.NAMES + " GROUP BY 1" : "",
                        filter.guests() ? GUESTS : "",
                        filter.group().isEmpty()
                                ? ""
                                : "SELECT DISTINCT username FROM radusergroup WHERE groupname = ?",
                        switch (filter.state()) {
                            case ANY -> "";
                            case BLOCKED -> BLOCKED;
                            case ONLINE -> ONLINE;
                            case TOKEN -> WITH_TOKEN;
                            case VOUCHER -> vouchers(connection);
                        })
                .filter(query -> !query.isEmpty())
                .toList();
    }
}
