package io.understudy.storage.postgresql;

import io.understudy.core.capacity.ConnectionUsage;
import io.understudy.core.database.DatabaseFacts;
import io.understudy.core.database.DatabaseRole;
import io.understudy.core.database.ReplicationMode;
import io.understudy.host.load.HostLoad;
import io.understudy.os.threads.Threads;
import io.understudy.storage.replica.ConnectionCounter;
import io.understudy.storage.replica.DatabaseEvents;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.storage.replica.DegradedCondition;
import io.understudy.storage.replica.WriteCheck;
import io.understudy.text.Phrase;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.LongSupplier;

/** Asks a running server how it is. One question, one answer, within a second. */
final class Observation {

    /** A standby no further behind than this is level enough to be waited for. */
    static final long CAUGHT_UP_BYTES = 1024 * 1024;

    /** A running server may leave questions unanswered for so long before it counts as failed. */
    static final Duration UNANSWERED = Duration.ofSeconds(6);

    /** New connections may fail for so long, while kept ones answer. */
    static final Duration CLOSED_DOOR = Duration.ofSeconds(12);

    private static final Duration TRY_DOOR = Duration.ofSeconds(4);

    /** With something to acknowledge, a standby that is silent for so long is not attached. */
    static final Duration UNACKNOWLEDGED = Duration.ofMillis(300);

    private static final Duration ANSWER = Duration.ofMillis(700);
    private static final Duration ENTER = Duration.ofSeconds(1);

    /** A row for each client, this one included. */
    private static final String CLIENTS =
            """
            SELECT concat(usename, '@', coalesce(host(client_addr), 'local'), ' (' || nullif(application_name, '') || ')') AS client,
              count(*) AS used, current_setting('max_connections')::int AS maximum,
              current_setting('superuser_reserved_connections')::int
                + coalesce(current_setting('reserved_connections', true)::int, 0) AS reserved
            FROM pg_stat_activity WHERE backend_type = 'client backend' GROUP BY 1
            """;

    private final DatabasePlace place;
    private final Sessions own;
    private final LongSupplier nanos;
    private final String question;
    private final DegradedCondition degraded;
    private final ConnectionCounter connections;
    private final WriteCheck writes;

    private volatile Optional<String> version = Optional.empty();
    private String acknowledged = "";
    private long acknowledgedAt;
    private long answeredAt;
    private long enteredAt;
    private long triedAt;
    private Optional<Phrase> refusal = Optional.empty();
    private Optional<FutureTask<Void>> login = Optional.empty();

    Observation(DatabasePlace place, Sessions own, DatabaseEvents events, LongSupplier nanos) {
        this.degraded = new DegradedCondition(events, nanos);
        this.connections = new ConnectionCounter(Sessions::isServerFull, nanos);
        TrialWrite trial = new TrialWrite(place.name());
        this.writes =
                new WriteCheck(
                        place,
                        nanos,
                        () ->
                                own.run(
                                        ANSWER,
                                        connection ->
                                                WriteObstacles.find(connection, place.name())),
                        () -> own.run(ANSWER, trial));
        this.place = place;
        this.own = own;
        this.nanos = nanos;
        this.question = question(place);
        renewed();
    }

    /** The server was just started or changed its role: give it time to answer. */
    synchronized void renewed() {
        connections.reset();
        answeredAt = nanos.getAsLong();
        enteredAt = answeredAt;
        triedAt = answeredAt;
        login = Optional.empty();
        refusal = Optional.empty();
        acknowledged = "";
    }

    ConnectionCounter connections() {
        return connections;
    }

    Optional<String> version() {
        return version;
    }

