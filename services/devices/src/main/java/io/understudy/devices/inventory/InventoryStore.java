package io.understudy.devices.inventory;

import io.understudy.devices.push.DeviceAccess;
import io.understudy.devices.push.DeviceFinder;
import io.understudy.devices.push.DeviceFinder.DeviceKind;
import io.understudy.devices.push.FoundDevice;
import io.understudy.devices.store.SealedSettings;
import io.understudy.devices.view.DeviceCheck;
import io.understudy.devices.view.DeviceReach;
import io.understudy.devices.view.InventoryDevice;
import io.understudy.devices.view.InventoryDevices;
import io.understudy.devices.view.InventoryEntry;
import io.understudy.devices.view.KeySettings;
import io.understudy.part.control.ServiceException;
import io.understudy.part.sheet.FieldFault;
import io.understudy.part.sheet.FieldReader;
import io.understudy.part.sheet.RowStore;
import io.understudy.part.sheet.SheetSubject;
import io.understudy.part.store.Connections;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Devices that people have entered, with the keys to them, which never leave this place. */
public final class InventoryStore implements RowStore<InventoryRow> {

    private static final int MOST_PORT = 65_535;

    /** SSH, SNMP and NETCONF. */
    private static final List<Integer> STANDARD_PORTS = List.of(22, 161, 830);

    private static final String COLUMNS =
            "d.id, d.address, d.port, d.name, d.kind, d.groupname, d.note, d.key, d.hostkey";

    private static final String FITTING =
            " FROM understudy_device d WHERE (? = '' OR strpos(lower(concat_ws(' ', d.address,"
                    + " d.name, d.kind, d.version, d.note)), ?) > 0) AND (? = '' OR d.groupname = ?)"
                    + " AND (? = '' OR d.state = ?)";

    private final Connections connections;
    private final SealedSettings seal;
    private final DeviceGroups groups;
    private final DeviceFinder finder;

    /**
     * @param finder knows the kinds that there are
     */
    public InventoryStore(
            Connections connections,
            SealedSettings seal,
            DeviceGroups groups,
            DeviceFinder finder) {
        this.connections = connections;
        this.seal = seal;
        this.groups = groups;
        this.finder = finder;
    }

    /**
     * Returns devices by name.
     *
     * @param text in address, name, kind, version or note; empty for all
     * @param group empty for all
     * @param state empty for all
     * @param after where the page before ended; empty for the first page
     */
    public InventoryDevices list(String text, String group, String state, String after, int limit)
            throws SQLException {
        int from = after.matches("\\d{1,6}") ? Integer.parseInt(after) : 0;
        String wanted = text.strip().toLowerCase(Locale.ROOT);
        String[] filter = {wanted, wanted, group, group, state, state};
        return connections.read(
                connection -> {
                    int total = count(connection, filter);
                    List<InventoryDevice> devices =
                            shown(
                                    connection,
                                    FITTING + " ORDER BY lower(d.name), d.id LIMIT ? OFFSET ?",
                                    filter,
                                    limit,
                                    from);
                    int end = from + devices.size();
                    return new InventoryDevices(
                            devices, total, end < total ? Integer.toString(end) : "");
                });
    }

    private static int count(Connection connection, String[] filter) throws SQLException {
        try (PreparedStatement select = connection.prepareStatement("SELECT count(*)" + FITTING)) {
            for (int i = 0; i < filter.length; i++) {
                select.setString(i + 1, filter[i]);
            }
            try (ResultSet found = select.executeQuery()) {
                found.next();
                return found.getInt(1);
            }
        }
    }

    /** Returns one device. */
    public InventoryDevice find(long id) throws SQLException, ServiceException {
        return connections.read(connection -> one(connection, id)).orElseThrow(() -> unknown(id));
    }

    private Optional<InventoryDevice> one(Connection connection, long id) throws SQLException {
        return shown(connection, " FROM understudy_device d WHERE d.id = ?", new String[0], id)
                .stream()
                .findFirst();
    }

