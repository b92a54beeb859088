package io.understudy.licences.product;

import io.understudy.licences.account.AccountVisitor;
import io.understudy.licences.view.ListedRegistration;
import io.understudy.licences.view.ListedRegistrations;
import io.understudy.part.store.BoundSql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Registrations as people search them. */
public final class RegistrationList {

    private static final String FROM =
            " FROM understudy_licence_registration r JOIN understudy_licence_account a ON a.id = r.account"
                    + " WHERE (? OR a.id IN (SELECT account FROM understudy_licence_person WHERE "
                    + AccountVisitor.HOLDS
                    + "))"
                    + " AND ? IN ('', a.id::text) AND (state = ? OR ? = '' AND state <> 'LEFT')"
                    + " AND strpos(lower(concat_ws(' ', identity, name, product, host, version)), lower(?)) > 0";

    private RegistrationList() {}

    /**
     * A search.
     *
     * @param account its number; empty for all that the person may see
     * @param state empty for all that have not left
     * @param after the identity of the last one on the page before
     */
    public record Search(String account, String state, String text, String after, int limit) {}

    /**
     * Returns a page, by product and host.
     *
     * @param name by which products are to call
     */
    public static ListedRegistrations find(
            Connection connection, AccountVisitor who, Search search, String name)
            throws SQLException {
        List<Object> values =
                new ArrayList<>(
                        List.of(
                                who.everywhere(),
                                who.name(),
                                who.id(),
                                who.created(),
                                search.account(),
                                search.state(),
                                search.state(),
                                search.text()));
        long total = BoundSql.number(connection, "SELECT count(*)" + FROM, values.toArray());
        values.addAll(List.of(search.after(), search.after(), search.limit() + 1));
        List<ListedRegistration> found =
                BoundSql.all(
                        connection,
                        "SELECT r.*, name"
                                + FROM
                                + " AND (? = '' OR (product, host, identity) > (SELECT product, host, identity"
                                + " FROM understudy_licence_registration WHERE identity = ?)) ORDER BY product, host, identity LIMIT ?",
                        RegistrationList::read,
                        values.toArray());
        boolean more = found.size() > search.limit();
        return new ListedRegistrations(
                more ? found.subList(0, search.limit()) : found,
                total,
                more ? found.get(search.limit() - 1).identity() : "",
                name);
    }

    private static ListedRegistration read(ResultSet row) throws SQLException {
        return new ListedRegistration(
                row.getString("identity"),
                row.getLong("account"),
                row.getString("name"),
                row.getString("product"),
                row.getString("host"),
                row.getString("version"),
                row.getString("state"),
                BoundSql.time(row, "registered"),
                BoundSql.time(row, "seen"),
                row.getInt("used"),
                row.getLong("reports"),
                row.getString("called"),
                row.getLong("clock_off"),
                BoundSql.time(row, "cloned"),
                row.getString("clone"));
    }
}
