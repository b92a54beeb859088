package io.understudy.licences.store;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.understudy.json.Json;
import io.understudy.part.store.BoundSql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/**
 * Something that the licence server has once, kept as JSON.
 *
 * @param name of its row
 */
public record KeptSetting<T>(String name, Class<T> type) {

    /** Returns it; empty if it was never written. */
    public Optional<T> read(Connection connection) throws SQLException {
        Optional<String> text =
                BoundSql.first(
                        connection,
                        "SELECT value FROM understudy_licence_setting WHERE name = ?",
                        row -> row.getString(1),
                        name);
        try {
            return text.isEmpty()
                    ? Optional.empty()
                    : Optional.of(Json.STRICT.readValue(text.get(), type));
        } catch (JsonProcessingException e) {
            throw new SQLException("the setting '" + name + "' is damaged", e);
        }
    }

    /** Returns one that the first start writes; before that the database counts as away. */
    public T require(Connection connection) throws SQLException {
        return read(connection)
                .orElseThrow(
                        () ->
                                new SQLException(
                                        "the first start has not written '" + name + "' yet",
                                        "08000"));
    }

    /** Puts it in the place of what is there. */
    public void write(Connection connection, T value) throws SQLException {
        BoundSql.change(
                connection,
                "INSERT INTO understudy_licence_setting VALUES (?, ?)"
                        + " ON CONFLICT (name) DO UPDATE SET value = excluded.value",
                name,
                Json.STRICT.valueToTree(value).toString());
    }

    /** Takes it away. */
    public void remove(Connection connection) throws SQLException {
        BoundSql.change(connection, "DELETE FROM understudy_licence_setting WHERE name = ?", name);
    }
}