    private List<InventoryDevice> shown(
            Connection connection, String rest, String[] texts, long... numbers)
            throws SQLException {
        List<InventoryDevice> devices = new ArrayList<>();
        try (PreparedStatement select =
                connection.prepareStatement(
                        "SELECT "
                                + COLUMNS
                                + ", d.version, d.says, d.state, d.comparison"
                                + rest)) {
            for (int i = 0; i < texts.length; i++) {
                select.setString(i + 1, texts[i]);
            }
            for (int i = 0; i < numbers.length; i++) {
                select.setLong(texts.length + i + 1, numbers[i]);
            }
            try (ResultSet found = select.executeQuery()) {
                while (found.next()) {
                    InventoryRow row = row(found);
                    devices.add(
                            new InventoryDevice(
                                    row.id(),
                                    row.address(),
                                    row.port(),
                                    row.name(),
                                    row.kind(),
                                    found.getString(10),
                                    found.getString(11),
                                    row.group(),
                                    row.note(),
                                    DeviceKeys.shown(opened(row.key())),
                                    row.hostKey(),
                                    new ArrayList<>(),
                                    found.getString(12),
                                    SealedSettings.read(found.getString(13), DeviceCheck.class)));
                }
            }
        }
        addReach(connection, devices);
        return devices;
    }

    private static void addReach(Connection connection, List<InventoryDevice> devices)
            throws SQLException {
        Map<Long, InventoryDevice> byId = new HashMap<>();
        devices.forEach(device -> byId.put(device.id(), device));
        try (PreparedStatement select =
                connection.prepareStatement(
                        "SELECT device, node, reached, since, why FROM understudy_device_reach"
                                + " WHERE device = ANY (?) ORDER BY node")) {
            select.setArray(1, connection.createArrayOf("bigint", byId.keySet().toArray()));
            try (ResultSet found = select.executeQuery()) {
                while (found.next()) {
                    byId.get(found.getLong(1))
                            .reach()
                            .add(
                                    new DeviceReach(
                                            found.getString(2),
                                            found.getBoolean(3),
                                            found.getTimestamp(4).toInstant().toString(),
                                            found.getString(5)));
                }
            }
        }
    }

    private KeySettings opened(String sealed) {
        return sealed == null
                ? KeySettings.NONE
                : seal.open(sealed, KeySettings.class).orElse(KeySettings.NONE);
    }

    /** Reads the first columns of a row, as {@link #COLUMNS} has them. */
    private static InventoryRow row(ResultSet found) throws SQLException {
        return new InventoryRow(
                found.getLong(1),
                found.getString(2),
                found.getObject(3, Integer.class),
                found.getString(4),
                found.getString(5),
                found.getString(6),
                found.getString(7),
                found.getString(8),
                found.getString(9));
    }

    private static List<InventoryRow> rows(Connection connection, String column, Object[] values)
            throws SQLException {
        List<InventoryRow> rows = new ArrayList<>();
        try (PreparedStatement select =
                connection.prepareStatement(
                        "SELECT "
                                + COLUMNS
                                + " FROM understudy_device d WHERE d."
                                + column
                                + " = ANY (?)")) {
            select.setArray(
                    1, connection.createArrayOf(column.equals("id") ? "bigint" : "text", values));
            try (ResultSet found = select.executeQuery()) {
                while (found.next()) {
                    rows.add(row(found));
                }
            }
        }
        return rows;
    }

    /**
     * Makes a device, or changes one.
     *
     * @param id 0 for a new one
     */
    public InventoryDevice save(long id, InventoryEntry entry)
            throws SQLException, ServiceException {
        FieldReader reader = new FieldReader(0);
        List<ServiceException> refusal = new ArrayList<>();
        Optional<InventoryDevice> saved =
                connections.change(
                        connection -> {
                            InventoryRow former =
                                    rows(connection, "id", new Object[] {id}).stream()
                                            .findFirst()
                                            .orElse(null);
                            InventoryRow next =
                                    next(
                                            reader,
                                            entry,
                                            former,
                                            groups.settings(connection)::containsKey);
                            if (id != 0 && former == null) {
                                refusal.add(unknown(id));
                            } else if (isTaken(connection, next)) {
                                refusal.add(taken(next.address()));
                            } else if (reader.faults().isEmpty()) {
                                return one(connection, write(connection, former, next));
                            }
                            return Optional.empty();
                        });
        if (!reader.faults().isEmpty()) {
            throw reader.refusal();
        }
        if (!refusal.isEmpty()) {
            throw refusal.get(0);
        }
        return saved.orElseThrow(() -> unknown(id));
    }

    private static boolean isTaken(Connection connection, InventoryRow next) throws SQLException {
        return next.address() != null
                && rows(connection, "address", new Object[] {next.address()}).stream()
                        .filter(row -> Objects.equals(row.port(), next.port()))
                        .anyMatch(row -> row.id() != next.id());
    }

    private static ServiceException taken(String address) {
        return new ServiceException(ServiceException.Kind.NAME_TAKEN, "aaa-device-taken", address);
    }

    private static ServiceException unknown(long id) {
        return new ServiceException(ServiceException.Kind.NOT_FOUND, "aaa-device-unknown", id);
    }

