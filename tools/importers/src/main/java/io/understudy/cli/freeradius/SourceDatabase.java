package io.understudy.cli.freeradius;

import io.understudy.text.TextDecoder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * A read-only snapshot of a PostgreSQL or MariaDB database, whichever tables and columns it has.
 */
final class SourceDatabase {

    private static final int FETCH_SIZE = 2000;
    private static final Charset MARIADB_LATIN1 = Charset.forName("windows-1252");

    private static final String MARIADB_COLUMNS =
            "SELECT table_name, lower(column_name), coalesce(collation_name, data_type)"
                    + " FROM information_schema.columns WHERE table_schema = database()";

    /** Unlike information_schema, this also lists the tables that the user may not read. */
    private static final String POSTGRESQL_COLUMNS =
            "SELECT relname, attname, atttypid::regtype::text FROM pg_attribute"
                    + " JOIN pg_class c ON c.oid = attrelid WHERE pg_table_is_visible(c.oid)";

    private final Connection connection;
    private final boolean mariadb;

    /** By table and column: its type, or its collation if it is a text column of MariaDB. */
    private final Map<String, Map<String, String>> types = new HashMap<>();

    SourceDatabase(Connection connection, boolean mariadb) throws SQLException {
        this.connection = connection;
        this.mariadb = mariadb;
        connection.setReadOnly(true);
        connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
        connection.setAutoCommit(false);
        try (Statement statement = connection.createStatement()) {
            if (mariadb) {
                // FreeRADIUS wrote its DATETIME values in the server's zone.
                statement.execute("SET time_zone = @@global.time_zone, net_write_timeout = 600");
            }
            try (ResultSet columns =
                    statement.executeQuery(mariadb ? MARIADB_COLUMNS : POSTGRESQL_COLUMNS)) {
                while (columns.next()) {
                    types.computeIfAbsent(columns.getString(1), table -> new HashMap<>())
                            .put(columns.getString(2), columns.getString(3));
                }
            }
        }
    }

    boolean has(String table) {
        return types.containsKey(table);
    }

    boolean ignoresCase(String table, String column) {
        return type(table, column).matches(".*_ci|citext");
    }

    private String type(String table, String column) {
        return types.getOrDefault(table, Map.of()).getOrDefault(column, "");
    }

    /** Returns an expression for a time in seconds since 1970; null for MariaDB's zero date. */
    String seconds(String time) {
        return mariadb
                ? "nullif(floor(unix_timestamp(" + time + ")), 0)"
                : "floor(extract(epoch FROM " + time + "::timestamptz))";
    }

    /**
     * Streams the rows of a table, if it exists. Nulls and missing columns are empty strings.
     *
     * @param order columns to sort by, as far as the table has them
     */
    void forEach(
            String table,
            List<String> columns,
            String condition,
            List<String> order,
            Consumer<Map<String, String>> action)
            throws SQLException {
        if (!has(table)) {
            return;
        }
        String sorting =
                order.stream()
                        .filter(types.get(table)::containsKey)
                        .collect(Collectors.joining(", "));
        String selection =
                columns.stream()
                        .map(column -> selected(table, column))
                        .collect(Collectors.joining(", "));
        try (Statement statement = connection.createStatement()) {
            statement.setFetchSize(FETCH_SIZE);
            try (ResultSet rows =
                    statement.executeQuery(
                            "SELECT "
                                    + selection
                                    + " FROM "
                                    + table
                                    + " WHERE "
                                    + condition
                                    + (sorting.isEmpty() ? "" : " ORDER BY " + sorting))) {
                while (rows.next()) {
                    Map<String, String> row = new HashMap<>();
                    for (int i = 0; i < columns.size(); i++) {
                        String column = columns.get(i);
                        row.put(
                                column,
                                isLatin1(table, column)
                                        ? decode(rows.getBytes(i + 1))
                                        : Objects.toString(rows.getString(i + 1), ""));
                    }
                    action.accept(row);
                }
            }
        }
    }

    private String selected(String table, String column) {
        String type = type(table, column);
        if (type.isEmpty()) {
            return "NULL";
        }
        if (type.matches("datetime|timestamp.*")) {
            return seconds(column);
        }
        return isLatin1(table, column) ? "CAST(" + column + " AS BINARY)" : column;
    }

    private boolean isLatin1(String table, String column) {
        return type(table, column).startsWith("latin1");
    }

    /** PHP applications such as daloRADIUS stored UTF-8 in latin1 columns. */
    private static String decode(byte[] bytes) {
        return bytes == null
                ? ""
                : TextDecoder.strict(bytes, StandardCharsets.UTF_8)
                        .orElseGet(() -> new String(bytes, MARIADB_LATIN1));
    }
}
