package io.understudy.aaa.data;

import io.understudy.aaa.packet.MacAddress;
import io.understudy.aaa.store.UnverifiedAccounts;
import io.understudy.aaa.view.NetworkUser;
import io.understudy.aaa.view.NetworkUsers;
import io.understudy.aaa.view.UserOrder;
import io.understudy.part.control.ServiceException;
import io.understudy.part.sheet.FieldFault;
import io.understudy.part.sheet.RowStore;
import io.understudy.part.sheet.SheetSubject;
import io.understudy.part.store.BoundSql;
import io.understudy.part.store.Connections;
import io.understudy.part.store.ManyRows;
import io.understudy.part.store.SealedSecrets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Users, and machines that are known by their hardware address. */
public final class UserStore implements RowStore<UserRows> {

    private static final String PASSWORD = "Cleartext-Password";

    /** The column by which a spreadsheet allows an account without a password. */
    public static final String NO_PASSWORD = "nopassword";

    /** Everybody who has a row of their own, for counting and turning pages. */
    private static final String EVERYBODY =
            "(SELECT username FROM radcheck UNION SELECT username FROM radreply"
                    + " UNION SELECT username FROM radusergroup) u";

    private static final String FITS =
            " WHERE (? = '' OR position(lower(?) IN lower(username)) > 0"
                    + " OR understudy_station(username) = understudy_station(?)"
                    + " OR EXISTS (SELECT FROM understudy_user n WHERE n.username = u.username"
                    + " AND position(lower(?) IN lower(concat_ws(' ', note, host))) > 0))"
                    + " AND (NOT ? OR EXISTS (SELECT FROM radcheck e WHERE e.username = u.username"
                    + " AND lower(e.attribute) = 'expiration'))";

    private final Connections connections;
    private final Optional<SealedSecrets> secrets;
    private final ZoneId zone;

    /**
     * @param secrets seals new passwords, if there is a key
     * @param zone in which dates of rules are meant
     */
    public UserStore(Connections connections, Optional<SealedSecrets> secrets, ZoneId zone) {
        this.connections = connections;
        this.secrets = secrets;
        this.zone = zone;
    }

    /**
     * Returns users by name.
     *
     * @param text in name, note or host; empty for all
     * @param guests whether only those who have an end
     * @param after the last name of the page before; empty for the first page
     */
    public NetworkUsers list(String text, boolean guests, String after, int limit)
            throws SQLException {
        return list(FITS, text, guests, after, limit);
    }

    /** As {@link #list}, but only the {@link UnverifiedAccounts}. */
    public NetworkUsers unverified(String text, boolean guests, String after, int limit)
            throws SQLException {
        String fits = FITS + " AND username IN (" + UnverifiedAccounts.NAMES + ")";
        return list(fits, text, guests, after, limit);
    }

    private NetworkUsers list(String fits, String text, boolean guests, String after, int limit)
            throws SQLException {
        return connections.read(
                connection -> {
                    long total = 0;
                    try (PreparedStatement count =
                            connection.prepareStatement(
                                    "SELECT count(*) FROM " + EVERYBODY + fits)) {
                        bind(count, text, guests);
                        try (ResultSet found = count.executeQuery()) {
                            found.next();
                            total = found.getLong(1);
                        }
                    }
                    List<String> names = new ArrayList<>();
                    try (PreparedStatement select =
                            connection.prepareStatement(
                                    "SELECT username FROM "
                                            + EVERYBODY
                                            + fits
                                            + " AND username COLLATE \"C\" > ?"
                                            + " ORDER BY username COLLATE \"C\" LIMIT ?")) {
                        bind(select, text, guests);
                        select.setString(6, after);
                        select.setInt(7, limit);
                        try (ResultSet found = select.executeQuery()) {
                            while (found.next()) {
                                names.add(found.getString(1));
                            }
                        }
                    }
                    Map<String, UserRows> rows = named(connection, names);
                    return new NetworkUsers(
                            names.stream().map(name -> rows.get(name).shown(zone)).toList(),
                            total,
                            names.size() < limit ? "" : names.get(names.size() - 1));
                });
    }

    private static void bind(PreparedStatement statement, String text, boolean guests)
            throws SQLException {
        for (int i = 1; i <= 4; i++) {
            statement.setString(i, text);
        }
        statement.setBoolean(5, guests);
    }

