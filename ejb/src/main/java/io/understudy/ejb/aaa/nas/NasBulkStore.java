package io.understudy.ejb.aaa.nas;

import io.understudy.ejb.aaa.BulkSql;
import io.understudy.part.store.BoundSql;
import io.understudy.part.store.ManyRows;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/** Reads and writes NAS entries in chunks. An instance serves one pass of one import. */
final class NasBulkStore {

    private static final String COLUMNS =
            "nasname, shortname, type, secret, messageauthenticator, description, changeport";
    private static final String SELECT = "SELECT id, " + COLUMNS + " FROM nas";
    private static final String ROWS =
            " FROM unnest(?::bigint[], ?, ?, ?, ?, ?, ?, ?::integer[]) r (id, a, n, k, s, m, d, p)";

    private NasAddresses addresses;

    /** Passes all entries to an action, in order of name. */
    static void forEach(Connection connection, Consumer<NasValues> action) throws SQLException {
        BulkSql.forEachChunk(
                connection,
                SELECT + " ORDER BY lower(shortname), id",
                NasBulkStore::values,
                chunk -> chunk.forEach(action));
    }

    /** Returns the existing entries by their {@link NasAddresses#key}. */
    Map<String, NasValues> byKeys(Connection connection, Collection<String> keys)
            throws SQLException {
        if (addresses == null) {
            addresses = NasAddresses.read(connection);
        }
        List<Long> ids = keys.stream().flatMap(key -> addresses.byKey(key).stream()).toList();
        Map<String, NasValues> found = new HashMap<>();
        BoundSql.all(
                        connection,
                        SELECT + " WHERE id = ANY (?::bigint[])",
                        NasBulkStore::values,
                        ids)
                .forEach(nas -> found.put(NasAddresses.key(nas.address()), nas));
        return found;
    }

    /** Updates the entries that have an ID, and inserts the others. */
    void save(Connection connection, List<NasValues> entries) throws SQLException {
        ManyRows.execute(
                connection,
                "UPDATE nas SET ("
                        + COLUMNS
                        + ") = (a, n, k, s, m, d, p)"
                        + ROWS
                        + " WHERE nas.id = r.id",
                entries.stream().filter(nas -> nas.id() != 0).map(NasBulkStore::columns).toList());
        long lastId = BoundSql.number(connection, "SELECT max(id) FROM nas");
        List<String[]> added =
                entries.stream().filter(nas -> nas.id() == 0).map(NasBulkStore::columns).toList();
        ManyRows.execute(
                connection,
                "INSERT INTO nas (" + COLUMNS + ") SELECT a, n, k, s, m, d, p" + ROWS,
                added);
        List<NasValues> inserted =
                BoundSql.all(connection, SELECT + " WHERE id > ?", NasBulkStore::values, lastId);
        if (addresses != null && inserted.size() == added.size()) {
            inserted.forEach(nas -> addresses.add(nas.address(), nas.id()));
        } else {
            // Another tool has assigned IDs beyond the sequence: read the addresses again.
            addresses = null;
        }
    }

    void delete(Connection connection, List<Long> ids) throws SQLException {
        if (!ids.isEmpty()) {
            BoundSql.change(connection, "DELETE FROM nas WHERE id = ANY (?::bigint[])", ids);
        }
    }

    private static String[] columns(NasValues nas) {
        return new String[] {
            Long.toString(nas.id()),
            nas.address(),
            nas.name(),
            nas.kind(),
            nas.secret(),
            nas.signedColumn(),
            nas.note(),
            Objects.toString(nas.coaPort(), null)
        };
    }

    private static NasValues values(ResultSet row) throws SQLException {
        return NasValues.ofColumns(
                row.getLong("id"),
                row.getString("nasname"),
                row.getString("shortname"),
                row.getString("type"),
                row.getString("secret"),
                row.getString("messageauthenticator"),
                row.getString("description"),
                row.getObject("changeport", Integer.class));
    }
}
