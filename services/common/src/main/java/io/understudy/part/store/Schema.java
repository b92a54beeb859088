package io.understudy.part.store;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Brings the tables to the version that this server knows, all in one transaction with the record
 * of it. Two servers that start at once wait for one another.
 */
public final class Schema {

    /** For one statement that changes tables. */
    private static final int PATIENCE_MILLIS = (int) TimeUnit.HOURS.toMillis(2);

    /** Any number that other programs do not lock in this database. */
    private static final long LOCK = 0x1dea_aaaaL;

    private static final System.Logger LOG = System.getLogger(Schema.class.getName());

    private final Class<?> place;
    private final String table;
    private final int newest;
    private final String filePrefix;
    private final Optional<Schema> base;

    /**
     * Describes the tables of a part.
     *
     * @param place beside which the files {@code 1.sql}, {@code 2.sql} and so on are
     * @param table in which is written down what was applied
     * @param newest the number of the last file
     */
    public Schema(Class<?> place, String table, int newest) {
        this(place, table, newest, "", Optional.empty());
    }

    private Schema(
            Class<?> place, String table, int newest, String filePrefix, Optional<Schema> base) {
        this.filePrefix = filePrefix;
        this.base = base;
        this.place = place;
        this.table = table;
        this.newest = newest;
    }

    /**
     * Returns this schema with the additions in {@code NAME-1.sql}. They have their own version
     * table, because an earlier release refuses a higher version of this schema.
     */
    public Schema extendedBy(String name) {
        return new Schema(
                place, "understudy_" + name + "_schema", 1, name + "-", Optional.of(this));
    }

    /**
     * Applies what is missing.
     *
     * @throws SQLException if the database refuses, or is of a newer server
     */
    public void bringUpToDate(Connection connection) throws SQLException {
        if (base.isPresent()) {
            base.get().bringUpToDate(connection);
        }
        try (Statement statement = connection.createStatement()) {
            // Another server may make indexes for long: asking again is better than waiting
            // unheard.
            statement.execute("SET LOCAL lock_timeout = '10s'");
            statement.execute("SELECT pg_advisory_xact_lock(" + LOCK + ")");
            statement.execute("SET LOCAL lock_timeout = DEFAULT");
            statement.execute(
                    "CREATE TABLE IF NOT EXISTS "
                            + table
                            + " (version integer PRIMARY KEY, applied timestamptz DEFAULT now())");
            int version = version(statement);
            if (version > newest) {
                throw new SQLException(
                        "the tables are of version "
                                + version
                                + ", and this server knows "
                                + newest
                                + ": update Understudy here");
            }
            if (version < newest) {
                change(connection, statement, version);
            }
        }
        connection.commit();
    }

    /** An index of a large table takes longer than any other statement may. */
    private void change(Connection connection, Statement statement, int from) throws SQLException {
        LOG.log(
                System.Logger.Level.INFO,
                "the tables are brought to version {0}; with many rows that takes minutes",
                newest);
        int usual = connection.getNetworkTimeout();
        connection.setNetworkTimeout(Runnable::run, PATIENCE_MILLIS);
        for (int version = from + 1; version <= newest; version++) {
            statement.execute(text(version));
            statement.execute("INSERT INTO " + table + " VALUES (" + version + ")");
        }
        connection.commit();
        connection.setNetworkTimeout(Runnable::run, usual);
        LOG.log(System.Logger.Level.INFO, "the tables are of version {0} now", newest);
    }

    private int version(Statement statement) throws SQLException {
        try (ResultSet found =
                statement.executeQuery("SELECT coalesce(max(version), 0) FROM " + table)) {
            found.next();
            return found.getInt(1);
        }
    }

    private String text(int version) {
        try (InputStream file = place.getResourceAsStream(filePrefix + version + ".sql")) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