    /** Returns a user, in whatever spelling a hardware address is asked for. */
    public Optional<NetworkUser> find(String name) throws SQLException {
        return connections.read(connection -> find(connection, name)).map(rows -> rows.shown(zone));
    }

    private Optional<UserRows> find(Connection connection, String name) throws SQLException {
        return Optional.ofNullable(load(connection, List.of(key(name))).get(key(name)));
    }

    /** Makes a user. */
    public NetworkUser add(UserOrder order) throws SQLException, ServiceException {
        return save(order.name(), order, false);
    }

    /** Changes a user. */
    public NetworkUser change(String name, UserOrder order) throws SQLException, ServiceException {
        return save(name, order, true);
    }

    private NetworkUser save(String name, UserOrder order, boolean isThere)
            throws SQLException, ServiceException {
        UserFields reader = new UserFields(0);
        String checked = reader.text("name", name);
        if (checked == null) {
            reader.add("name", FieldFault.MISSING, "");
        }
        if (!reader.faults().isEmpty()) {
            throw reader.refusal();
        }
        Optional<UserRows> done =
                connections.change(
                        connection -> {
                            UserRows former = find(connection, checked).orElse(null);
                            if (isThere != (former != null)) {
                                return Optional.empty();
                            }
                            UserRows next = next(reader, checked, order, former);
                            if (reader.faults().isEmpty()) {
                                String key = key(checked);
                                store(
                                        connection,
                                        former == null ? Map.of() : Map.of(key, former),
                                        Map.of(key, next));
                            }
                            return Optional.of(next);
                        });
        if (!reader.faults().isEmpty()) {
            throw reader.refusal();
        }
        if (done.isEmpty()) {
            throw isThere
                    ? unknown(name)
                    : new ServiceException(
                            ServiceException.Kind.NAME_TAKEN, "aaa-user-taken", name);
        }
        return done.get().shown(zone);
    }

    private static ServiceException unknown(String name) {
        return new ServiceException(ServiceException.Kind.NOT_FOUND, "aaa-user-unknown", name);
    }

    /** Removes a user with all rows. */
    public NetworkUser remove(String name) throws SQLException, ServiceException {
        return connections
                .change(
                        connection -> {
                            Optional<UserRows> former = find(connection, name);
                            if (former.isPresent()) {
                                Map<String, UserRows> nobody = new HashMap<>();
                                nobody.put(key(name), null);
                                store(connection, Map.of(key(name), former.get()), nobody);
                            }
                            return former;
                        })
                .orElseThrow(() -> unknown(name))
                .shown(zone);
    }

    /** An account is without a password only if the request says so, whatever its name. */
    private UserRows next(UserFields reader, String name, UserOrder order, UserRows former) {
        UserRows there = former == null ? UserRows.none(name) : former;
        String password = reader.secret("password", order.password());
        boolean open = order.withoutPassword();
        // Users with certificates are there without one, and can be changed all the same.
        boolean needed = former == null || former.shown(zone).withoutPassword();
        if (needed && password == null && !open && !there.isPassword()) {
            reader.add("password", FieldFault.MISSING, "");
        }
        List<String> groups =
                (order.groups() == null ? Stream.<String>of() : order.groups().stream())
                        .map(group -> reader.text("groups", group))
                        .filter(group -> group != null)
                        .distinct()
                        .toList();
        UserRows.Wanted wanted =
                new UserRows.Wanted(
                        Optional.ofNullable(password).map(text -> stored(text, there)),
                        open,
                        groups,
                        reader.end("ends", order.ends(), zone),
                        order.blocked(),
                        new CommonRules(
                                vlan(reader, order.vlan(), there),
                                reader.text("acl", order.acl()),
                                reader.times(order.times()),
                                reader.places(order.places())),
                        reader.note("note", order.note()),
                        reader.note("host", order.host()));
        return there.with(wanted, zone);
    }

    /** A stored VLAN is not checked again: it must not keep anyone from blocking the user. */
    private static String vlan(UserFields reader, String wanted, UserRows there) {
        String stored = CommonRules.of(there.checks(), there.replies()).vlan();
        return stored != null && stored.equals(wanted) ? stored : reader.vlan(wanted);
    }

