package io.understudy.storage.postgresql;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Finds the tables and sequences whose content is in neither a standby nor a base backup. */
final class UnloggedTables {

    private static final Duration ANSWER = Duration.ofSeconds(10);

    /** A session in a template would get in the way of CREATE DATABASE. */
    static final String DATABASES =
            "SELECT datname FROM pg_database"
                    + " WHERE datallowconn AND NOT datistemplate AND datconnlimit <> -2 ORDER BY 1";

    /** The sequence of an unlogged table's column is unlogged too, and not worth naming. */
    private static final String TABLES =
            """
            SELECT pg_catalog.format('%I.%s.%I', current_database(), relnamespace::regnamespace, relname)
            FROM pg_class c
            WHERE relpersistence = 'u' AND (relkind = 'r' OR relkind = 'S' AND NOT EXISTS (
                SELECT FROM pg_depend d JOIN pg_class t ON t.oid = d.refobjid
                WHERE d.classid = 'pg_class'::regclass AND d.refclassid = d.classid
                  AND d.objid = c.oid AND t.relpersistence = 'u'))
            ORDER BY 1
            """;

    private UnloggedTables() {}

    /** Returns their qualified names, for all databases of the server. */
    static List<String> find(Sessions own) throws SQLException {
        List<String> tables = new ArrayList<>();
        for (String database : own.run(ANSWER, connection -> column(connection, DATABASES))) {
            try (Connection connection = own.openDatabase(database, ANSWER)) {
                tables.addAll(column(connection, TABLES));
            }
        }
        return tables;
    }

    private static List<String> column(Connection connection, String sql) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            while (rows.next()) {
                values.add(rows.getString(1));
            }
        }
        return values;
    }
}
