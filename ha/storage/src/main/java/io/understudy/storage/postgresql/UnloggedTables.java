package io.understudy.storage.postgresql;

import io.understudy.core.config.database.DatabaseConfiguration.Protection;
import io.understudy.core.database.UncopiedTables;
import io.understudy.storage.replica.DatabaseEvent;
import io.understudy.storage.replica.DatabaseEvents;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.storage.snapshot.Sql;
import io.understudy.text.Phrase;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Makes unlogged tables and sequences logged, since their content would be in neither a standby nor
 * a base backup. Asynchronous protection leaves them as they are.
 */
final class UnloggedTables {

    private static final System.Logger LOG = System.getLogger(UnloggedTables.class.getName());
    private static final Duration ANSWER = Duration.ofSeconds(10);

    /** A session in a template would get in the way of CREATE DATABASE. */
    static final String DATABASES =
            "SELECT datname FROM pg_database"
                    + " WHERE datallowconn AND NOT datistemplate AND datconnlimit <> -2 ORDER BY 1";

    /** The sequence of an unlogged table's column follows the table, and is not worth naming. */
    private static final String TABLES =
            """
            SELECT pg_catalog.format('%I.%s.%I', current_database(), relnamespace::regnamespace, relname)
            FROM pg_class c
            WHERE relpersistence = 'u' AND (relkind = 'r' OR relkind = 'S' AND NOT EXISTS (
                SELECT FROM pg_depend d JOIN pg_class t ON t.oid = d.refobjid
                WHERE d.classid = 'pg_class'::regclass AND d.refclassid = d.classid
                AND d.objid = c.oid AND t.relpersistence = 'u'))
            """;

    /**
     * The application cannot use a table while it is rewritten, so a large one is left. A logged
     * table could also join a publication, and then refuse updates for lack of a key.
     */
    static final String CONVERTIBLE =
            "pg_total_relation_size(c.oid) <= 100 << 20 AND NOT EXISTS (SELECT FROM pg_publication)";

    /** The application's statements queue behind one that waits for its lock. */
    private static final String LIMITS = "SET lock_timeout = '200ms'; SET statement_timeout = '8s'";

    private final DatabasePlace place;
    private final Sessions own;
    private final DatabaseEvents events;

    UnloggedTables(DatabasePlace place, Sessions own, DatabaseEvents events) {
        this.place = place;
        this.own = own;
        this.events = events;
    }

    /** On a primary: converts what it can, and returns the qualified names of the rest. */
    synchronized List<String> convert() throws SQLException {
        long deadline = System.nanoTime() + ANSWER.toNanos();
        List<String> left = new ArrayList<>();
        for (String database : own.run(ANSWER, connection -> Sql.column(connection, DATABASES))) {
            try (Connection connection = own.openDatabase(database, ANSWER)) {
                List<String> tables =
                        new ArrayList<>(Sql.column(connection, TABLES + "ORDER BY 1"));
                if (!tables.isEmpty() && place.database().protection() == Protection.SYNCHRONOUS) {
                    tables.removeAll(convert(connection, deadline));
                }
                left.addAll(tables);
            }
        }
        return left;
    }

    private List<String> convert(Connection connection, long deadline) throws SQLException {
        Sql.execute(connection, LIMITS);
        List<String> converted = new ArrayList<>();
        int before;
        // A table can follow only those to which its foreign keys refer.
        do {
            before = converted.size();
            for (String table : Sql.column(connection, TABLES + "AND " + CONVERTIBLE)) {
                try {
                    if (System.nanoTime() - deadline < 0) {
                        Sql.execute(connection, "ALTER TABLE " + table + " SET LOGGED");
                        converted.add(table);
                    }
                } catch (SQLException e) {
                    LOG.log(System.Logger.Level.DEBUG, "an unlogged table is converted later", e);
                }
            }
        } while (converted.size() > before);
        if (!converted.isEmpty()) {
            events.report(
                    DatabaseEvent.Code.DATABASE_REPAIRED,
                    Phrase.of("heard.tables-logged", place, UncopiedTables.list(converted)));
        }
        return converted;
    }
}
