package io.understudy.part.store;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Statements with their values, which never become part of the text. */
public final class BoundSql {

    private BoundSql() {}

    /** Makes something of a row. */
    public interface RowReader<T> {
        T of(ResultSet row) throws SQLException;
    }

    /** Runs a statement that answers with no rows; returns how many it has changed. */
    public static int change(Connection connection, String sql, Object... values)
            throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(connection, statement, values);
            return statement.executeUpdate();
        }
    }

    /** Returns all rows of an answer. */
    public static <T> List<T> all(
            Connection connection, String sql, RowReader<T> reader, Object... values)
            throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(connection, statement, values);
            try (ResultSet rows = statement.executeQuery()) {
                List<T> all = new ArrayList<>();
                while (rows.next()) {
                    all.add(reader.of(rows));
                }
                return all;
            }
        }
    }

    /** Returns all rows of an answer, under the text of their first column. */
    public static <T> Map<String, T> byFirst(
            Connection connection, String sql, RowReader<T> reader, Object... values)
            throws SQLException {
        Map<String, T> all = new HashMap<>();
        all(connection, sql, row -> Map.entry(row.getString(1), reader.of(row)), values)
                .forEach(one -> all.put(one.getKey(), one.getValue()));
        return all;
    }

    /** Returns the first row of an answer. */
    public static <T> Optional<T> first(
            Connection connection, String sql, RowReader<T> reader, Object... values)
            throws SQLException {
        return all(connection, sql, reader, values).stream().findFirst();
    }

    /** Returns the number in the first column of an answer; 0 if it has no row. */
    public static long number(Connection connection, String sql, Object... values)
            throws SQLException {
        return first(connection, sql, row -> row.getLong(1), values).orElse(0L);
    }

    /** Returns a moment as ISO 8601; empty if the column is null. */
    public static String time(ResultSet row, String column) throws SQLException {
        OffsetDateTime time = row.getObject(column, OffsetDateTime.class);
        return time == null ? "" : time.toInstant().toString();
    }

    /** Returns an array of texts. */
    public static List<String> texts(ResultSet row, String column) throws SQLException {
        return List.of((String[]) row.getArray(column).getArray());
    }

    /** A collection becomes an array of texts, which the statement casts as it needs. */
    private static void bind(Connection connection, PreparedStatement statement, Object[] values)
            throws SQLException {
        for (int i = 0; i < values.length; i++) {
            Object value = values[i];
            if (value instanceof Instant moment) {
                value = moment.atOffset(ZoneOffset.UTC);
            } else if (value instanceof Collection<?> many) {
                value =
                        connection.createArrayOf(
                                "text", many.stream().map(String::valueOf).toArray());
            }
            statement.setObject(i + 1, value);
        }
    }
}
