package io.understudy.storage.replica;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.BitSet;
import java.util.function.BooleanSupplier;

/**
 * The table to which a rehearsal commits numbered rows in an adopted server, apart from the site's
 * own tables. Thread-safe.
 */
public final class RehearsalTable {

    /** Opens a connection whose commits wait for the standby. */
    public interface Connector {
        Connection open() throws SQLException;
    }

    private final String table;
    private final String options;
    private final Connector connector;
    private final BooleanSupplier primary;
    private Connection connection;

    /**
     * @param options follow the columns in CREATE TABLE
     */
    public RehearsalTable(
            String table, String options, Connector connector, BooleanSupplier primary) {
        this.table = table;
        this.options = options;
        this.connector = connector;
        this.primary = primary;
    }

    public synchronized void create() throws SQLException {
        drop();
        execute("CREATE TABLE " + table + " (n integer PRIMARY KEY)" + options);
    }

    public synchronized void insert(int number) throws SQLException {
        execute("INSERT INTO " + table + " VALUES (" + number + ")");
    }

    public synchronized BitSet numbers() throws SQLException {
        return execute("SELECT n FROM " + table);
    }

    public synchronized void drop() throws SQLException {
        execute("DROP TABLE IF EXISTS " + table);
        disconnect();
    }

    private BitSet execute(String sql) throws SQLException {
        if (connection == null) {
            connection = connector.open();
        }
        try (Statement statement = connection.createStatement()) {
            // This account could write to a replica. A primary becomes one only by a restart, which
            // ends the connection.
            if (!primary.getAsBoolean()) {
                throw new SQLException("this node is not the active one");
            }
            BitSet numbers = new BitSet();
            if (statement.execute(sql)) {
                try (ResultSet rows = statement.getResultSet()) {
                    while (rows.next()) {
                        numbers.set(rows.getInt(1));
                    }
                }
            }
            return numbers;
        } catch (SQLException e) {
            disconnect();
            throw e;
        }
    }

    private void disconnect() throws SQLException {
        Connection old = connection;
        connection = null;
        old.close();
    }
}
