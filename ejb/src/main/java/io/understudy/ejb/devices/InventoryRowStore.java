package io.understudy.ejb.devices;

import io.understudy.devices.inventory.GroupSettings;
import io.understudy.devices.store.SealedSettings;
import io.understudy.ejb.devices.view.InventoryRequest;
import io.understudy.ejb.devices.view.KnownKind;
import io.understudy.part.sheet.FieldReader;
import io.understudy.part.sheet.RowStore;
import io.understudy.part.sheet.SheetSubject;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Maps spreadsheet rows to devices. Groups that do not exist yet are created without settings. */
final class InventoryRowStore implements RowStore<InventoryRow> {

    /** SSH, SNMP and NETCONF. */
    private static final List<Integer> STANDARD_PORTS = List.of(22, 161, 830);

    private final SealedSettings cipher;
    private final List<KnownKind> kinds;
    private final InventoryParser parser;

    InventoryRowStore(SealedSettings cipher, List<KnownKind> kinds) {
        this.cipher = cipher;
        this.kinds = kinds;
        parser = new InventoryParser(cipher, kinds, group -> true);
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
                "enablePassword",
                "encoding");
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

    @Override
    public List<String> relatedKeys(String key) {
        String address = key.split(" ", -1)[0];
        List<String> related = new ArrayList<>();
        STANDARD_PORTS.forEach(port -> related.add(key(address, port)));
        if (!related.contains(key)) {
            return List.of();
        }
        related.add(address);
        return related;
    }

    /** A key with a standard port also finds a device that is stored without a port. */
    @Override
    public Map<String, InventoryRow> load(Connection connection, Collection<String> keys)
            throws SQLException {
        Set<String> wanted = Set.copyOf(keys);
        List<String> addresses = wanted.stream().map(key -> key.split(" ", -1)[0]).toList();
        List<InventoryRow> rows = InventoryBulkSql.findByAddress(connection, addresses);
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
        InventoryRow stored = Objects.requireNonNullElse(former, InventoryRow.NEW);
        InventoryRequest request =
                new InventoryRequest(
                        cells.get("address"),
                        InventoryCells.port(cells, reader),
                        cells.getOrDefault("name", stored.name()),
                        InventoryCells.kind(cells.getOrDefault("kind", stored.kind()), kinds),
                        cells.getOrDefault("groups", stored.group()),
                        cells.getOrDefault("note", stored.note()),
                        InventoryCells.credentials(cells, stored.credentials(cipher)),
                        null,
                        cells.get("encoding"),
                        null);
        InventoryRow next = parser.parse(request, stored, reader);
        return new Entry<>(keyOf(cells), next.name(), next, reader.faults());
    }

    @Override
    public Map<String, Object> values(InventoryRow row) {
        return Map.of(
                "address", row.address(),
                "port", Objects.toString(row.port(), ""),
                "name", row.name(),
                "kind", row.kind(),
                "groups", row.group(),
                "loginname", row.credentials(cipher).user(),
                "encoding", row.encodingName(),
                "note", Objects.toString(row.note(), ""));
    }

    @Override
    public List<String> newGroups(Connection connection, Collection<InventoryRow> rows)
            throws SQLException {
        return InventoryBulkSql.missingGroups(
                connection,
                rows.stream()
                        .map(InventoryRow::group)
                        .filter(group -> !group.isEmpty())
                        .distinct()
                        .toList());
    }

    @Override
    public boolean isSame(InventoryRow one, InventoryRow other) {
        return one.equals(other);
    }

    @Override
    public void store(
            Connection connection, Map<String, InventoryRow> former, Map<String, InventoryRow> next)
            throws SQLException {
        List<InventoryRow> written = new ArrayList<>();
        List<Long> deleted = new ArrayList<>();
        List<Long> outdated = new ArrayList<>();
        next.forEach(
                (key, row) -> {
                    InventoryRow stored = former.get(key);
                    if (row != null) {
                        written.add(row);
                        if (stored != null && row.outdatesCheckOf(stored)) {
                            outdated.add(stored.id());
                        }
                    } else if (stored != null) {
                        deleted.add(stored.id());
                    }
                });
        InventoryBulkSql.delete(connection, deleted);
        InventoryBulkSql.write(connection, written);
        InventoryBulkSql.resetChecks(connection, outdated);
        InventoryBulkSql.addGroups(
                connection, newGroups(connection, written), cipher.seal(GroupSettings.NONE));
    }
}
