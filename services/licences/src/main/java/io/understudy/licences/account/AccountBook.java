package io.understudy.licences.account;

import io.understudy.licences.store.LicenceFields;
import io.understudy.licences.view.AccountEntry;
import io.understudy.licences.view.AccountGrant;
import io.understudy.licences.view.LicenceAccount;
import io.understudy.licences.view.LicenceAccounts;
import io.understudy.licences.view.ProductStanding;
import io.understudy.part.control.ServiceException;
import io.understudy.part.sheet.FieldFault;
import io.understudy.part.store.BoundSql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The accounts. One that was in use is closed, never removed: site and centre keep its name. */
public final class AccountBook {

    /** So many accounts one licence server has of its own: all go into one file for the centre. */
    public static final int MOST = 10_000;

    private static final String SEEN =
            " FROM understudy_licence_account a LEFT JOIN understudy_licence_site s ON s.id = a.site"
                    + " LEFT JOIN understudy_licence_person p ON p.account = a.id AND "
                    + AccountVisitor.HOLDS
                    + " WHERE (? OR role IS NOT NULL)";
    private static final String FITS =
            " AND strpos(lower(concat_ws(' ', a.name, s.name, note)), lower(?)) > 0";
    private static final String COLUMNS = "SELECT a.*, coalesce(s.name, '') site_name, role";

    private final UsageBook usage;

    public AccountBook(UsageBook usage) {
        this.usage = usage;
    }

    /**
     * Returns those that somebody may see, by name.
     *
     * @param after the number of the last one on the page before; empty for the first page
     */
    public LicenceAccounts list(
            Connection connection, AccountVisitor who, String text, String after, int limit)
            throws SQLException {
        List<LicenceAccount> found =
                read(
                        connection,
                        who,
                        FITS
                                + " AND (? = '' OR (a.name, a.id) > (SELECT name, id FROM understudy_licence_account"
                                + " WHERE id::text = ?)) ORDER BY a.name, a.id LIMIT ?",
                        text,
                        after,
                        after,
                        limit + 1);
        boolean more = found.size() > limit;
        return new LicenceAccounts(
                more ? found.subList(0, limit) : found,
                BoundSql.number(
                        connection,
                        "SELECT count(*)" + SEEN + FITS,
                        who.name(),
                        who.id(),
                        who.created(),
                        who.everywhere(),
                        text),
                more ? Long.toString(found.get(limit - 1).id()) : "");
    }

    /** Returns all whose products register here, by name. */
    public List<LicenceAccount> own(Connection connection) throws SQLException {
        return read(connection, AccountVisitor.ALL, " AND a.site IS NULL ORDER BY a.name");
    }

    /** Returns one that somebody may see. */
    public LicenceAccount find(Connection connection, AccountVisitor who, long id)
            throws SQLException, ServiceException {
        who.require(connection, id, AccountRole.VIEWER);
        return read(connection, who, " AND a.id = ?", id).get(0);
    }

    private List<LicenceAccount> read(
            Connection connection, AccountVisitor who, String rest, Object... values)
            throws SQLException {
        Map<Long, List<ProductStanding>> products = new HashMap<>();
        List<LicenceAccount> found =
                BoundSql.all(
                        connection,
                        COLUMNS + SEEN + rest,
                        row ->
                                new LicenceAccount(
                                        row.getLong("id"),
                                        row.getString("name"),
                                        row.getString("site_name"),
                                        row.getString("note"),
                                        row.getBoolean("closed"),
                                        BoundSql.time(row, "synchronised"),
                                        who.role(row.getString("role")).name(),
                                        products.computeIfAbsent(
                                                row.getLong("id"), id -> new ArrayList<>())),
                        Stream.concat(
                                        Stream.of(
                                                who.name(),
                                                who.id(),
                                                who.created(),
                                                who.everywhere()),
                                        Stream.of(values))
                                .toArray());
        usage.of(connection, products.keySet()).forEach((id, all) -> products.get(id).addAll(all));
        return found;
    }

