package io.understudy.node.procedure;

import io.understudy.cluster.document.SavedFile;
import io.understudy.storage.replica.DatabaseAccess;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.BitSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.function.Supplier;

/**
 * Commits numbered rows to a table of its own in a bundled database, and counts them afterwards.
 */
final class WriteProbe implements ClientProbe {

    private static final System.Logger LOG = System.getLogger(WriteProbe.class.getName());
    private static final String TABLE = "understudy_rehearsal";
    private static final int ANSWER_MILLIS = 2_000;
    private static final int CLEANUP_MILLIS = 60_000;

    private final DatabaseAccess database;
    private final Supplier<Optional<String>> host;
    private final BitSet acknowledged = new BitSet();
    private Connection connection;
    private boolean created;
    private int next;

    /**
     * @param host where clients reach the instance now
     */
    WriteProbe(DatabaseAccess database, Supplier<Optional<String>> host) {
        this.database = database;
        this.host = host;
    }

    @Override
    public String kind() {
        return "WRITE";
    }

    @Override
    public boolean send() {
        // A commit without an answer may have been stored, so no number is used twice.
        int number = next++;
        try (Statement statement = connect(ANSWER_MILLIS).createStatement()) {
            if (!created) {
                statement.execute(
                        "CREATE TABLE IF NOT EXISTS "
                                + TABLE
                                + " (n integer PRIMARY KEY); DELETE FROM "
                                + TABLE);
                created = true;
            }
            statement.execute("INSERT INTO " + TABLE + " VALUES (" + number + ")");
            acknowledged.set(number);
            return true;
        } catch (SQLException e) {
            LOG.log(System.Logger.Level.DEBUG, "a rehearsal's write has failed", e);
            disconnect();
            return false;
        }
    }

    @Override
    public OptionalLong missingWrites() throws SQLException {
        BitSet missing = (BitSet) acknowledged.clone();
        try (Statement statement = connect(CLEANUP_MILLIS).createStatement();
                ResultSet rows = statement.executeQuery("SELECT n FROM " + TABLE)) {
            while (rows.next()) {
                missing.clear(rows.getInt(1));
            }
        }
        return OptionalLong.of(missing.cardinality());
    }

    private Connection connect(int limitMillis) throws SQLException {
        if (connection == null) {
            String address = host.get().orElseThrow(() -> new SQLException("no node is active"));
            Properties properties = new Properties();
            properties.setProperty("user", database.name());
            properties.setProperty("connectTimeout", "1");
            properties.setProperty("socketTimeout", "2");
            properties.setProperty("ApplicationName", "understudy rehearsal");
            try {
                properties.setProperty(
                        "password", SavedFile.password(database.passwordFile().orElseThrow()));
            } catch (IOException e) {
                throw new SQLException("the database's password cannot be read", e);
            }
            String server = address.contains(":") ? "[" + address + "]" : address;
            connection =
                    new org.postgresql.Driver()
                            .connect(
                                    "jdbc:postgresql://"
                                            + server
                                            + ":"
                                            + database.port()
                                            + "/"
                                            + database.name(),
                                    properties);
        }
        connection.setNetworkTimeout(Runnable::run, limitMillis);
        return connection;
    }

    private void disconnect() {
        Connection old = connection;
        connection = null;
        try {
            if (old != null) {
                old.close();
            }
        } catch (SQLException e) {
            LOG.log(System.Logger.Level.DEBUG, "a broken connection cannot be closed", e);
        }
    }

    @Override
    public void close() throws SQLException {
        if (created) {
            try (Statement statement = connect(CLEANUP_MILLIS).createStatement()) {
                statement.execute("DROP TABLE IF EXISTS " + TABLE);
            } finally {
                disconnect();
            }
        }
    }
}
