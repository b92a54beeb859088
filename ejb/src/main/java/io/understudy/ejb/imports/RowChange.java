package io.understudy.ejb.imports;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.understudy.json.Json;
import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * One object before and after an import, as the staging table and the history keep it. Secrets are
 * encrypted or hashed just as in the service's own tables.
 *
 * @param former null for a new object
 */
record RowChange<R>(String key, R former, R later) {

    private static final String DATA_EXCEPTION = "22000";

    /** Stores the components of a record, and nothing that its methods derive from them. */
    private static final ObjectMapper JSON =
            Json.builder()
                    .visibility(PropertyAccessor.FIELD, JsonAutoDetect.Visibility.ANY)
                    .disable(
                            MapperFeature.AUTO_DETECT_GETTERS, MapperFeature.AUTO_DETECT_IS_GETTERS)
                    .build();

    /** Reads the columns {@code name}, {@code former} and {@code later}. */
    static <R> RowChange<R> read(ResultSet row, Class<R> type) throws SQLException {
        String former = row.getString("former");
        try {
            return new RowChange<>(
                    row.getString("name"),
                    former == null ? null : JSON.readValue(former, type),
                    JSON.readValue(row.getString("later"), type));
        } catch (JsonProcessingException e) {
            // Without the cause, which quotes the row and could put a password into the log.
            throw new SQLException(
                    "the import's row '"
                            + row.getString("name")
                            + "' is not a valid "
                            + type.getSimpleName(),
                    DATA_EXCEPTION);
        }
    }

    /** Returns a number, followed by the columns that {@link #read} reads. */
    String[] columns(long number) {
        try {
            return new String[] {
                Long.toString(number),
                key,
                former == null ? null : JSON.writeValueAsString(former),
                JSON.writeValueAsString(later)
            };
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("the row '" + key + "' cannot be written as JSON", e);
        }
    }
}
