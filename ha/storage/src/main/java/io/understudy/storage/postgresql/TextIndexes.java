package io.understudy.storage.postgresql;

import io.understudy.host.process.Child;
import io.understudy.os.io.ResourceStack;
import io.understudy.os.process.Command;
import io.understudy.os.threads.Threads;
import io.understudy.storage.replica.DatabaseEvent;
import io.understudy.storage.replica.DatabaseEvents;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.storage.snapshot.Sql;
import io.understudy.text.Phrase;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Rebuilds the text indexes of an adopted primary when it runs with another glibc or ICU than the
 * one that built them. The tables are locked first, so that clients wait instead of missing rows.
 * The libraries' versions are stored in the data, and so reach the standby.
 */
final class TextIndexes {
    private static final Duration ANSWER = Duration.ofSeconds(5);
    private static final Duration REBUILD = Duration.ofHours(12);
    private static final Duration AGAIN = Duration.ofMinutes(10);
    private static final String SETTING = "understudy.text_libraries";

    private static final String RECORDED =
            "SELECT substr(c, strpos(c, '=') + 1) FROM pg_db_role_setting, unnest(setconfig) c WHERE c LIKE '"
                    + SETTING
                    + "=%'";
    private static final String DATABASES =
            "SELECT datname FROM pg_database WHERE datallowconn AND datconnlimit <> -2";

    /**
     * 100 is the database's collation; 950 and 951 are C and POSIX. An expression may call lower().
     */
    private static final String AFFECTED =
            """
            FROM pg_index i JOIN pg_class t ON t.oid = i.indrelid, pg_database d
            WHERE d.datname = current_database() AND t.relkind IN ('r', 'm') AND t.relpersistence <> 't'
            AND t.relnamespace <> 'pg_catalog'::regnamespace AND i.indisvalid
            AND (i.indexprs IS NOT NULL OR i.indpred IS NOT NULL OR EXISTS (
                SELECT FROM unnest(i.indcollation::oid[]) c WHERE c NOT IN (0, 950, 951)
                AND (c <> 100 OR d.datcollate::text NOT IN ('C', 'POSIX') OR d.datctype::text NOT IN ('C', 'POSIX')
                     OR to_jsonb(d) ->> 'datlocprovider' = 'i')))
            """;

    private final DatabasePlace place;
    private final PostgresServer server;
    private final Sessions own;
    private final DatabaseEvents events;
    private final LongSupplier nanos;
    private final AtomicBoolean rebuilding = new AtomicBoolean();

    /** The indexes that could not be rebuilt, by database. */
    private final Map<String, List<String>> failed = new ConcurrentHashMap<>();

    private volatile long failedAt;
    private volatile Map.Entry<Long, String> libraries = Map.entry(-1L, "");

    TextIndexes(
            DatabasePlace place,
            PostgresServer server,
            Sessions own,
            DatabaseEvents events,
            LongSupplier nanos) {
        this.place = place;
        this.server = server;
        this.own = own;
        this.events = events;
        this.nanos = nanos;
    }

    /**
     * Names the libraries, from the output of {@code getconf GNU_LIBC_VERSION} and of {@code ldd}.
     */
    static String describe(String libc, String linked) {
        Matcher icu = Pattern.compile("libicuuc\\.so\\.(\\d+)").matcher(linked);
        return libc.strip() + (icu.find() ? ", ICU " + icu.group(1) : "");
    }

    /**
     * A server keeps the libraries with which it has started. Call it early, to spare a promotion.
     */
    String libraries() throws SQLException {
        long pid = server.child().map(Child::pid).orElse(-1L);
        if (libraries.getKey() != pid) {
            Optional<String> libc = Command.of("getconf", "GNU_LIBC_VERSION").output(ANSWER);
            Optional<String> linked =
                    Command.of("ldd", server.binaries().postgres().toString()).output(ANSWER);
            if (libc.isEmpty() || linked.isEmpty()) {
                throw new SQLException("getconf or ldd has failed");
            }
            libraries = Map.entry(pid, describe(libc.get(), linked.get()));
        }
        return libraries.getValue();
    }

    /**
     * On a primary: returns once clients cannot use an outdated index, and rebuilds in the
     * background.
     */
    void check() throws SQLException {
        String now = libraries();
        Optional<String> recorded =
                own.run(ANSWER, connection -> Queries.text(connection, RECORDED));
        if (recorded.equals(Optional.of(now))
                || (!failed.isEmpty() && nanos.getAsLong() - failedAt < AGAIN.toNanos())) {
            return;
        } else if (recorded.isEmpty() && !own.run(ANSWER, TextIndexes::serverSeesChange)) {
            record(now);
        } else if (rebuilding.compareAndSet(false, true)) {
            Map<String, Connection> locked = new LinkedHashMap<>();
            try {
                // Until all are rebuilt, the indexes suit neither host.
                record("mixed");
                for (String database :
                        own.run(ANSWER, connection -> Sql.column(connection, DATABASES))) {
                    locked.put(database, own.openDatabase(database, REBUILD));
                    lock(locked.get(database), failed.isEmpty());
                }
            } catch (SQLException e) {
                end(locked);
                throw e;
            }
            Threads.start("understudy-reindex", () -> rebuild(locked, now));
        }
    }