    /** Asks; {@code role} is what the server is meant to be. */
    synchronized DatabaseFacts ask(DatabaseRole role) {
        try {
            DatabaseFacts facts = own.run(HostLoad.THIS_HOST.extend(ANSWER), this::read);
            answeredAt = nanos.getAsLong();
            connections.update(() -> own.run(ANSWER, Observation::countConnections));
            Optional<Phrase> readOnly = writes.problem(facts.role());
            return closedToNewcomers()
                    ? shut()
                    : facts.noting(degraded.observe(refusal.or(() -> readOnly)));
        } catch (SQLException e) {
            connections.failed(e);
            if (Sessions.isRefusal(e)) {
                answeredAt = nanos.getAsLong();
                enteredAt = answeredAt;
                return facts(role, degraded.observe(Optional.of(refused(e))));
            }
            long silent = nanos.getAsLong() - answeredAt;
            boolean failed = silent > HostLoad.THIS_HOST.extend(UNANSWERED).toNanos();
            return facts(
                    failed ? DatabaseRole.FAILED : role,
                    Optional.of(
                            Phrase.of(
                                    "heard.database-silent",
                                    place,
                                    silent / 1_000_000,
                                    e,
                                    place.log())));
        }
    }

    /**
     * A postmaster can hang while the sessions it has made go on. A slow login goes on in the
     * background and counts when it ends, so that a busy host is not taken for a hung server.
     */
    private boolean closedToNewcomers() {
        long now = nanos.getAsLong();
        if (login.isEmpty() && now - triedAt > (refusal.isPresent() ? ENTER : TRY_DOOR).toNanos()) {
            triedAt = now;
            login = Optional.of(beginLogin());
        }
        login.filter(FutureTask::isDone).ifPresent(this::recordLogin);
        return now - enteredAt > HostLoad.THIS_HOST.extend(CLOSED_DOOR).toNanos();
    }

    private FutureTask<Void> beginLogin() {
        FutureTask<Void> attempt =
                new FutureTask<>(
                        () -> {
                            own.open(HostLoad.THIS_HOST.extend(CLOSED_DOOR)).close();
                            return null;
                        });
        Threads.join(Threads.start("understudy-database-login", attempt), ENTER.toMillis());
        return attempt;
    }

    private void recordLogin(FutureTask<Void> ended) {
        login = Optional.empty();
        try {
            ended.get();
            refusal = Optional.empty();
            enteredAt = nanos.getAsLong();
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof SQLException e && Sessions.isRefusal(e)) {
                // A full server has an alarm of its own.
                refusal = Sessions.isServerFull(e) ? Optional.empty() : Optional.of(refused(e));
                enteredAt = nanos.getAsLong();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static ConnectionUsage countConnections(Connection connection) throws SQLException {
        Map<String, Integer> clients = new HashMap<>();
        int used = 0;
        int maximum = 0;
        int reserved = 0;
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(CLIENTS)) {
            while (rows.next()) {
                clients.put(rows.getString("client"), rows.getInt("used"));
                used += rows.getInt("used");
                maximum = rows.getInt("maximum");
                reserved = rows.getInt("reserved");
            }
        }
        return new ConnectionUsage(used, maximum - reserved, maximum, clients);
    }

    private Phrase refused(SQLException e) {
        return Phrase.of(
                Sessions.isAccessDenied(e) ? "heard.database-denies" : "heard.database-refuses",
                place,
                e);
    }

    private DatabaseFacts shut() {
        return facts(
                DatabaseRole.FAILED,
                Optional.of(
                        Phrase.of(
                                "heard.database-closed",
                                place,
                                CLOSED_DOOR.toSeconds(),
                                place.log())));
    }

    /** Facts of a server that cannot be asked. */
    DatabaseFacts facts(DatabaseRole role, Optional<Phrase> problem) {
        return facts(role, OptionalLong.empty(), "", problem);
    }

    private DatabaseFacts facts(
            DatabaseRole role, OptionalLong lag, String position, Optional<Phrase> problem) {
        return new DatabaseFacts(
                place.name(),
                role,
                false,
                false,
                ReplicationMode.ASYNCHRONOUS,
                lag,
                OptionalInt.empty(),
                Optional.empty(),
                position,
                problem,
                Optional.empty());
    }

    private static String question(DatabasePlace place) {
        String standby = place.peer().map(DatabasePlace::standbyName).orElse("");
        return "SELECT pg_is_in_recovery() AS standby, "
                + RolePasswords.IS_SUPERUSER
                + " AS privileged,"
                + " CASE WHEN pg_is_in_recovery() THEN pg_last_wal_receive_lsn()"
                + " ELSE pg_current_wal_flush_lsn() END::text AS position,"
                + " CASE WHEN pg_is_in_recovery() THEN w.received_tli ELSE"
                + " ('x' || substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8))::bit(32)::int END"
                + " AS timeline,"
                + " CASE WHEN pg_is_in_recovery() THEN greatest(0, pg_wal_lsn_diff("
                + "pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn())) ELSE"
                + " pg_wal_lsn_diff(pg_current_wal_flush_lsn(), s.flush_lsn) END AS lag,"
                + " current_setting('synchronous_standby_names') AS names,"
                + " s.follows, s.flush_lsn::text || ' ' || s.reply_time::text AS reply,"
                // A standby whose verification was interrupted must be made to follow again.
                + " w.status = 'streaming' AND strpos(w.conninfo, '"
                + PostgresSettings.UNVERIFIED_NAME
                + "') = 0 AND "
                + Queries.ARRIVED
                + " >= pg_last_wal_replay_lsn() AS receives"
                + " FROM (SELECT 1) AS one"
                + " LEFT JOIN pg_stat_wal_receiver w ON true"
                + " LEFT JOIN (SELECT *, "
                + Queries.FOLLOWS
                + " IS TRUE AS follows FROM pg_stat_replication WHERE application_name = '"
                + standby
                + "' ORDER BY follows DESC, flush_lsn DESC NULLS LAST LIMIT 1) s"
                + " ON true";
    }

    private DatabaseFacts read(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(question)) {
            row.next();
            if (!row.getBoolean("privileged")) {
                // The views would hide the standby.
                throw new SQLException(place.superuser() + " is not a superuser", "42501");
            }
            version = Optional.of(connection.getMetaData().getDatabaseProductVersion());
            return row.getBoolean("standby") ? standby(row) : primary(row);
        }
    }

