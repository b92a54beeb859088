package io.understudy.ejb.aaa;

import io.understudy.part.store.BoundSql;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** JDBC support for imports and exports, whose cost must stay linear in the number of rows. */
public final class BulkSql {

    private static final int CHUNK_SIZE = 1000;

    private BulkSql() {}

    /** Processes one chunk of a result. */
    public interface ChunkConsumer<T> {
        void accept(List<T> chunk) throws SQLException;
    }

    /** Statements that look up rows by key. */
    public interface Lookups {
        void run() throws SQLException;
    }

    /** Reads a query through a server-side cursor, holding one chunk in memory at a time. */
    public static <T> void forEachChunk(
            Connection connection,
            String sql,
            BoundSql.RowReader<T> reader,
            ChunkConsumer<T> consumer,
            String... values)
            throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                statement.setString(i + 1, values[i]);
            }
            statement.setFetchSize(CHUNK_SIZE);
            try (ResultSet rows = statement.executeQuery()) {
                List<T> chunk = new ArrayList<>();
                while (rows.next()) {
                    chunk.add(reader.of(rows));
                    if (chunk.size() == CHUNK_SIZE) {
                        consumer.accept(chunk);
                        chunk = new ArrayList<>();
                    }
                }
                if (!chunk.isEmpty()) {
                    consumer.accept(chunk);
                }
            }
        }
    }

    /**
     * Runs lookups with table scans disabled. During and just after a large import the planner has
     * no statistics for the new rows, and would scan each table once per chunk. After an error, the
     * rollback restores the settings.
     */
    public static void usingIndexes(Connection connection, Lookups lookups) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(
                    "SET LOCAL enable_seqscan = off; SET LOCAL jit = off; SET LOCAL max_parallel_workers_per_gather = 0");
            lookups.run();
            statement.execute("SET LOCAL enable_seqscan = DEFAULT");
        }
    }
}