    private static boolean serverSeesChange(Connection connection) throws SQLException {
        return connection.getMetaData().getDatabaseMajorVersion() >= 15
                && Queries.truth(
                        connection,
                        "SELECT EXISTS (SELECT FROM pg_database WHERE datallowconn AND datcollversion <> pg_database_collation_actual_version(oid))");
    }

    private void record(String value) throws SQLException {
        own.run(
                ANSWER,
                connection -> {
                    Sql.execute(
                            connection,
                            "ALTER DATABASE postgres SET "
                                    + SETTING
                                    + " = '"
                                    + value.replace("'", "''")
                                    + "'");
                    return null;
                });
    }

    private static void lock(Connection connection, boolean all) throws SQLException {
        connection.setAutoCommit(false);
        Sql.execute(connection, "SET lock_timeout = '2s'");
        List<String> tables =
                Sql.column(
                        connection,
                        "SELECT DISTINCT i.indrelid::regclass "
                                + AFFECTED
                                + " AND t.relkind = 'r'");
        if (all && !tables.isEmpty()) {
            // A prepared transaction may hold a lock. Its table is then reported with its index.
            attempt(connection, "LOCK TABLE " + String.join(", ", tables));
        }
    }

    private static boolean attempt(Connection connection, String sql) throws SQLException {
        Savepoint before = connection.setSavepoint();
        try {
            Sql.execute(connection, sql);
            connection.releaseSavepoint(before);
            return true;
        } catch (SQLException e) {
            connection.rollback(before);
            System.getLogger(TextIndexes.class.getName())
                    .log(System.Logger.Level.WARNING, "{0}: {1}", sql, e.getMessage());
            return false;
        }
    }

    private void rebuild(Map<String, Connection> locked, String now) {
        Map<String, List<String>> before = Map.copyOf(failed);
        try {
            for (Map.Entry<String, Connection> one : locked.entrySet()) {
                Connection connection = one.getValue();
                List<String> left = new ArrayList<>();
                for (String index :
                        Sql.column(connection, "SELECT i.indexrelid::regclass " + AFFECTED)) {
                    if ((before.isEmpty()
                                    || before.getOrDefault(one.getKey(), List.of()).contains(index))
                            && !attempt(connection, "REINDEX INDEX " + index)) {
                        left.add(index);
                    }
                }
                refreshVersions(connection);
                connection.commit();
                connection.close();
                failed.compute(one.getKey(), (same, earlier) -> left.isEmpty() ? null : left);
            }
            failedAt = nanos.getAsLong();
            failed.keySet().retainAll(locked.keySet());
            if (failed.isEmpty()) {
                record(now);
                events.report(
                        DatabaseEvent.Code.DATABASE_REPAIRED,
                        Phrase.of("heard.indexes-rebuilt", place, now));
            }
        } catch (SQLException e) {
            failed.clear();
            System.getLogger(TextIndexes.class.getName())
                    .log(
                            System.Logger.Level.WARNING,
                            "{0}: the rebuild of the indexes is repeated ({1})",
                            place,
                            e.getMessage());
        } finally {
            end(locked);
        }
    }

    /** Otherwise each session gets a warning, and CREATE DATABASE fails. */
    private static void refreshVersions(Connection connection) throws SQLException {
        for (String statement :
                Sql.column(
                        connection,
                        """
                SELECT format('ALTER COLLATION %s REFRESH VERSION', c.oid::regcollation) FROM pg_collation c
                WHERE c.collversion IS NOT NULL AND c.oid IN (SELECT attcollation FROM pg_attribute)
                UNION ALL SELECT format('ALTER DATABASE %I REFRESH COLLATION VERSION', current_database())
                WHERE current_setting('server_version_num')::int >= 150000
                """)) {
            attempt(connection, statement);
        }
    }

    private void end(Map<String, Connection> locked) {
        locked.values().forEach(ResourceStack::closeQuietly);
        rebuilding.set(false);
    }

    /** Forgets failures, because the server has been a standby or stopped since. */
    void reset() {
        failed.clear();
    }

    /** Returns the indexes that are still outdated. */
    List<String> outdated() {
        return failed.entrySet().stream()
                .flatMap(one -> one.getValue().stream().map(index -> one.getKey() + "." + index))
                .sorted()
                .toList();
    }
}
