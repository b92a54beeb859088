package io.understudy.ejb.devices;

import io.understudy.part.store.BoundSql;
import io.understudy.part.store.ManyRows;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** The set-based statements of an import, each of which handles a whole chunk of devices. */
final class InventoryBulkSql {

    private static final String SELECT =
            """
            SELECT id, address, port, name, kind, groupname, note, key, hostkey, encoding
            FROM understudy_device WHERE address = ANY (?)
            """;

    private static final String WRITE =
            """
            INSERT INTO understudy_device
                (id, address, port, name, kind, groupname, note, key, hostkey, encoding)
            SELECT coalesce(nullif(id::bigint, 0), nextval('understudy_device_id_seq')),
                address, port::integer, name, kind, groupname, note, key, hostkey, encoding
            FROM unnest(?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
                AS given (id, address, port, name, kind, groupname, note, key, hostkey, encoding)
            ON CONFLICT (id) DO UPDATE SET address = excluded.address, port = excluded.port,
                name = excluded.name, kind = excluded.kind, groupname = excluded.groupname,
                note = excluded.note, key = excluded.key, hostkey = excluded.hostkey,
                encoding = excluded.encoding
            """;

    private InventoryBulkSql() {}

    static List<InventoryRow> findByAddress(Connection connection, List<String> addresses)
            throws SQLException {
        return BoundSql.all(connection, SELECT, InventoryBulkSql::row, addresses);
    }

    private static InventoryRow row(ResultSet row) throws SQLException {
        return new InventoryRow(
                row.getLong("id"),
                row.getString("address"),
                row.getObject("port", Integer.class),
                row.getString("name"),
                row.getString("kind"),
                row.getString("groupname"),
                row.getString("note"),
                row.getString("key"),
                row.getString("hostkey"),
                row.getString("encoding"));
    }

    /** Inserts the rows without an ID, and updates the others. */
    static void write(Connection connection, List<InventoryRow> rows) throws SQLException {
        ManyRows.execute(connection, WRITE, rows.stream().map(InventoryBulkSql::columns).toList());
    }

    private static String[] columns(InventoryRow row) {
        return new String[] {
            Long.toString(row.id()),
            row.address(),
            Objects.toString(row.port(), null),
            row.name(),
            row.kind(),
            row.group(),
            row.note(),
            row.key(),
            row.hostKey(),
            row.encoding()
        };
    }

    static void delete(Connection connection, List<Long> ids) throws SQLException {
        BoundSql.change(
                connection, "DELETE FROM understudy_device WHERE id = ANY (?::bigint[])", ids);
    }

    static void resetChecks(Connection connection, List<Long> ids) throws SQLException {
        BoundSql.change(
                connection,
                "UPDATE understudy_device SET state = 'UNCHECKED', comparison = NULL"
                        + " WHERE id = ANY (?::bigint[])",
                ids);
    }

    /** Returns the names that no group has, in the given order. */
    static List<String> missingGroups(Connection connection, List<String> names)
            throws SQLException {
        String sql = "SELECT name FROM understudy_device_group WHERE name = ANY (?)";
        Set<String> existing =
                Set.copyOf(BoundSql.all(connection, sql, row -> row.getString(1), names));
        return names.stream().filter(name -> !existing.contains(name)).toList();
    }

    static void addGroups(Connection connection, List<String> names, String encryptedSettings)
            throws SQLException {
        BoundSql.change(
                connection,
                "INSERT INTO understudy_device_group (name, settings) SELECT unnest(?), ?",
                names,
                encryptedSettings);
    }
}
