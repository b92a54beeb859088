package io.understudy.storage.snapshot;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** Short questions and commands in a session. */
public final class Sql {

    private Sql() {}

    /** Returns the rows of a question as texts. */
    public static List<List<String>> rows(Connection session, String sql, String... values)
            throws SQLException {
        List<List<String>> all = new ArrayList<>();
        try (PreparedStatement statement = session.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                statement.setString(i + 1, values[i]);
            }
            try (ResultSet rows = statement.executeQuery()) {
                int columns = rows.getMetaData().getColumnCount();
                while (rows.next()) {
                    List<String> row = new ArrayList<>();
                    for (int i = 1; i <= columns; i++) {
                        row.add(rows.getString(i));
                    }
                    all.add(row);
                }
            }
        }
        return all;
    }

    /** Returns the first column of each row. */
    public static List<String> column(Connection session, String sql, String... values)
            throws SQLException {
        return rows(session, sql, values).stream().map(row -> row.get(0)).toList();
    }

    /** Carries out commands; braces in them mean nothing to the driver. */
    public static void execute(Connection session, String... commands) throws SQLException {
        try (Statement statement = session.createStatement()) {
            statement.setEscapeProcessing(false);
            for (String command : commands) {
                statement.execute(command);
            }
        }
    }
}
