package io.understudy.presence.user;

import io.understudy.part.control.ServiceException;
import io.understudy.part.sheet.FieldReader;
import io.understudy.part.sheet.SheetImport;
import io.understudy.part.sheet.SheetWriter;
import io.understudy.part.store.BoundSql;
import io.understudy.part.store.Connections;
import io.understudy.presence.view.PresenceUser;
import io.understudy.presence.view.PresenceUserOrder;
import io.understudy.presence.view.PresenceUsers;
import java.security.SecureRandom;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The users in the database: found, changed one by one, and brought and taken as tables. */
public final class UserBook {

    private static final String IMPORTS = "understudy_presence_import";
    private static final String FITS =
            " FROM understudy_presence_user u WHERE strpos(name, ?) > 0 AND ? IN ('', home)";
    private static final String USER =
            "SELECT name, home, pinned, scram = '', (SELECT count(*) FROM understudy_presence_mail"
                    + " WHERE recipient = u.name AND delivered IS NULL)";

    private final Connections connections;
    private final String domain;
    private final boolean directory;
    private final SecureRandom random;

    /**
     * Describes the users of a domain.
     *
     * @param directory whether the site's directory is asked for passwords too
     */
    public UserBook(
            Connections connections, String domain, boolean directory, SecureRandom random) {
        this.connections = connections;
        this.domain = domain;
        this.directory = directory;
        this.random = random;
    }

    /**
     * Returns a page of users by name.
     *
     * @param text in their names
     * @param home empty for any
     */
    public PresenceUsers find(String text, String home, String after, int limit)
            throws SQLException {
        String wanted = PresenceUserRows.key(text, domain);
        return connections.read(
                c -> {
                    List<PresenceUser> found =
                            BoundSql.all(
                                    c,
                                    USER + FITS + " AND name > ? ORDER BY name LIMIT ?",
                                    UserBook::user,
                                    wanted,
                                    home,
                                    after,
                                    limit + 1);
                    boolean more = found.size() > limit;
                    return new PresenceUsers(
                            more ? found.subList(0, limit) : found,
                            BoundSql.number(c, "SELECT count(*)" + FITS, wanted, home),
                            more ? found.get(limit - 1).name() : "");
                });
    }

    private static PresenceUser user(ResultSet row) throws SQLException {
        return new PresenceUser(
                row.getString(1),
                row.getString(2),
                row.getBoolean(3),
                row.getBoolean(4),
                row.getLong(5));
    }

    /**
     * Adds a user or changes one.
     *
     * @param isNew whether the name must be free; else it must be taken
     */
    public PresenceUser put(String given, PresenceUserOrder order, boolean isNew)
            throws SQLException, ServiceException {
        String name = PresenceUserRows.key(given, domain);
        Map<String, String> cells = new HashMap<>();
        Optional.ofNullable(order.password()).ifPresent(one -> cells.put("password", one));
        Optional.ofNullable(order.home()).ifPresent(one -> cells.put("home", one));
        return connections.change(
                c -> {
                    PresenceUserRows rows =
                            new PresenceUserRows(c, domain, directory, Optional.of(random));
                    PresenceUserRows.PresenceRow former = rows.load(c, List.of(name)).get(name);
                    if (isNew && former != null) {
                        throw new ServiceException(
                                ServiceException.Kind.NAME_TAKEN, "presence-user-there", name);
                    }
                    if (!isNew && former == null) {
                        throw unknown(name);
                    }
                    FieldReader fields = new FieldReader(0);
                    PresenceUserRows.PresenceRow next = rows.read(fields, name, cells, former);
                    if (!fields.faults().isEmpty()) {
                        throw fields.refusal();
                    }
                    rows.store(c, Map.of(), Map.of(name, next));
                    return BoundSql.first(
                                    c,
                                    USER + " FROM understudy_presence_user u WHERE name = ?",
                                    UserBook::user,
                                    name)
                            .orElseThrow();
                });
    }

    /** Removes a user with roster and mail; the user's sessions end. */
    public void remove(String given) throws SQLException, ServiceException {
        String name = PresenceUserRows.key(given, domain);
        connections.change(
                c -> {
                    PresenceUserRows rows =
                            new PresenceUserRows(c, domain, directory, Optional.empty());
                    if (rows.load(c, List.of(name)).isEmpty()) {
                        throw unknown(name);
                    }
                    rows.store(c, Map.of(), Collections.singletonMap(name, null));
                    return null;
                });
    }

    private static ServiceException unknown(String name) {
        return new ServiceException(ServiceException.Kind.NOT_FOUND, "presence-no-user", name);
    }

    /**
     * Returns the imports of users.
     *
     * @param writes whether a table is to be brought in, and not only looked at
     */
    public SheetImport imports(boolean writes) throws SQLException {
        Optional<SecureRandom> salts = Optional.of(random).filter(any -> writes);
        return connections.read(
                c ->
                        new SheetImport(
                                connections,
                                IMPORTS,
                                Map.of(
                                        "users",
                                        new PresenceUserRows(c, domain, directory, salts))));
    }

    /** Returns all users as CSV, with the address that each one's client is to be given. */
    public String table() throws SQLException {
        SheetWriter table = new SheetWriter();
        table.add(List.of("name", "home", "homed at", "server"));
        connections
                .read(
                        c ->
                                BoundSql.all(
                                        c,
                                        "SELECT u.name, CASE WHEN pinned THEN home ELSE '' END, home, coalesce(address, '')"
                                                + " FROM understudy_presence_user u LEFT JOIN understudy_presence_home h ON h.name = home ORDER BY 1",
                                        row ->
                                                List.of(
                                                        row.getString(1),
                                                        row.getString(2),
                                                        row.getString(3),
                                                        row.getString(4))))
                .forEach(table::add);
        return table.toString();
    }
}
