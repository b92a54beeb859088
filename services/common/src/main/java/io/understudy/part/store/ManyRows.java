package io.understudy.part.store;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;

/**
 * Rows that go to the database together, a column as one array: ten thousand cost one statement.
 */
public final class ManyRows {

    private ManyRows() {}

    /** Runs a statement over columns; none if there is no row. */
    public static void execute(Connection connection, String sql, List<String[]> rows)
            throws SQLException {
        if (rows.isEmpty()) {
            return;
        }
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int column = 0; column < rows.get(0).length; column++) {
                int at = column;
                // The driver sends a String[] in binary, which saves quoting and parsing.
                statement.setArray(
                        column + 1,
                        connection.createArrayOf(
                                "text", rows.stream().map(row -> row[at]).toArray(String[]::new)));
            }
            statement.executeUpdate();
        }
    }
}
