package io.understudy.aaa.enforcement;

import io.understudy.aaa.change.ChangeOutcome;
import io.understudy.aaa.change.SessionOrders;
import io.understudy.aaa.packet.AddressRange;
import io.understudy.aaa.packet.Packet;
import io.understudy.part.store.BoundSql;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Reads open sessions and stores their state, in the caller's transaction. */
final class SessionRepository {
    private static final long LOCK = 0x1dea_ab03L;

    /**
     * Earlier releases noted a throttle in understudy_quota_action. A deleted request counts as
     * late.
     */
    private static final String OPEN =
            """
            SELECT a.radacctid, a.sessionkey, a.username, host(coalesce(a.clientaddress, a.nasipaddress)) AS client,
                s.*, CASE WHEN o.id IS NULL THEN 'LATE' ELSE o.outcome END AS outcome,
                coalesce(abs(extract(epoch FROM now() - o.made)), 86400)::bigint AS age,
                (SELECT action <> 'DISCONNECT' FROM understudy_quota_action WHERE session = a.radacctid) AS throttled
            FROM unnest(?) AS wanted CROSS JOIN LATERAL (SELECT * FROM radacct WHERE %s OFFSET 0) a
                LEFT JOIN LATERAL (SELECT * FROM understudy_session_state WHERE session = a.radacctid OFFSET 0) s ON true
                LEFT JOIN LATERAL (SELECT * FROM understudy_session_order WHERE id = s.session_order OFFSET 0) o ON true
            WHERE a.acctstoptime IS NULL AND a.username <> ''
            """;

    private static final String SAVE =
            """
            INSERT INTO understudy_session_state AS s VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT (session)
            DO UPDATE SET packet = EXCLUDED.packet, admitted = EXCLUDED.admitted, quotas = EXCLUDED.quotas,
                granted = EXCLUDED.granted, requested = EXCLUDED.requested, action = EXCLUDED.action,
                failures = EXCLUDED.failures, session_order = coalesce(EXCLUDED.session_order, s.session_order)
            """;

    private static final String PENDING =
            """
             FROM understudy_session_state s CROSS JOIN LATERAL (
                SELECT * FROM radacct WHERE radacctid = s.session AND acctstoptime IS NULL OFFSET 0) a
                LEFT JOIN understudy_session_order o ON o.id = s.session_order
            WHERE s.action <> 'NONE'
            """;

    /** A session that was closed for silence may continue. */
    private static final String OF_ENDED =
            """
            DELETE FROM %s q WHERE NOT EXISTS (SELECT FROM radacct
                WHERE radacctid = q.session AND coalesce(acctstoptime, now()) > now() - interval '1 day' OFFSET 0)
            """;

    private static final List<String> PRUNE =
            List.of(
                    "DELETE FROM understudy_quota_mark WHERE day < now() - interval '70 days'",
                    "DELETE FROM understudy_quota_credit WHERE attribute ~ '^Max-(Daily|Weekly|Monthly)' AND made < now() - interval '70 days'",
                    "DELETE FROM understudy_quota_mark WHERE NOT EXISTS (SELECT FROM radacct WHERE radacctid = session OFFSET 0)",
                    "DELETE FROM understudy_quota_base WHERE NOT EXISTS (SELECT FROM radacct WHERE radacctid = session OFFSET 0)",
                    OF_ENDED.formatted("understudy_quota_action"),
                    OF_ENDED.formatted("understudy_session_state"),
                    "DELETE FROM understudy_session_order WHERE maker IN ('(quota)', '"
                            + SessionOrders.AUTOMATIC
                            + "') AND made < now() - interval '7 days'");

    private final Connection connection;

    /**
     * A session that has not ended.
     *
     * @param packet its first record; empty if it has not reported to this release
     * @param throttled whether an earlier release has throttled it
     */
    record OpenSession(
            long id,
            String key,
            String user,
            InetAddress client,
            Optional<Packet> packet,
            Optional<SessionState> state,
            Optional<ChangeOutcome> outcome,
            Duration age,
            boolean throttled) {}

    /** A client with sessions on which requests have had no effect. */
    record Failing(InetAddress client, long sessions, String user, String answer) {}

