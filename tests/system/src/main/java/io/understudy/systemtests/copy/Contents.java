package io.understudy.systemtests.copy;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What a database holds, as its engine tells by SQL: for each table the number of its rows and a
 * sum over them that no order changes; for indexes, views, constraints and triggers their
 * definitions. Two databases with equal contents are copies of each other. The next numbers of
 * sequences are left out, as a server that was killed skips some: see {@link
 * ReferenceDatabase#takesRows}.
 */
public final class Contents {

    private static final String POSTGRES_TABLES =
            """
            select format('%I', tablename) from pg_tables where schemaname = 'public' order by 1
            """;

    private static final String POSTGRES_SUM =
            """
            select '%1$s', count(*) || ' ' || coalesce(sum(hashtextextended(t::text, 0)), 0)
                from %1$s t
            """;

    private static final String POSTGRES_DEFINITIONS =
            """
            select 'index ' || indexname, indexdef from pg_indexes where schemaname = 'public'
            union all select 'view ' || viewname, definition from pg_views
                where schemaname = 'public'
            union all select 'constraint ' || conname, pg_get_constraintdef(oid)
                from pg_constraint where connamespace = 'public'::regnamespace
            union all select 'trigger ' || tgname, pg_get_triggerdef(oid)
                from pg_trigger where not tgisinternal
            """;

    private static final String MARIA_TABLES =
            """
            select table_name from information_schema.tables
                where table_schema = database() and table_type = 'BASE TABLE' order by 1
            """;

    private static final String MARIA_COLUMNS =
            """
            select column_name from information_schema.columns
                where table_schema = database() and table_name = '%s' order by ordinal_position
            """;

    private static final String MARIA_SUM =
            """
            select '%1$s', concat(count(*), ' ', coalesce(sum(cast(
                    conv(left(md5(concat_ws(',', %2$s)), 15), 16, 10) as unsigned)), 0))
                from `%1$s`
            """;

    /** A view's text names its database. */
    private static final String MARIA_DEFINITIONS =
            """
            select concat('index ', table_name, ' ', index_name, ' ', seq_in_index),
                    concat(column_name, ' ', non_unique)
                from information_schema.statistics where table_schema = database()
            union all select concat('view ', table_name), view_definition
                from information_schema.views where table_schema = database()
            union all select concat('constraint ', constraint_name), referenced_table_name
                from information_schema.referential_constraints
                where constraint_schema = database()
            union all select concat('trigger ', trigger_name), action_statement
                from information_schema.triggers where trigger_schema = database()
            """;

    private Contents() {}

    /** Returns all that is compared between two copies: what, and how it is. */
    public static SortedMap<String, String> of(EnginePair.Kind kind, Connection connection)
            throws SQLException {
        SortedMap<String, String> found = read(connection, query(kind, connection));
        found.putAll(
                read(
                        connection,
                        kind == EnginePair.Kind.POSTGRESQL
                                ? POSTGRES_DEFINITIONS
                                : MARIA_DEFINITIONS));
        return found;
    }

    /**
     * Returns one statement that counts and sums the tables there are now. As it is one, it sees
     * all of them at the same moment.
     */
    static String query(EnginePair.Kind kind, Connection connection) throws SQLException {
        List<String> parts = new ArrayList<>();
        for (String table : tables(kind, connection)) {
            parts.add(
                    kind == EnginePair.Kind.POSTGRESQL
                            ? POSTGRES_SUM.formatted(table)
                            : MARIA_SUM.formatted(table, mariaRow(connection, table)));
        }
        return String.join(" union all ", parts);
    }

    private static String mariaRow(Connection connection, String table) throws SQLException {
        return texts(connection, MARIA_COLUMNS.formatted(table)).stream()
                .map(column -> "quote(`" + column + "`)")
                .collect(Collectors.joining(", "));
    }

    /** Returns how many rows each table has. */
    static SortedMap<String, String> rows(EnginePair.Kind kind, Connection connection)
            throws SQLException {
        String quote = kind == EnginePair.Kind.POSTGRESQL ? "" : "`";
        List<String> parts = new ArrayList<>();
        for (String table : tables(kind, connection)) {
            parts.add("select '%1$s', count(*) from %2$s%1$s%2$s".formatted(table, quote));
        }
        return read(connection, String.join(" union all ", parts));
    }

    /** PostgreSQL's names come quoted. */
    private static List<String> tables(EnginePair.Kind kind, Connection connection)
            throws SQLException {
        boolean postgres = kind == EnginePair.Kind.POSTGRESQL;
        List<String> tables = texts(connection, postgres ? POSTGRES_TABLES : MARIA_TABLES);
        if (tables.isEmpty()) {
            throw new SQLException("there is no table in " + connection.getCatalog());
        }
        return tables;
    }

    /** Returns the first column's texts with the second's. */
    static SortedMap<String, String> read(Connection connection, String query) throws SQLException {
        SortedMap<String, String> found = new TreeMap<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            while (rows.next()) {
                found.put(rows.getString(1), String.valueOf(rows.getString(2)));
            }
        }
        return found;
    }

    private static List<String> texts(Connection connection, String query) throws SQLException {
        List<String> found = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            while (rows.next()) {
                found.add(rows.getString(1));
            }
        }
        return found;
    }
}