    private DatabaseFacts primary(ResultSet row) throws SQLException {
        long lag = Math.max(0, row.getLong("lag"));
        OptionalLong behind = row.wasNull() ? OptionalLong.empty() : OptionalLong.of(lag);
        boolean attached = row.getBoolean("follows") && answers(row.getString("reply"), lag);
        return new DatabaseFacts(
                place.name(),
                DatabaseRole.PRIMARY,
                attached,
                attached && lag <= CAUGHT_UP_BYTES,
                SynchronousCommits.mode(row.getString("names")),
                behind,
                OptionalInt.empty(),
                Optional.empty(),
                position(row),
                Optional.empty(),
                Optional.empty());
    }

    private DatabaseFacts standby(ResultSet row) throws SQLException {
        Phrase trouble = Phrase.of("heard.not-receiving", place);
        return facts(
                DatabaseRole.STANDBY,
                OptionalLong.of(row.getLong("lag")),
                position(row),
                row.getBoolean("receives") ? Optional.empty() : Optional.of(trouble));
    }

    /**
     * The server itself notices a hung standby only after wal_sender_timeout. One that has
     * something to acknowledge and says nothing new is noticed here; its own clock, in the reply
     * time, is only compared with itself.
     */
    private boolean answers(String reply, long lag) {
        long now = nanos.getAsLong();
        if (lag == 0 || reply == null) {
            acknowledged = "";
            return true;
        }
        if (!reply.equals(acknowledged)) {
            acknowledged = reply;
            acknowledgedAt = now;
            return true;
        }
        return now - acknowledgedAt < place.overLink(UNACKNOWLEDGED).toNanos();
    }

    private static String position(ResultSet row) throws SQLException {
        String position = row.getString("position");
        int timeline = row.getInt("timeline");
        return (timeline == 0 ? "" : "timeline " + timeline + ", ")
                + (position == null ? "nothing received yet" : position);
    }
}
