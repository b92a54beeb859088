package io.understudy.storage.postgresql;

import io.understudy.storage.replica.DatabasePlace;
import io.understudy.storage.replica.PeriodicTask;
import io.understudy.storage.snapshot.Sql;
import io.understudy.text.Phrase;
import io.understudy.text.SingleLine;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/** Checks that a running standby could serve. It acknowledges commits whether or not it could. */
final class StandbyCheck {

    private static final System.Logger LOG = System.getLogger(StandbyCheck.class.getName());
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final Duration OPEN_INTERVAL = Duration.ofSeconds(30);
    private static final Duration ANSWER = Duration.ofSeconds(5);

    /** One record can take long, such as that which copies a database. */
    private static final Duration MAX_STALL = Duration.ofMinutes(2);

    private static final String BACKLOG =
            "SELECT pg_last_wal_replay_lsn() WHERE pg_last_wal_receive_lsn() > pg_last_wal_replay_lsn()";

    /** A full or restarting server, or a database that is being dropped, gives other SQL states. */
    private static final String DAMAGE = "(XX|58|22)...";

    private final DatabasePlace place;
    private final Sessions own;
    private final LongSupplier nanos;
    private final PeriodicTask replayTask;
    private final PeriodicTask openTask;
    private volatile Optional<Phrase> replayProblem = Optional.empty();
    private volatile Optional<Phrase> openProblem = Optional.empty();
    private Optional<String> replayed = Optional.empty();
    private long advancedAt;

    StandbyCheck(DatabasePlace place, Sessions own, Executor workers, LongSupplier nanos) {
        this.place = place;
        this.own = own;
        this.nanos = nanos;
        replayTask = new PeriodicTask(INTERVAL, workers, nanos);
        openTask = new PeriodicTask(OPEN_INTERVAL, workers, nanos);
    }

    /** Does not block. */
    void startIfDue() {
        replayTask.startIfDue(this::checkReplay);
        openTask.startIfDue(this::openDatabases);
    }

    Optional<Phrase> problem() {
        return replayProblem.or(() -> openProblem);
    }

    private void checkReplay() {
        try {
            Optional<String> now = own.run(ANSWER, connection -> Queries.text(connection, BACKLOG));
            if (now.isEmpty() || !now.equals(replayed)) {
                replayed = now;
                advancedAt = nanos.getAsLong();
            }
            if (own.run(
                    ANSWER,
                    connection -> Queries.truth(connection, "SELECT pg_is_wal_replay_paused()"))) {
                replayProblem = Optional.of(Phrase.of("storage.replay-paused", place));
            } else {
                replayProblem =
                        now.filter(stuck -> nanos.getAsLong() - advancedAt > MAX_STALL.toNanos())
                                .map(
                                        stuck ->
                                                Phrase.of(
                                                        "storage.replay-stalled",
                                                        place,
                                                        stuck,
                                                        place.log()));
            }
        } catch (SQLException e) {
            LOG.log(System.Logger.Level.DEBUG, "the replay is checked later", e);
        }
    }

    private void openDatabases() {
        try {
            openProblem =
                    own
                            .run(
                                    ANSWER,
                                    connection -> Sql.column(connection, UnloggedTables.DATABASES))
                            .stream()
                            .flatMap(name -> open(name).stream())
                            .findFirst();
        } catch (SQLException e) {
            LOG.log(System.Logger.Level.DEBUG, "the databases are opened later", e);
        }
    }

    private Optional<Phrase> open(String database) {
        try {
            own.openDatabase(database, ANSWER).close();
            return Optional.empty();
        } catch (SQLException e) {
            return String.valueOf(e.getSQLState()).matches(DAMAGE)
                    ? Optional.of(
                            Phrase.of(
                                    "storage.standby-cannot-open",
                                    place,
                                    database,
                                    SingleLine.of(e.getMessage())))
                    : Optional.empty();
        }
    }
}
