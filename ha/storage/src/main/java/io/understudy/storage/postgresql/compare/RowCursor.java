package io.understudy.storage.postgresql.compare;

import io.understudy.storage.replica.DifferenceSink;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;

/** Reads the hashes of one side's table in order. The server sorts, so memory use is constant. */
final class RowCursor implements AutoCloseable {

    private static final int HASHES_PER_FETCH = 5000;
    private static final int CHUNKS_PER_FETCH = 100;

    private final TableDefinition shape;
    private TableDefinition table;
    private Statement statement;
    private ResultSet rows;
    private byte[] key;

    /** Creates a cursor without rows, which stands for a missing table until it is opened. */
    RowCursor(TableDefinition shape) {
        this.shape = shape;
    }

    /** Moves to the first row. The connection must be in a repeatable-read transaction. */
    void open(Connection connection, TableDefinition own) throws SQLException {
        table = own;
        statement = connection.createStatement();
        statement.setFetchSize(HASHES_PER_FETCH);
        rows = statement.executeQuery(own.hashQuery(shape));
        advance();
    }

    boolean hasRow() {
        return key != null;
    }

    void advance() throws SQLException {
        key = rows.next() ? rows.getBytes(1) : null;
    }

    /** Orders by key; a cursor at its end comes last. */
    int compareKey(RowCursor other) {
        return hasRow() && other.hasRow()
                ? Arrays.compareUnsigned(key, other.key)
                : Boolean.compare(other.hasRow(), hasRow());
    }

    boolean hasSameValues(RowCursor other) throws SQLException {
        return Arrays.equals(rows.getBytes(2), other.rows.getBytes(2));
    }

    String location() throws SQLException {
        return rows.getString(3);
    }

    /** Writes the rows at these locations as CSV lines that begin with a label. */
    void copy(String label, List<String> locations, DifferenceSink sink)
            throws SQLException, IOException {
        try (Statement query = statement.getConnection().createStatement()) {
            query.setFetchSize(CHUNKS_PER_FETCH);
            try (ResultSet chunks = query.executeQuery(table.csvQuery(shape, label, locations))) {
                while (chunks.next()) {
                    sink.write(chunks.getBytes(1), chunks.getBoolean(2));
                }
            }
        }
    }

    @Override
    public void close() throws SQLException {
        if (statement != null) {
            statement.close();
        }
    }
}