    /**
     * Writes what a device said of itself; the kind that somebody has entered stays. SNMP is no
     * more than a way to speak to it.
     */
    public static boolean learn(Connection connection, long id, FoundDevice found)
            throws SQLException {
        try (PreparedStatement update =
                connection.prepareStatement(
                        "UPDATE understudy_device SET kind = CASE WHEN kind IN ('', 'snmp') THEN ?"
                                + " ELSE kind END, version = ?, says = ? WHERE id = ?")) {
            update.setString(1, found.kind());
            update.setString(2, found.version());
            update.setString(3, found.says());
            update.setLong(4, id);
            return update.executeUpdate() > 0;
        }
    }

    /** Removes a device from the inventory; nothing is changed on it. */
    public InventoryDevice remove(long id) throws SQLException, ServiceException {
        return connections
                .change(
                        connection -> {
                            Optional<InventoryDevice> former = one(connection, id);
                            remove(connection, id);
                            return former;
                        })
                .orElseThrow(() -> unknown(id));
    }

    private static void remove(Connection connection, long id) throws SQLException {
        try (PreparedStatement delete =
                connection.prepareStatement("DELETE FROM understudy_device WHERE id = ?")) {
            delete.setLong(1, id);
            delete.executeUpdate();
        }
    }

    private InventoryRow next(
            FieldReader reader,
            InventoryEntry entry,
            InventoryRow former,
            Predicate<String> isGroup) {
        String address = reader.text("address", entry.address());
        if (address == null) {
            reader.add("address", FieldFault.MISSING, "");
        } else if (!DeviceAccess.isAddress(address)) {
            reader.add("address", FieldFault.NO_ADDRESS, address);
        }
        if (entry.port() != null && (entry.port() < 1 || entry.port() > MOST_PORT)) {
            reader.add("port", FieldFault.OUT_OF_RANGE, entry.port().toString());
        }
        String kind = text(reader.text("kind", entry.kind()));
        Optional<DeviceKind> known =
                finder.kinds().stream()
                        .filter(
                                one ->
                                        one.name().equalsIgnoreCase(kind)
                                                || one.title().equalsIgnoreCase(kind))
                        .findFirst();
        if (!kind.isEmpty() && known.isEmpty()) {
            reader.add("kind", FieldFault.NOT_OFFERED, kind);
        }
        String group = Objects.requireNonNullElse(reader.text("groups", entry.group()), "");
        if (!group.isEmpty() && !isGroup.test(group)) {
            reader.add("groups", FieldFault.NOT_OFFERED, group);
        }
        String name = reader.text("name", entry.name());
        KeySettings stored = opened(former == null ? null : former.key());
        KeySettings key = DeviceKeys.read(entry.key(), stored, reader);
        String hostKey = reader.text("hostKey", entry.hostKey());
        return new InventoryRow(
                former == null ? 0 : former.id(),
                address == null ? null : address.toLowerCase(Locale.ROOT),
                entry.port(),
                name == null ? address : name,
                known.map(DeviceKind::name).orElse(""),
                group,
                reader.note("note", entry.note()),
                // The same key stays sealed as it is, so that an import sees no change in it.
                key.way().isEmpty() ? null : key.equals(stored) ? former.key() : seal.seal(key),
                entry.hostKey() != null ? text(hostKey) : former == null ? "" : former.hostKey());
    }

    private static String text(String value) {
        return value == null ? "" : value;
    }

