package io.understudy.storage.postgresql;

import io.understudy.storage.replica.CommandGate;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.text.Phrase;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Watches a standby that was just started until it streams from its primary or is seen to be unable
 * to. PostgreSQL itself never applies what does not belong; it only retries for ever, so the reason
 * must be found from outside.
 */
record Following(
        DatabasePlace place,
        String applicationName,
        PostgresServer server,
        Sessions own,
        Sessions primary,
        CommandGate gate) {

    private static final Duration ASK = Duration.ofSeconds(2);
    private static final long PAUSE_MILLIS = 20;

    /** So many looks in a row must agree before a copy counts as unable. */
    private static final int CERTAIN = 20;

    private static final String STATE =
            "SELECT pg_last_wal_replay_lsn()::text, r.status, r.received_tli, "
                    + Queries.ARRIVED
                    + "::text"
                    + " FROM (SELECT 1) AS one LEFT JOIN pg_stat_wal_receiver r ON true";

    /**
     * @param timeline on which the copy stands
     */
    private record State(
            int timeline,
            LogPosition replayed,
            boolean streaming,
            int received,
            LogPosition arrived) {

        /**
         * The log comes from the beginning of a segment on, if the primary still has that; the copy
         * streams once it has come as far as it was.
         */
        boolean streams() {
            return streaming && !replayed.isAfter(arrived);
        }

        LogPosition reached() {
            return replayed.isAfter(arrived) ? replayed : arrived;
        }
    }

    /**
     * Returns {@link Verdict#FOLLOWS} when the copy streams on the primary's timeline.
     *
     * @param limit how long nothing may move
     * @throws DatabaseException if nothing moved for so long and no reason was found
     */
    Verdict watch(Duration limit) throws DatabaseException, InterruptedException {
        try (Sessions log = Sessions.ownLog(place)) {
            return watch(log, limit);
        }
    }

    private Verdict watch(Sessions log, Duration limit)
            throws DatabaseException, InterruptedException {
        long moved = System.nanoTime();
        Optional<LogPosition> last = Optional.empty();
        Phrase trouble = Phrase.of("storage.not-receiving");
        int unable = 0;
        while (System.nanoTime() - moved < limit.toNanos()) {
            gate.checkNotCut();
            if (!server.running()) {
                ServerEndedException end = server.ended(Phrase.of("storage.does-not-run"));
                if (end.isCopyDamaged()) {
                    return Verdict.diverged(Phrase.of("storage.replica-down", end.words()));
                }
                throw end;
            }
            try {
                int timeline = log.run(ASK, Following::timeline);
                State state = own.run(ASK, connection -> state(connection, timeline));
                UpstreamState upstream = UpstreamState.ask(primary, ASK);
                Verdict verdict = judge(state, upstream);
                if (state.streams()
                        && state.received == upstream.timeline()
                        && verdict.kind() == Verdict.Kind.FOLLOWS
                        && isSent()) {
                    return verdict;
                }
                unable = verdict.kind() == Verdict.Kind.FOLLOWS ? 0 : unable + 1;
                if (unable >= CERTAIN) {
                    return verdict;
                }
                if (last.filter(state.replayed::equals).isEmpty()) {
                    last = Optional.of(state.replayed);
                    moved = System.nanoTime();
                }
            } catch (SQLException e) {
                trouble = Phrase.cause(e);
            }
            TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
        }
        throw new DatabaseException(
                "heard.not-following", place, limit.toMillis(), trouble, place.log());
    }

    /** A receiver says "streaming" from its start on, also while the primary turns it away. */
    private boolean isSent() throws SQLException {
        String sent =
                "SELECT EXISTS (SELECT FROM pg_stat_replication WHERE state IN"
                        + " ('catchup', 'streaming') AND application_name = '"
                        + applicationName
                        + "')";
        return primary.run(ASK, connection -> Queries.truth(connection, sent));
    }

    private static Verdict judge(State state, UpstreamState upstream) {
        int timeline = state.timeline;
        boolean onNewer = state.received > timeline;
        Optional<LogPosition> end = Verdict.endFor(onNewer ? state.received : timeline, upstream);
        if (end.isEmpty()) {
            return Verdict.diverged(Phrase.of("storage.other-timeline", upstream.timeline()));
        }
        // Divergence is checked first, because a copy that is only behind is not set aside.
        if (!(state.streaming && onNewer) && state.replayed.isAfter(end.get())) {
            return Verdict.pastTheFork(timeline, state.replayed, end.get());
        }
        if (upstream.oldest().isAfter(state.reached())) {
            return Verdict.behind(state.reached());
        }
        return Verdict.FOLLOWS;
    }

    /**
     * Returns the timeline of what was replayed last. The control file learns of another one only
     * when the copy writes it next, which may be minutes later.
     */
    private static int timeline(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("IDENTIFY_SYSTEM")) {
            row.next();
            return row.getInt(2);
        }
    }

    private static State state(Connection connection, int timeline) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(STATE)) {
            row.next();
            return new State(
                    timeline,
                    position(row.getString(1)),
                    "streaming".equals(row.getString(2)),
                    row.getInt(3),
                    position(row.getString(4)));
        }
    }

    private static LogPosition position(String text) {
        return text == null ? new LogPosition(0) : LogPosition.parse(text);
    }
}
