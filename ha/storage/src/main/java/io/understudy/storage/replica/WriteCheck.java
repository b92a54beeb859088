package io.understudy.storage.replica;

import io.understudy.core.database.DatabaseRole;
import io.understudy.text.Phrase;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/**
 * Asks a primary every few seconds what keeps applications from writing. For one thread at a time.
 */
public final class WriteCheck {
    private static final Duration INTERVAL = Duration.ofSeconds(3);

    private static final Duration TRIAL_INTERVAL = Duration.ofSeconds(30);

    /** SQL states that concern this node's own session: its connection, rights, tables or locks. */
    private static final Pattern INCONCLUSIVE =
            Pattern.compile("null|(08|28|40|57|70)...|42000|42S02|53300");

    /** Writes a row and rolls it back, to find the causes that the {@link Query} does not know. */
    public interface Trial {
        void write() throws SQLException;
    }

    /** Returns the setting or state, in the engine's own terms. */
    public interface Query {
        Optional<String> obstacle() throws SQLException;
    }

    private final DatabasePlace place;
    private final LongSupplier nanos;
    private final Query query;
    private final Trial trial;
    private Optional<String> trialError = Optional.empty();
    private long triedAt;
    private Optional<String> obstacle = Optional.empty();
    private long dueAt;

    public WriteCheck(DatabasePlace place, LongSupplier nanos, Query query, Trial trial) {
        this.place = place;
        this.nanos = nanos;
        this.query = query;
        this.trial = trial;
        this.triedAt = nanos.getAsLong();
        this.dueAt = nanos.getAsLong();
    }

    public Optional<Phrase> problem(DatabaseRole role) {
        if (role != DatabaseRole.PRIMARY) {
            return Optional.empty();
        }
        if (nanos.getAsLong() - dueAt >= 0) {
            dueAt = nanos.getAsLong() + INTERVAL.toNanos();
            try {
                obstacle = query.obstacle().or(this::tryWrite);
            } catch (SQLException e) {
                System.getLogger(WriteCheck.class.getName())
                        .log(System.Logger.Level.DEBUG, "the last result stands", e);
            }
        }
        return obstacle.map(cause -> Phrase.of("heard.database-no-writes", place, cause));
    }

    private Optional<String> tryWrite() {
        if (trialError.isPresent() || nanos.getAsLong() - triedAt >= TRIAL_INTERVAL.toNanos()) {
            triedAt = nanos.getAsLong();
            try {
                trial.write();
                trialError = Optional.empty();
            } catch (SQLException e) {
                if (!INCONCLUSIVE.matcher(String.valueOf(e.getSQLState())).matches()) {
                    // The first text stays: later ones name other connections and files.
                    trialError =
                            trialError.or(() -> String.valueOf(e.getMessage()).lines().findFirst());
                }
            }
        }
        return trialError;
    }
}
