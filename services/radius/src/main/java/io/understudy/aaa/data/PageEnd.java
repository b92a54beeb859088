package io.understudy.aaa.data;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;

/** Where a page of rows ended that are sorted by time. */
record PageEnd(Instant at, long id) {

    /** Reads what {@link #toString} wrote; empty for the first page. */
    static Optional<PageEnd> read(String text) {
        int slash = text.indexOf('/');
        try {
            return slash < 0
                    ? Optional.empty()
                    : Optional.of(
                            new PageEnd(
                                    Instant.parse(text.substring(0, slash)),
                                    Long.parseLong(text.substring(slash + 1))));
        } catch (DateTimeException | NumberFormatException e) {
            return Optional.empty();
        }
    }

    int bind(PreparedStatement statement, int at) throws SQLException {
        statement.setTimestamp(at, Timestamp.from(this.at));
        statement.setLong(at + 1, id);
        return at + 2;
    }

    @Override
    public String toString() {
        return at + "/" + id;
    }
}
