package io.understudy.storage.replica;

import io.understudy.core.database.DatabaseRole;
import io.understudy.text.Phrase;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Asks a primary every few seconds what keeps applications from writing. For one thread at a time.
 */
public final class WriteCheck {
    private static final Duration INTERVAL = Duration.ofSeconds(3);

    /** Returns the setting or state, in the engine's own terms. */
    public interface Query {
        Optional<String> obstacle() throws SQLException;
    }

    private final DatabasePlace place;
    private final LongSupplier nanos;
    private final Query query;
    private Optional<String> obstacle = Optional.empty();
    private long dueAt;

    public WriteCheck(DatabasePlace place, LongSupplier nanos, Query query) {
        this.place = place;
        this.nanos = nanos;
        this.query = query;
        this.dueAt = nanos.getAsLong();
    }

    public Optional<Phrase> problem(DatabaseRole role) {
        if (role != DatabaseRole.PRIMARY) {
            return Optional.empty();
        }
        if (nanos.getAsLong() - dueAt >= 0) {
            dueAt = nanos.getAsLong() + INTERVAL.toNanos();
            try {
                obstacle = query.obstacle();
            } catch (SQLException e) {
                System.getLogger(WriteCheck.class.getName())
                        .log(System.Logger.Level.DEBUG, "the last result stands", e);
            }
        }
        return obstacle.map(cause -> Phrase.of("heard.database-no-writes", place, cause));
    }
}
