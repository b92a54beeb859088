package io.understudy.storage.postgresql.snapshot;

import static io.understudy.storage.snapshot.Sql.column;
import static io.understudy.storage.snapshot.Sql.execute;
import static io.understudy.storage.snapshot.Sql.rows;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Counts the rows that a dump holds: those of ordinary tables, partitions one by one. */
final class PostgresRows {

    // What an extension brings is made by its package and not dumped.
    private static final String TABLES =
            """
            SELECT n.nspname || '.' || c.relname, format('%I.%I', n.nspname, c.relname)
            FROM pg_catalog.pg_class c
            JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace
            WHERE c.relkind = 'r' AND c.relpersistence <> 't'
              AND n.nspname <> 'information_schema' AND n.nspname !~ '^pg_'
              AND NOT EXISTS (SELECT FROM pg_catalog.pg_depend d
                  WHERE d.classid = 'pg_catalog.pg_class'::regclass
                    AND d.objid = c.oid AND d.deptype = 'e')
            """;

    private PostgresRows() {}

    /** Returns them by {@code SCHEMA.TABLE}, as the session's transaction sees them. */
    static Map<String, Long> of(Connection session) throws SQLException {
        execute(session, "SET row_security = off");
        Map<String, Long> counted = new TreeMap<>();
        for (List<String> table : tables(session)) {
            String count = column(session, "SELECT count(*) FROM ONLY " + table.get(1)).get(0);
            counted.merge(table.get(0), Long.parseLong(count), Long::sum);
        }
        return counted;
    }

    /** Returns each table's name, and how it is written in a command. */
    static List<List<String>> tables(Connection session) throws SQLException {
        return rows(session, TABLES);
    }
}
