package io.understudy.aaa.data;

import io.understudy.aaa.packet.AddressRange;
import io.understudy.aaa.view.DeviceOrder;
import io.understudy.aaa.view.NetworkDevice;
import io.understudy.aaa.view.NetworkDevices;
import io.understudy.part.control.ServiceException;
import io.understudy.part.sheet.FieldFault;
import io.understudy.part.sheet.FieldReader;
import io.understudy.part.sheet.RowStore;
import io.understudy.part.sheet.SheetSubject;
import io.understudy.part.store.Connections;
import io.understudy.part.store.SealedSecrets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Devices that may ask, each with its secret, which never leaves this place. */
public final class DeviceStore implements RowStore<DeviceRow> {

    private static final String ALL =
            "SELECT id, nasname, coalesce(shortname, nasname), coalesce(type, 'other'),"
                    + " coalesce(secret, ''), coalesce(messageauthenticator, 'auto'), description"
                    + " FROM nas";

    private static final Set<String> SIGNED = Set.of("yes", "no", "auto");

    private final Connections connections;
    private final Optional<SealedSecrets> secrets;

    /**
     * @param secrets seals the secrets, if there is a key
     */
    public DeviceStore(Connections connections, Optional<SealedSecrets> secrets) {
        this.connections = connections;
        this.secrets = secrets;
    }

    /**
     * Returns devices by name.
     *
     * @param text in address, name or note; empty for all
     * @param after where the page before ended; empty for the first page
     */
    public NetworkDevices list(String text, String after, int limit) throws SQLException {
        String wanted = text.toLowerCase(Locale.ROOT);
        List<DeviceRow> all = connections.read(DeviceStore::all);
        List<DeviceRow> fitting = all.stream().filter(row -> words(row).contains(wanted)).toList();
        int from = after.matches("\\d{1,6}") ? Integer.parseInt(after) : 0;
        int to = Math.min(fitting.size(), from + limit);
        return new NetworkDevices(
                from >= to
                        ? List.of()
                        : fitting.subList(from, to).stream().map(DeviceRow::shown).toList(),
                fitting.size(),
                to >= fitting.size() ? "" : Integer.toString(to));
    }

    private static String words(DeviceRow row) {
        String note = row.note() == null ? "" : row.note();
        return (row.address() + " " + row.name() + " " + note).toLowerCase(Locale.ROOT);
    }

    private static List<DeviceRow> all(Connection connection) throws SQLException {
        List<DeviceRow> rows = new ArrayList<>();
        try (PreparedStatement select =
                        connection.prepareStatement(ALL + " ORDER BY lower(shortname), id");
                ResultSet found = select.executeQuery()) {
            while (found.next()) {
                rows.add(
                        new DeviceRow(
                                found.getLong(1),
                                found.getString(2),
                                found.getString(3),
                                found.getString(4),
                                found.getString(5),
                                signed(found.getString(6)),
                                found.getString(7)));
            }
        }
        return rows;
    }

    private static String signed(String word) {
        return switch (word.toLowerCase(Locale.ROOT)) {
            case "yes", "true" -> "yes";
            case "no", "false" -> "no";
            default -> "auto";
        };
    }

    /** Returns one device. */
    public NetworkDevice find(long id) throws SQLException, ServiceException {
        return connections.read(DeviceStore::all).stream()
                .filter(row -> row.id() == id)
                .findFirst()
                .orElseThrow(() -> unknown(id))
                .shown();
    }

    /**
     * Makes a device, or changes one.
     *
     * @param id 0 for a new one
     */
    public NetworkDevice save(long id, DeviceOrder order) throws SQLException, ServiceException {
        FieldReader reader = new FieldReader(0);
        List<ServiceException> refusal = new ArrayList<>();
        DeviceRow saved =
                connections.change(
                        connection -> {
                            List<DeviceRow> all = all(connection);
                            Optional<DeviceRow> former =
                                    all.stream().filter(row -> row.id() == id).findFirst();
                            DeviceRow next = next(reader, order, former.orElse(null));
                            String key = key(next.address() == null ? "" : next.address());
                            if (id != 0 && former.isEmpty()) {
                                refusal.add(unknown(id));
                            } else if (all.stream()
                                    .anyMatch(
                                            row ->
                                                    row.id() != id
                                                            && key(row.address()).equals(key))) {
                                refusal.add(
                                        new ServiceException(
                                                ServiceException.Kind.NAME_TAKEN,
                                                "aaa-device-taken",
                                                next.address()));
                            } else if (reader.faults().isEmpty()) {
                                return write(connection, next);
                            }
                            return next;
                        });
        if (!reader.faults().isEmpty()) {
            throw reader.refusal();
        }
        if (!refusal.isEmpty()) {
            throw refusal.get(0);
        }
        return saved.shown();
    }

    private static ServiceException unknown(long id) {
        return new ServiceException(ServiceException.Kind.NOT_FOUND, "aaa-device-unknown", id);
    }

    /** Removes a device: it is not answered any more. */
    public NetworkDevice remove(long id) throws SQLException, ServiceException {
        return connections
                .change(
                        connection -> {
                            Optional<DeviceRow> former =
                                    all(connection).stream()
                                            .filter(row -> row.id() == id)
                                            .findFirst();
                            if (former.isPresent()) {
                                remove(connection, id);
                            }
                            return former;
                        })
                .orElseThrow(() -> unknown(id))
                .shown();
    }

