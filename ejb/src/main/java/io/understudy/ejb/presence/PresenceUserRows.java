package io.understudy.ejb.presence;

import io.understudy.part.sheet.FieldFault;
import io.understudy.part.sheet.FieldReader;
import io.understudy.part.sheet.RowStore;
import io.understudy.part.sheet.SheetSubject;
import io.understudy.part.store.BoundSql;
import io.understudy.part.store.ManyRows;
import io.understudy.presence.home.HomeBook;
import io.understudy.presence.store.PresenceTables;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.SQLException;
import java.text.Normalizer;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Validates chat users from a form or spreadsheet, and stores imported ones in bulk. */
public final class PresenceUserRows implements RowStore<PresenceUserRows.PresenceRow> {

    private static final int MAX_USERS = 100_000;

    private static final int SHORTEST_PASSWORD = 8;

    /** A user's name as every version of XMPP's rules for addresses takes it unchanged. */
    private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{M}\\p{Nd}._+=!#$%~-]{1,64}");

    private final String domain;
    private final Set<String> homes;
    private final boolean directory;
    private final Optional<SecureRandom> random;
    private long room;

    /**
     * A user in a table.
     *
     * @param scram empty where the site's directory has the password
     * @param home that an operator chose; else empty
     */
    public record PresenceRow(String scram, String home) {}

    /**
     * For one change.
     *
     * @param directory whether users may be without a password here
     * @param random empty for a preview, which spares the work on new users' passwords
     */
    PresenceUserRows(
            Set<String> homes,
            long users,
            String domain,
            boolean directory,
            Optional<SecureRandom> random) {
        this.domain = domain;
        this.directory = directory;
        this.random = random;
        this.homes = homes;
        room = MAX_USERS - users;
    }

    @Override
    public List<String> fields() {
        return List.of("name", "password", "home");
    }

    @Override
    public SheetSubject subject() {
        return SheetSubject.USERS;
    }

    @Override
    public Class<PresenceRow> type() {
        return PresenceRow.class;
    }

    @Override
    public String key(String name) {
        return key(name, domain);
    }

    /** Normalises a name: full-width letters, case and a trailing own domain are ignored. */
    static String key(String name, String domain) {
        String plain =
                Normalizer.normalize(name, Normalizer.Form.NFKC)
                        .strip()
                        .toLowerCase(Locale.ROOT)
                        .replace("\u00df", "ss")
                        .replace('\u03c2', '\u03c3');
        return plain.endsWith("@" + domain)
                ? plain.substring(0, plain.length() - domain.length() - 1)
                : plain;
    }

    @Override
    public Map<String, PresenceRow> load(Connection connection, Collection<String> keys)
            throws SQLException {
        return BoundSql.byFirst(
                connection,
                "SELECT name, scram, CASE WHEN pinned THEN home ELSE '' END FROM understudy_presence_user WHERE name = ANY (?)",
                row -> new PresenceRow(row.getString(2), row.getString(3)),
                keys.stream().filter(key -> NAME.matcher(key).matches()).toList());
    }

    @Override
    public Entry<PresenceRow> read(int row, Map<String, String> cells, PresenceRow former) {
        FieldReader fields = new FieldReader(row);
        String name = key(cells.get("name"));
        return new Entry<>(name, name, read(fields, name, cells, former), fields.faults());
    }

    PresenceRow read(
            FieldReader fields, String name, Map<String, String> cells, PresenceRow former) {
        if (!NAME.matcher(name).matches()) {
            fields.add(
                    "name",
                    name.isEmpty() ? FieldFault.MISSING : FieldFault.NO_USER_NAME,
                    name.replaceAll("\\p{Cntrl}", "\ufffd"));
        } else if (former == null && --room < 0) {
            fields.add("name", FieldFault.TOO_MANY, name);
        }
        String home = cells.getOrDefault("home", former == null ? "" : former.home()).strip();
        if (!home.isEmpty() && !homes.contains(home)) {
            fields.add("home", FieldFault.UNKNOWN, home);
        }
        String password = fields.secret("password", cells.get("password"));
        String scram = former == null ? "" : former.scram();
        if (password == null && former == null && !directory) {
            fields.add("password", FieldFault.MISSING, "");
        } else if (password != null && password.length() < SHORTEST_PASSWORD) {
            fields.add("password", FieldFault.TOO_SHORT, "");
        } else if (password != null
                && fields.faults().isEmpty()
                && (former != null || random.isPresent())) {
            scram = ScramPassword.of(password, scram, random.orElseGet(SecureRandom::new));
        }
        return new PresenceRow(scram, home);
    }

    @Override
    public Map<String, Object> values(PresenceRow row) {
        return Map.of("home", row.home());
    }

    @Override
    public boolean isSame(PresenceRow one, PresenceRow other) {
        return one.equals(other);
    }

    @Override
    public void store(
            Connection connection, Map<String, PresenceRow> former, Map<String, PresenceRow> next)
            throws SQLException {
        List<String> removed = RowStore.removed(next);
        removeContacts(connection, removed, domain);
        BoundSql.change(
                connection, "DELETE FROM understudy_presence_user WHERE name = ANY (?)", removed);
        // An import that is undone may name a home that has gone since.
        ManyRows.execute(
                connection,
                "INSERT INTO understudy_presence_user AS u (name, scram, home, pinned)"
                        + " SELECT n, s, h, h <> '' FROM unnest(?, ?, ?) AS rows (n, s, h)"
                        + " ON CONFLICT (name) DO UPDATE SET scram = excluded.scram, pinned = excluded.pinned,"
                        + " home = CASE WHEN excluded.pinned THEN excluded.home ELSE u.home END",
                RowStore.written(
                        next,
                        (name, row) ->
                                new String[] {
                                    name, row.scram(), homes.contains(row.home()) ? row.home() : ""
                                }));
        HomeBook.even(connection);
    }

    /** A later user of the same name must not inherit contacts, nor see their presence. */
    static void removeContacts(Connection connection, List<String> names, String domain)
            throws SQLException {
        if (names.isEmpty()) {
            return;
        }
        List<String> addresses = names.stream().map(name -> name + "@" + domain).toList();
        BoundSql.change(
                connection,
                "INSERT INTO understudy_presence_parted (name, contact) SELECT username, jid"
                        + " FROM rosterusers WHERE username = ANY (?) AND subscription IN ('B', 'F')",
                names);
        for (String table : List.of("rosterusers", "rostergroups")) {
            BoundSql.change(
                    connection,
                    "DELETE FROM " + table + " WHERE username = ANY (?) OR jid = ANY (?)",
                    names,
                    addresses);
        }
        PresenceTables.deleteUserData(connection, names, addresses);
    }
}