    /** Findings from before a change say nothing any more. */
    private static long write(Connection connection, InventoryRow former, InventoryRow row)
            throws SQLException {
        String columns = "address, port, name, kind, groupname, note, key, hostkey";
        String sql =
                row.id() == 0
                        ? "INSERT INTO understudy_device ("
                                + columns
                                + ") VALUES (?, ?, ?, ?, ?, ?, ?, ?) RETURNING id"
                        : "UPDATE understudy_device SET ("
                                + columns
                                + ") = (?, ?, ?, ?, ?, ?, ?, ?)"
                                + (isOther(former, row)
                                        ? ", state = 'UNCHECKED', comparison = NULL"
                                        : "")
                                + " WHERE id = ? RETURNING id";
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setString(1, row.address());
            statement.setObject(2, row.port(), java.sql.Types.INTEGER);
            statement.setString(3, row.name());
            statement.setString(4, row.kind());
            statement.setString(5, row.group());
            statement.setString(6, row.note());
            statement.setString(7, row.key());
            statement.setString(8, row.hostKey());
            if (row.id() != 0) {
                statement.setLong(9, row.id());
            }
            try (ResultSet found = statement.executeQuery()) {
                return found.next() ? found.getLong(1) : row.id();
            }
        }
    }

    private static boolean isOther(InventoryRow former, InventoryRow row) {
        return former == null
                || !former.address().equals(row.address())
                || !Objects.equals(former.port(), row.port())
                || !former.kind().equals(row.kind())
                || !former.group().equals(row.group());
    }

    @Override
    public List<String> fields() {
        return List.of(
                "address",
                "name",
                "kind",
                "groups",
                "community",
                "loginname",
                "password",
                "note",
                "port",
                "enablePassword");
    }

    @Override
    public SheetSubject subject() {
        return SheetSubject.DEVICES;
    }

    @Override
    public Class<InventoryRow> type() {
        return InventoryRow.class;
    }

    @Override
    public String key(String name) {
        return name.strip().toLowerCase(Locale.ROOT);
    }

    /** Devices behind one address differ by port. No address contains a space. */
    private static String key(String address, Integer port) {
        return port == null ? address : address + " " + port;
    }

    @Override
    public String keyOf(Map<String, String> cells) {
        return key(key(cells.get("address")), InventoryCells.port(cells, new FieldReader(0)));
    }

    /** A key with a standard port also finds a device that is stored without a port. */
    @Override
    public Map<String, InventoryRow> load(Connection connection, Collection<String> keys)
            throws SQLException {
        Set<String> wanted = Set.copyOf(keys);
        Object[] addresses = wanted.stream().map(key -> key.split(" ", -1)[0]).toArray();
        List<InventoryRow> rows = rows(connection, "address", addresses);
        Map<String, InventoryRow> found = new HashMap<>();
        rows.forEach(row -> found.put(key(row.address(), row.port()), row));
        for (InventoryRow row : rows) {
            if (row.port() == null && !wanted.contains(row.address())) {
                STANDARD_PORTS.stream()
                        .map(port -> key(row.address(), port))
                        .filter(key -> wanted.contains(key) && !found.containsKey(key))
                        .findFirst()
                        .ifPresent(key -> found.put(key, row));
            }
        }
        found.keySet().retainAll(wanted);
        return found;
    }

    @Override
    public Entry<InventoryRow> read(int row, Map<String, String> cells, InventoryRow former) {
        FieldReader reader = new FieldReader(row);
        InventoryRow there =
                former == null
                        ? new InventoryRow(0, null, null, null, "", "", null, null, "")
                        : former;
        InventoryRow next =
                next(
                        reader,
                        new InventoryEntry(
                                cells.get("address"),
                                InventoryCells.port(cells, reader),
                                cells.getOrDefault("name", there.name()),
                                InventoryCells.kind(
                                        cells.getOrDefault("kind", there.kind()), finder.kinds()),
                                cells.getOrDefault("groups", there.group()),
                                cells.getOrDefault("note", there.note()),
                                InventoryCells.credentials(cells, opened(there.key())),
                                null),
                        former,
                        group -> true);
        return new Entry<>(keyOf(cells), text(next.name()), next, reader.faults());
    }

    @Override
    public Map<String, Object> values(InventoryRow row) {
        return Map.of(
                "address", row.address(),
                "port", Objects.toString(row.port(), ""),
                "name", row.name(),
                "kind", row.kind(),
                "groups", row.group(),
                "loginname", opened(row.key()).user(),
                "note", text(row.note()));
    }

    @Override
    public List<String> newGroups(Connection connection, Collection<InventoryRow> rows)
            throws SQLException {
        Set<String> existing = groups.settings(connection).keySet();
        return rows.stream()
                .map(InventoryRow::group)
                .filter(group -> !group.isEmpty() && !existing.contains(group))
                .distinct()
                .toList();
    }

    @Override
    public boolean isSame(InventoryRow one, InventoryRow other) {
        return one.equals(other);
    }

    /** Groups that only the sheet names are made, and say nothing yet. */
    @Override
    public void store(
            Connection connection, Map<String, InventoryRow> former, Map<String, InventoryRow> next)
            throws SQLException {
        for (Map.Entry<String, InventoryRow> one : next.entrySet()) {
            InventoryRow there = former.get(one.getKey());
            if (one.getValue() != null) {
                write(connection, there, one.getValue());
            } else if (there != null) {
                remove(connection, there.id());
            }
        }
        groups.add(
                connection,
                next.values().stream()
                        .filter(Objects::nonNull)
                        .map(InventoryRow::group)
                        .filter(group -> !group.isEmpty())
                        .distinct()
                        .toList());
    }
}
