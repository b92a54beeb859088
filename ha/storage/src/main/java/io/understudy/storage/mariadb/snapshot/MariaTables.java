package io.understudy.storage.mariadb.snapshot;

import static io.understudy.storage.mariadb.snapshot.MariaSessions.quoted;
import static io.understudy.storage.snapshot.Sql.column;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The tables of databases; sequences are tables too, views are not. */
final class MariaTables {

    private MariaTables() {}

    /** Returns all, ours included. */
    static List<String> of(Connection session, String database) throws SQLException {
        return column(
                session,
                "SELECT table_name FROM information_schema.tables"
                        + " WHERE table_schema = ? AND table_type NOT LIKE '%VIEW' ORDER BY 1",
                database);
    }

    static boolean has(Connection session, String database, String table) throws SQLException {
        return of(session, database).contains(table);
    }

    /** Returns those of a type as {@code information_schema.tables} names it. */
    static List<String> of(Connection session, String database, String type) throws SQLException {
        return column(
                session,
                "SELECT table_name FROM information_schema.tables"
                        + " WHERE table_schema = ? AND table_type = ?",
                database,
                type);
    }

    /** Returns the rows by table, with those of its history, without sequences and ours. */
    static Map<String, Long> rows(Connection session, String database) throws SQLException {
        Set<String> sequences = Set.copyOf(of(session, database, "SEQUENCE"));
        Set<String> versioned = Set.copyOf(of(session, database, "SYSTEM VERSIONED"));
        Map<String, Long> counted = new TreeMap<>();
        for (String table : of(session, database)) {
            if (!sequences.contains(table)
                    && !table.equals(Definitions.TABLE)
                    && !table.equals(MariaSwap.LEAVING)) {
                String all = versioned.contains(table) ? " FOR SYSTEM_TIME ALL" : "";
                String count =
                        column(session, "SELECT count(*) FROM " + quoted(database, table) + all)
                                .get(0);
                counted.put(table, Long.parseLong(count));
            }
        }
        return counted;
    }
}