    SessionRepository(Connection connection) {
        this.connection = connection;
    }

    /** Waits for the other node, so that a session does not get the same request from both. */
    void lock() throws SQLException {
        // A server that dies in this transaction must not keep the lock from the other one.
        BoundSql.change(connection, "SET LOCAL idle_in_transaction_session_timeout = '10s'");
        BoundSql.number(connection, "SELECT 1 FROM pg_advisory_xact_lock(?)", LOCK);
    }

    long policyVersion() throws SQLException {
        return BoundSql.number(connection, "SELECT version FROM understudy_policy");
    }

    /** Returns the IDs of the newest open sessions. */
    List<Long> openIds(int limit) throws SQLException {
        return BoundSql.all(
                connection,
                "SELECT radacctid FROM radacct WHERE acctstoptime IS NULL ORDER BY -radacctid LIMIT ?",
                row -> row.getLong(1),
                limit);
    }

    List<OpenSession> byKeys(Collection<String> keys) throws SQLException {
        return BoundSql.all(
                connection,
                OPEN.formatted("sessionkey = wanted"),
                SessionRepository::session,
                keys);
    }

    List<OpenSession> byIds(Collection<Long> ids) throws SQLException {
        return BoundSql.all(
                connection,
                OPEN.formatted("radacctid = wanted::bigint"),
                SessionRepository::session,
                ids);
    }

    private static OpenSession session(ResultSet row) throws SQLException {
        Optional<SessionState> state =
                row.getString("action") == null
                        ? Optional.empty()
                        : Optional.of(
                                new SessionState(
                                        row.getBoolean("admitted"),
                                        row.getString("quotas"),
                                        Grant.decode(row.getString("granted")),
                                        Grant.decode(row.getString("requested")),
                                        SessionState.Action.valueOf(row.getString("action")),
                                        row.getInt("failures")));
        return new OpenSession(
                row.getLong("radacctid"),
                Objects.toString(row.getString("sessionkey"), ""),
                row.getString("username"),
                address(row.getString("client")),
                SessionOrders.packet(row.getBytes("packet")),
                state,
                Optional.ofNullable(row.getString("outcome")).map(ChangeOutcome::valueOf),
                Duration.ofSeconds(row.getLong("age")),
                row.getBoolean("throttled"));
    }

    private static InetAddress address(String text) throws SQLException {
        try {
            return InetAddress.getByAddress(AddressRange.address(text));
        } catch (UnknownHostException e) {
            throw new SQLException("radacct has the invalid address " + text, e);
        }
    }

    /** Stores a decision, and queues its request. */
    void save(long session, Optional<Packet> packet, SessionCheck.Decision decision)
            throws SQLException {
        Long order = null;
        if (decision.request().isPresent()) {
            List<String> lines = decision.request().get();
            order =
                    lines.isEmpty()
                            ? SessionOrders.end(connection, session, SessionOrders.AUTOMATIC)
                            : SessionOrders.change(
                                    connection, session, lines, SessionOrders.AUTOMATIC);
        }
        SessionState state = decision.state();
        BoundSql.change(
                connection,
                SAVE,
                session,
                packet.map(Packet::bytes).orElse(null),
                state.admitted(),
                state.quotas(),
                state.granted().encode(),
                state.requested().encode(),
                state.action().name(),
                state.failures(),
                order);
    }

    List<Failing> failing() throws SQLException {
        return BoundSql.all(
                connection,
                "SELECT host(coalesce(clientaddress, nasipaddress)), count(*), min(username), coalesce(max(answer) FILTER (WHERE outcome <> 'DONE'), '')"
                        + PENDING
                        + " AND failures >= 2 AND o.made > now() - interval '1 day' GROUP BY 1 ORDER BY 1 LIMIT 100",
                row ->
                        new Failing(
                                address(row.getString(1)),
                                row.getLong(2),
                                row.getString(3),
                                row.getString(4)));
    }

    /** Deletes what no period or open session needs any more. */
    void prune() throws SQLException {
        for (String sql : PRUNE) {
            BoundSql.change(connection, sql);
        }
    }
}
