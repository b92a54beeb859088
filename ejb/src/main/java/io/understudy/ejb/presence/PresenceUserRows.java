package io.understudy.ejb.presence;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.understudy.part.sheet.FieldFault;
import io.understudy.part.sheet.FieldReader;
import io.understudy.part.sheet.RowStore;
import io.understudy.part.sheet.SheetSubject;
import io.understudy.part.sheet.YesOrNo;
import io.understudy.part.store.BoundSql;
import io.understudy.part.store.ManyRows;
import io.understudy.presence.home.HomeBook;
import io.understudy.presence.name.ChatNames;
import io.understudy.presence.store.PresenceTables;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Validates chat users from a form or spreadsheet, and stores imported ones in bulk. */
public final class PresenceUserRows implements RowStore<PresenceUserRows.PresenceRow> {

    private static final int MAX_GROUPS = 10;

    private static final int SHORTEST_PASSWORD = 8;

    private final String domain;
    private final Set<String> homes;
    private final boolean directory;
    private final Optional<SecureRandom> random;
    private final Map<String, Long> members;
    private long room;

    /**
     * A user in a table.
     *
     * @param scram empty where the site's directory has the password
     * @param home that an operator chose; else empty
     * @param groups separated by commas; null gives a new user the default group
     */
    public record PresenceRow(
            String scram,
            String home,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String groups,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean disabled) {}

    /**
     * For one change.
     *
     * @param directory whether users may be without a password here
     * @param random empty for a preview, which spares the work on new users' passwords
     */
    PresenceUserRows(
            Set<String> homes,
            long users,
            Map<String, Long> members,
            String domain,
            boolean directory,
            Optional<SecureRandom> random) {
        this.domain = domain;
        this.directory = directory;
        this.random = random;
        this.homes = homes;
        this.members = members;
        room = PresenceTables.MAX_USERS - users;
    }

    @Override
    public List<String> fields() {
        return List.of("name", "password", "home", "groups", "blocked");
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
        return ChatNames.key(name, domain);
    }

    static List<String> split(String groups) {
        return Stream.of(groups.split("[,;，、；]"))
                .map(String::strip)
                .filter(one -> !one.isEmpty())
                .distinct()
                .toList();
    }

    @Override
    public Map<String, PresenceRow> load(Connection connection, Collection<String> keys)
            throws SQLException {
        return BoundSql.byFirst(
                connection,
                "SELECT name, scram, CASE WHEN pinned THEN home ELSE '' END, coalesce(contact_groups, ''), disabled FROM understudy_presence_user WHERE name = ANY (?)",
                row ->
                        new PresenceRow(
                                row.getString(2),
                                row.getString(3),
                                row.getString(4),
                                row.getBoolean(5)),
                keys.stream().filter(key -> ChatNames.USER.matcher(key).matches()).toList());
    }

    @Override
    public Entry<PresenceRow> read(int row, Map<String, String> cells, PresenceRow former) {
        FieldReader fields = new FieldReader(row);
        String name = key(cells.get("name"));
        return new Entry<>(name, name, read(fields, name, cells, former), fields.faults());
    }

    PresenceRow read(
            FieldReader fields, String name, Map<String, String> cells, PresenceRow former) {
        if (!ChatNames.USER.matcher(name).matches()) {
            fields.add(
                    "name",
                    name.isEmpty() ? FieldFault.MISSING : FieldFault.NO_USER_NAME,
                    name.replaceAll("\\p{Cntrl}", "\ufffd"));
        } else if (former == null && --room < 0) {
            fields.add("name", FieldFault.TOO_MANY, name);
        } else if (former == null) {
            ChatNames.rejectedInName(name)
                    .ifPresent(character -> fields.add("name", FieldFault.NO_XMPP_TEXT, character));
        }
        String home = cells.getOrDefault("home", former == null ? "" : former.home()).strip();
        if (!home.isEmpty() && !homes.contains(home)) {
            fields.add("home", FieldFault.UNKNOWN, home);
        }
        String password = fields.secret("password", cells.get("password"));
        String scram = former == null ? "" : former.scram();
        if (password == null && former == null && !directory) {
            fields.add("password", FieldFault.MISSING, "");
        } else if (password != null && ChatNames.rejectedInPassword(password).isPresent()) {
            fields.add(
                    "password",
                    FieldFault.NO_XMPP_TEXT,
                    ChatNames.rejectedInPassword(password).orElseThrow());
        } else if (password != null && ChatNames.password(password).length() < SHORTEST_PASSWORD) {
            fields.add("password", FieldFault.TOO_SHORT, "");
        } else if (password != null
                && fields.faults().isEmpty()
                && (former != null || random.isPresent())) {
            scram = ScramPassword.of(password, scram, random.orElseGet(SecureRandom::new));
        }
        boolean disabled =
                cells.containsKey("blocked")
                        ? YesOrNo.read(fields, "blocked", cells.get("blocked"))
                        : former != null && former.disabled();
        return new PresenceRow(
                scram,
                home,
                groups(fields, cells.get("groups"), former == null ? null : former.groups()),
                disabled);
    }

    private String groups(FieldReader fields, String entered, String former) {
        if (entered == null) {
            return former;
        }
        List<String> groups = split(entered);
        for (String group : groups) {
            if (!group.matches(ChatNames.GROUP)) {
                fields.add("groups", FieldFault.NO_USER_NAME, group.replaceAll("\\p{C}", "?"));
            } else if (groups.size() > MAX_GROUPS
                    || (!split(Objects.toString(former, "")).contains(group)
                            && members.merge(group, 1L, Long::sum)
                                    > PresenceTables.MAX_GROUP_MEMBERS)) {
                fields.add("groups", FieldFault.TOO_MANY, group);
            }
        }
        return String.join(",", groups);
    }

    @Override
    public Collection<String> inUse(Connection connection, Collection<String> keys)
            throws SQLException {
        return PresenceTables.withData(connection, keys);
    }

    @Override
    public Map<String, Object> values(PresenceRow row) {
        return Map.of(
                "home",
                row.home(),
                "groups",
                split(Objects.toString(row.groups(), "")),
                "blocked",
                row.disabled());
    }

    @Override
    public boolean isSame(PresenceRow one, PresenceRow other) {
        return one.scram().equals(other.scram()) && values(one).equals(values(other));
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
                "INSERT INTO understudy_presence_user AS u (name, scram, home, pinned, contact_groups, disabled)"
                        + " SELECT n, s, h, h <> '', g, d FROM unnest(?, ?, ?, ?, ?::boolean[]) AS rows (n, s, h, g, d)"
                        + " ON CONFLICT (name) DO UPDATE SET scram = excluded.scram, pinned = excluded.pinned,"
                        + " contact_groups = excluded.contact_groups, disabled = excluded.disabled, suspended = u.suspended AND excluded.scram = '',"
                        + " home = CASE WHEN excluded.pinned THEN excluded.home ELSE u.home END",
                RowStore.written(
                        next,
                        (name, row) ->
                                new String[] {
                                    name,
                                    row.scram(),
                                    homes.contains(row.home()) ? row.home() : "",
                                    row.groups(),
                                    Boolean.toString(row.disabled())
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
        BoundSql.change(
                connection,
                "INSERT INTO understudy_presence_roster_change (name, contact, server) SELECT username, jid, '' FROM rosterusers WHERE jid = ANY (?)",
                addresses);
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