    private TableRow stored(String password, UserRows there) {
        String former = CommonRules.value(there.checks(), PASSWORD);
        return TableRow.set(PASSWORD, RowStore.kept(secrets, password, former));
    }

    @Override
    public List<String> fields() {
        return List.of(
                "name",
                "password",
                "groups",
                "ends",
                "blocked",
                "vlan",
                "acl",
                "times",
                "places",
                "note",
                "host",
                NO_PASSWORD);
    }

    @Override
    public SheetSubject subject() {
        return SheetSubject.USERS;
    }

    @Override
    public Class<UserRows> type() {
        return UserRows.class;
    }

    @Override
    public String key(String name) {
        return MacAddress.read(name).map(MacAddress::digits).orElse(name);
    }

    @Override
    public Map<String, UserRows> load(Connection connection, Collection<String> keys)
            throws SQLException {
        List<String> names = new ArrayList<>(keys);
        if (keys.stream().anyMatch(key -> MacAddress.read(key).isPresent())) {
            try (PreparedStatement select =
                    connection.prepareStatement(
                            "SELECT username FROM "
                                    + EVERYBODY
                                    + " WHERE understudy_station(username) = ANY (?)")) {
                select.setArray(1, connection.createArrayOf("text", keys.toArray()));
                try (ResultSet found = select.executeQuery()) {
                    while (found.next()) {
                        names.add(found.getString(1));
                    }
                }
            }
        }
        Map<String, UserRows> byKey = new HashMap<>();
        named(connection, names).values().stream()
                .filter(rows -> !rows.isSame(UserRows.none(rows.name()), zone))
                .forEach(rows -> byKey.put(key(rows.name()), rows));
        return byKey;
    }

    private static Map<String, UserRows> named(Connection connection, Collection<String> names)
            throws SQLException {
        Map<String, List<TableRow>> checks = RuleTable.USER_CHECKS.of(connection, names);
        Map<String, List<TableRow>> replies = RuleTable.USER_REPLIES.of(connection, names);
        Map<String, List<String>> groups = new HashMap<>();
        Map<String, String[]> words = new HashMap<>();
        try (PreparedStatement select =
                connection.prepareStatement(
                        "SELECT username, groupname FROM radusergroup WHERE username = ANY (?)"
                                + " ORDER BY priority, groupname")) {
            select.setArray(1, connection.createArrayOf("text", names.toArray()));
            try (ResultSet found = select.executeQuery()) {
                while (found.next()) {
                    groups.computeIfAbsent(found.getString(1), k -> new ArrayList<>())
                            .add(found.getString(2));
                }
            }
        }
        try (PreparedStatement select =
                connection.prepareStatement(
                        "SELECT username, note, host FROM understudy_user"
                                + " WHERE username = ANY (?)")) {
            select.setArray(1, connection.createArrayOf("text", names.toArray()));
            try (ResultSet found = select.executeQuery()) {
                while (found.next()) {
                    words.put(
                            found.getString(1),
                            new String[] {found.getString(2), found.getString(3)});
                }
            }
        }
        String[] none = new String[2];
        return names.stream()
                .distinct()
                .collect(
                        Collectors.toMap(
                                Function.identity(),
                                name ->
                                        new UserRows(
                                                name,
                                                checks.getOrDefault(name, List.of()),
                                                replies.getOrDefault(name, List.of()),
                                                groups.getOrDefault(name, List.of()),
                                                words.getOrDefault(name, none)[0],
                                                words.getOrDefault(name, none)[1])));
    }

    @Override
    public Entry<UserRows> read(int row, Map<String, String> cells, UserRows former) {
        UserFields reader = new UserFields(row);
        String name = reader.text("name", cells.get("name"));
        if (name == null) {
            reader.add("name", FieldFault.MISSING, "");
            return new Entry<>("", "", null, reader.faults());
        }
        NetworkUser there = (former == null ? UserRows.none(name) : former).shown(zone);
        String groups = cells.get("groups");
        String password = cells.getOrDefault("password", "");
        boolean open =
                cells.containsKey(NO_PASSWORD)
                        ? YesOrNo.read(reader, NO_PASSWORD, cells.get(NO_PASSWORD))
                        : there.withoutPassword();
        UserOrder order =
                new UserOrder(
                        name,
                        password,
                        open && password.isBlank(),
                        groups == null
                                ? there.groups()
                                : List.of(groups.split("(?U)\\s*[,;|\\n\u3001\uff0c\uff1b]\\s*")),
                        cells.getOrDefault("ends", there.ends()),
                        cells.containsKey("blocked")
                                ? YesOrNo.read(reader, "blocked", cells.get("blocked"))
                                : there.blocked(),
                        cells.getOrDefault("vlan", there.vlan()),
                        cells.getOrDefault("acl", there.acl()),
                        cells.getOrDefault("times", there.times()),
                        cells.containsKey("places")
                                ? reader.number("places", cells.get("places"))
                                : there.places(),
                        cells.getOrDefault("note", there.note()),
                        cells.getOrDefault("host", there.host()));
        return new Entry<>(key(name), name, next(reader, name, order, former), reader.faults());
    }