    /** Makes one; returns its number. */
    public long make(Connection connection, AccountEntry entry)
            throws SQLException, ServiceException {
        LicenceFields fields = new LicenceFields(0);
        String name = fields.needed("name", entry.name());
        String note = fields.remark("note", entry.note());
        String siteName = fields.optional("site", entry.site());
        long site =
                BoundSql.number(
                        connection,
                        "SELECT id FROM understudy_licence_site WHERE name = ?",
                        siteName);
        if (site == 0 && !siteName.isEmpty()) {
            fields.add("site", FieldFault.NOT_OFFERED, siteName);
        }
        fields.check();
        if (count(connection, site) >= MOST) {
            throw new ServiceException(
                    ServiceException.Kind.MALFORMED_REQUEST, "licences-accounts-many", MOST);
        }
        long id =
                BoundSql.number(
                        connection,
                        "INSERT INTO understudy_licence_account (site, name, note) VALUES (nullif(?, 0), ?, ?)"
                                + " ON CONFLICT DO NOTHING RETURNING id",
                        site,
                        name,
                        note);
        if (id == 0) {
            throw new ServiceException(
                    ServiceException.Kind.NAME_TAKEN, "licences-account-taken", name);
        }
        return id;
    }

    /** Returns how many accounts a site has; 0 stands for this licence server. */
    public static long count(Connection connection, long site) throws SQLException {
        return BoundSql.number(
                connection,
                "SELECT count(*) FROM understudy_licence_account WHERE coalesce(site, 0) = ?",
                site);
    }

    /** Changes an account's note, closes it or opens it again. */
    public void change(Connection connection, long id, AccountEntry entry)
            throws SQLException, ServiceException {
        LicenceFields fields = new LicenceFields(0);
        String note = fields.remark("note", entry.note());
        fields.check();
        requireOwn(connection, id);
        BoundSql.change(
                connection,
                "UPDATE understudy_licence_account SET note = coalesce(?, note), closed = coalesce(?, closed),"
                        + " told = NULL, synchronised = NULL WHERE id = ?",
                entry.note() == null ? null : note,
                entry.closed(),
                id);
    }

    /** A site's account is the site's to change: its next request would undo what is done here. */
    static void requireOwn(Connection connection, long id) throws SQLException, ServiceException {
        Optional<String> site =
                BoundSql.first(
                        connection,
                        "SELECT s.name FROM understudy_licence_account a JOIN understudy_licence_site s ON s.id = a.site WHERE a.id = ?",
                        row -> row.getString(1),
                        id);
        if (site.isPresent()) {
            throw new ServiceException(
                    ServiceException.Kind.MALFORMED_REQUEST,
                    "licences-account-of-site",
                    site.get());
        }
    }

    /** Returns the roles of an account's people, by name. */
    public Map<String, String> people(Connection connection, long id) throws SQLException {
        return new TreeMap<>(
                BoundSql.byFirst(
                        connection,
                        "SELECT person, role FROM understudy_licence_person WHERE account = ?",
                        row -> row.getString(2),
                        id));
    }

    /** Returns whom the roles in an account were given to. */
    public List<AccountGrant> grants(Connection connection, long id) throws SQLException {
        return BoundSql.all(
                connection,
                "SELECT person, holder, granted FROM understudy_licence_person WHERE account = ?",
                row ->
                        new AccountGrant(
                                row.getString(1),
                                row.getString(2),
                                row.getTimestamp(3).toInstant().toString()),
                id);
    }

    /**
     * Gives a person a role in an account; an empty role takes them out.
     *
     * @param holder their permanent ID; empty: the role is bound when they first use it
     */
    public void name(Connection connection, long id, String person, String holder, String role)
            throws SQLException, ServiceException {
        LicenceFields fields = new LicenceFields(0);
        String name = fields.needed("person", person);
        String wanted = role.toUpperCase(Locale.ROOT);
        if (!role.isEmpty()
                && Stream.of(AccountRole.values()).noneMatch(one -> one.name().equals(wanted))) {
            fields.add("role", FieldFault.NOT_OFFERED, role);
        }
        fields.check();
        BoundSql.change(
                connection,
                "DELETE FROM understudy_licence_person WHERE account = ? AND person = ?",
                id,
                name);
        if (!role.isEmpty()) {
            BoundSql.change(
                    connection,
                    "INSERT INTO understudy_licence_person (account, person, role, holder) VALUES (?, ?, ?, nullif(?, ''))",
                    id,
                    name,
                    wanted,
                    holder);
        }
    }
}
