package io.understudy.storage.postgresql.compare;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A table and the queries that compare it. All names are quoted by PostgreSQL where needed.
 *
 * @param key the columns of the primary key; empty without one
 */
record TableDefinition(String name, List<String> columns, List<String> key) {

    /** Rows are read in pieces of this size, so that a large value needs no large buffer. */
    private static final int CHUNK_BYTES = 32 * 1024;

    private static final String READABLE_TABLES =
            """
            SELECT format('%I.%I', n.nspname, c.relname),
              ARRAY(SELECT quote_ident(attname) FROM pg_attribute
                    WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped ORDER BY attnum),
              ARRAY(SELECT quote_ident(attname) FROM pg_attribute, pg_constraint
                    WHERE attrelid = c.oid AND conrelid = c.oid AND contype = 'p'
                      AND attnum = ANY (conkey) ORDER BY attnum)
            FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
            WHERE c.relkind = 'r' AND c.relpersistence = 'p'
              AND (n.nspname NOT IN ('pg_catalog', 'information_schema')
                   OR c.relname = 'pg_largeobject')
              AND has_schema_privilege(n.oid, 'USAGE') AND has_table_privilege(c.oid, 'SELECT')
              AND NOT row_security_active(c.oid)
            """;

    /** Returns the tables that a connection may read in full, by name. */
    static Map<String, TableDefinition> readAll(Connection connection) throws SQLException {
        Map<String, TableDefinition> tables = new HashMap<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(READABLE_TABLES)) {
            while (rows.next()) {
                tables.put(
                        rows.getString(1),
                        new TableDefinition(rows.getString(1), names(rows, 2), names(rows, 3)));
            }
        }
        return tables;
    }

    private static List<String> names(ResultSet rows, int column) throws SQLException {
        return List.of((String[]) rows.getArray(column).getArray());
    }

    /** Returns the CSV header. SQL and CSV quote names in the same way. */
    String header() {
        return Stream.concat(Stream.of("split_difference"), columns.stream())
                .collect(Collectors.joining(",", "", "\n"));
    }

    /**
     * Selects each row's key hash, row hash and location, ordered by the hashes. Without a primary
     * key the whole row is the key.
     *
     * @param shape the table whose columns are compared; those that this table lacks are null
     */
    String hashQuery(TableDefinition shape) {
        return "SELECT %s, %s, ctid::text FROM ONLY %s ORDER BY 1, 2"
                .formatted(
                        hash(shape.key.isEmpty() ? shape.columns : shape.key),
                        hash(shape.columns),
                        name);
    }

    /** Selects the rows at these locations as pieces of CSV lines in UTF-8. */
    String csvQuery(TableDefinition shape, String label, List<String> locations) {
        String fields =
                values(shape.columns)
                        .map(TableDefinition::csvField)
                        .map(field -> ", " + field)
                        .collect(Collectors.joining());
        return """
                SELECT substring(line FROM start FOR %1$s), start = 1
                FROM (SELECT convert_to(array_to_string(ARRAY['%2$s'%3$s], ',') || chr(10), 'UTF8')
                      FROM ONLY %4$s WHERE ctid = ANY ('{"%5$s"}'::tid[]) OFFSET 0) AS lines (line),
                  generate_series(1, length(line), %1$s) AS start
                """
                .formatted(CHUNK_BYTES, label, fields, name, String.join("\",\"", locations));
    }

    /** Uses format(), because a cast to text could run a function of the application. */
    private static String csvField(String value) {
        return ("CASE num_nulls(%1$s) WHEN 1 THEN '' ELSE '\"' ||"
                        + " replace(format('%%s', %1$s) COLLATE \"C\", '\"', '\"\"') || '\"' END")
                .formatted(value);
    }

    private String hash(List<String> names) {
        return values(names)
                .collect(
                        Collectors.joining(
                                ", ", "sha256(convert_to(format('%s', ROW(", ")), 'UTF8'))"));
    }

    private Stream<String> values(List<String> names) {
        return names.stream().map(column -> columns.contains(column) ? column : "NULL::text");
    }
}