    @Override
    public Map<String, Object> values(UserRows rows) {
        NetworkUser user = rows.shown(zone);
        Map<String, Object> values = new HashMap<>();
        values.put("name", user.name());
        values.put("groups", user.groups());
        values.put("ends", user.ends() == null ? null : inZone(user.ends()));
        values.put("blocked", user.blocked());
        values.put("vlan", user.vlan());
        values.put("acl", user.acl());
        values.put("times", user.times());
        values.put("places", user.places());
        values.put("note", user.note());
        values.put("host", user.host());
        values.put(NO_PASSWORD, user.withoutPassword());
        return values;
    }

    private String inZone(String instant) {
        return DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(Instant.parse(instant).atZone(zone));
    }

    @Override
    public List<String> newGroups(Connection connection, Collection<UserRows> rows)
            throws SQLException {
        return BoundSql.all(
                connection,
                "SELECT unnest(?::text[]) EXCEPT SELECT groupname FROM radusergroup"
                        + " EXCEPT SELECT groupname FROM radgroupcheck"
                        + " EXCEPT SELECT groupname FROM radgroupreply",
                row -> row.getString(1),
                rows.stream().flatMap(user -> user.groups().stream()).distinct().toList());
    }

    @Override
    public boolean isSame(UserRows one, UserRows other) {
        return one.isSame(other, zone);
    }

    @Override
    public void store(
            Connection connection, Map<String, UserRows> former, Map<String, UserRows> next)
            throws SQLException {
        RuleTable.USER_CHECKS.replace(
                connection, rows(former, UserRows::checks), rows(next, UserRows::checks));
        RuleTable.USER_REPLIES.replace(
                connection, rows(former, UserRows::replies), rows(next, UserRows::replies));
        List<String[]> gone = new ArrayList<>();
        former.values().forEach(user -> gone.add(new String[] {user.name()}));
        ManyRows.execute(connection, "DELETE FROM radusergroup WHERE username = ANY (?)", gone);
        ManyRows.execute(connection, "DELETE FROM understudy_user WHERE username = ANY (?)", gone);
        List<String[]> groups = new ArrayList<>();
        List<String[]> words = new ArrayList<>();
        next.values().stream()
                .filter(user -> user != null)
                .forEach(
                        user -> {
                            for (int i = 0; i < user.groups().size(); i++) {
                                groups.add(
                                        new String[] {
                                            user.name(),
                                            user.groups().get(i),
                                            Integer.toString(i + 1)
                                        });
                            }
                            if (user.note() != null || user.host() != null) {
                                words.add(new String[] {user.name(), user.note(), user.host()});
                            }
                        });
        ManyRows.execute(
                connection,
                "INSERT INTO radusergroup (username, groupname, priority)"
                        + " SELECT a, b, c::integer FROM unnest(?, ?, ?) t (a, b, c)",
                groups);
        ManyRows.execute(
                connection,
                "INSERT INTO understudy_user (username, note, host)"
                        + " SELECT * FROM unnest(?, ?, ?) ON CONFLICT (username)"
                        + " DO UPDATE SET note = EXCLUDED.note, host = EXCLUDED.host",
                words);
    }

    private static Map<String, List<TableRow>> rows(
            Map<String, UserRows> users, Function<UserRows, List<TableRow>> which) {
        Map<String, List<TableRow>> rows = new LinkedHashMap<>();
        users.values().stream()
                .filter(user -> user != null)
                .forEach(user -> rows.put(user.name(), which.apply(user)));
        return rows;
    }
}