    private static void remove(Connection connection, long id) throws SQLException {
        try (PreparedStatement delete =
                connection.prepareStatement("DELETE FROM nas WHERE id = ?")) {
            delete.setLong(1, id);
            delete.executeUpdate();
        }
    }

    private DeviceRow next(FieldReader reader, DeviceOrder order, DeviceRow former) {
        String address = reader.text("address", order.address());
        if (address == null) {
            reader.add("address", FieldFault.MISSING, "");
        } else if (AddressRange.read(address).isEmpty()) {
            reader.add("address", FieldFault.NO_ADDRESS, address);
        }
        String name = reader.text("name", order.name());
        String secret = reader.secret("secret", order.secret());
        String stored = former == null ? "" : former.secret();
        if (secret == null && stored.isEmpty()) {
            reader.add("secret", FieldFault.MISSING, "");
        }
        String signed =
                order.signed() == null || order.signed().isBlank() ? "auto" : order.signed();
        if (!SIGNED.contains(signed)) {
            reader.add("signed", FieldFault.NO_CHOICE, signed);
        }
        String kind = reader.text("kind", order.kind());
        return new DeviceRow(
                former == null ? 0 : former.id(),
                address,
                name == null ? address : name,
                kind == null ? "other" : kind,
                secret == null ? stored : RowStore.kept(keyFor(stored), secret, stored),
                signed,
                reader.note("note", order.note()));
    }

    /** A secret in plain text stays so when it is changed: another server may be reading it. */
    private Optional<SealedSecrets> keyFor(String stored) {
        return stored.isEmpty() || SealedSecrets.isSealed(stored) ? secrets : Optional.empty();
    }

    private static DeviceRow write(Connection connection, DeviceRow row) throws SQLException {
        String columns = "nasname, shortname, type, secret, messageauthenticator, description";
        String sql =
                row.id() == 0
                        ? "INSERT INTO nas (" + columns + ") VALUES (?, ?, ?, ?, ?, ?) RETURNING id"
                        : "UPDATE nas SET ("
                                + columns
                                + ") = (?, ?, ?, ?, ?, ?) WHERE id = ?"
                                + " RETURNING id";
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setString(1, row.address());
            statement.setString(2, row.name());
            statement.setString(3, row.kind());
            statement.setString(4, row.secret());
            statement.setString(5, row.signed().equals("auto") ? null : row.signed());
            statement.setString(6, row.note());
            if (row.id() != 0) {
                statement.setLong(7, row.id());
            }
            try (ResultSet found = statement.executeQuery()) {
                long id = found.next() ? found.getLong(1) : row.id();
                return new DeviceRow(
                        id,
                        row.address(),
                        row.name(),
                        row.kind(),
                        row.secret(),
                        row.signed(),
                        row.note());
            }
        }
    }

    @Override
    public List<String> fields() {
        return List.of("address", "name", "secret", "kind", "signed", "note");
    }

    @Override
    public SheetSubject subject() {
        return SheetSubject.DEVICES;
    }

    @Override
    public Class<DeviceRow> type() {
        return DeviceRow.class;
    }

    /** All spellings of a range are one. */
    @Override
    public String key(String name) {
        return AddressRange.read(name)
                .map(range -> HexFormat.of().formatHex(range.first()) + "/" + range.prefix())
                .orElse(name);
    }

    @Override
    public Map<String, DeviceRow> load(Connection connection, Collection<String> keys)
            throws SQLException {
        Set<String> wanted = Set.copyOf(keys);
        Map<String, DeviceRow> found = new HashMap<>();
        for (DeviceRow row : all(connection)) {
            if (wanted.contains(key(row.address()))) {
                found.put(key(row.address()), row);
            }
        }
        return found;
    }

    @Override
    public Entry<DeviceRow> read(int row, Map<String, String> cells, DeviceRow former) {
        FieldReader reader = new FieldReader(row);
        DeviceRow there = former == null ? new DeviceRow(0, "", "", "", "", "auto", "") : former;
        DeviceRow next =
                next(
                        reader,
                        new DeviceOrder(
                                cells.get("address"),
                                cells.getOrDefault("name", there.name()),
                                cells.getOrDefault("kind", there.kind()),
                                YesOrNo.normalise(cells.getOrDefault("signed", there.signed())),
                                cells.get("secret"),
                                cells.getOrDefault("note", there.note())),
                        former);
        String address = next.address() == null ? "" : next.address();
        return new Entry<>(key(address), next.name(), next, reader.faults());
    }

    @Override
    public Map<String, Object> values(DeviceRow row) {
        return Map.of(
                "address", row.address(),
                "name", row.name(),
                "kind", row.kind(),
                "signed", row.signed(),
                "note", Objects.requireNonNullElse(row.note(), ""));
    }

    @Override
    public boolean isSame(DeviceRow one, DeviceRow other) {
        return one.shown().equals(other.shown()) && Objects.equals(one.secret(), other.secret());
    }

    @Override
    public void store(
            Connection connection, Map<String, DeviceRow> former, Map<String, DeviceRow> next)
            throws SQLException {
        for (Map.Entry<String, DeviceRow> one : next.entrySet()) {
            DeviceRow there = former.get(one.getKey());
            if (one.getValue() != null) {
                write(connection, one.getValue());
            } else if (there != null) {
                remove(connection, there.id());
            }
        }
    }
}
