package io.understudy.aaa.quota;

import io.understudy.aaa.change.ChangeOutcome;
import io.understudy.aaa.change.SessionOrders;
import io.understudy.aaa.policy.QuotaType;
import io.understudy.aaa.policy.Throttle;
import io.understudy.part.store.BoundSql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;

/** Stores what quotas need to know about open sessions, in the caller's transaction. */
final class QuotaSessionRepository {

    /** The maker of the orders in {@code understudy_session_order}. */
    private static final String MAKER = "(quota)";

    private static final long LOCK = 0x1dea_ab03L;

    private static final String OPEN =
            """
            SELECT a.radacctid, coalesce(a.username, ''), a.acctupdatetime, q.action, o.outcome,
                coalesce(o.made > now() - interval '1 min', false), o.answer
            FROM (SELECT * FROM radacct WHERE sessionkey = ? OFFSET 0) a
                LEFT JOIN understudy_quota_action q ON q.session = a.radacctid
                LEFT JOIN understudy_session_order o ON o.id = q.session_order
            WHERE a.acctstoptime IS NULL AND a.acctupdatetime IS NOT NULL LIMIT 100
            """;

    private static final String MARK =
            """
            INSERT INTO understudy_quota_mark
            SELECT radacctid, ?, coalesce(acctinputoctets, 0), coalesce(acctoutputoctets, 0)
            FROM radacct WHERE radacctid = ? AND acctupdatetime = ?
            ON CONFLICT (session, day) DO UPDATE SET input = EXCLUDED.input, output = EXCLUDED.output
            """;

    /**
     * A month needs marks for 31 days. An answered order stays while it is a session's latest. A
     * session that was closed for silence may continue.
     */
    private static final List<String> PRUNE =
            List.of(
                    "DELETE FROM understudy_quota_mark WHERE day < now() - interval '70 days'",
                    """
                    DELETE FROM understudy_quota_mark m WHERE NOT EXISTS (
                        SELECT FROM radacct WHERE radacctid = m.session AND (acctstoptime IS NULL
                            OR acctterminatecause = 'Lost-Service'
                            OR acctstoptime >= m.day + interval '23 h') OFFSET 0)
                    """,
                    """
                    DELETE FROM understudy_quota_action q WHERE NOT EXISTS (
                        SELECT FROM radacct WHERE radacctid = q.session
                            AND coalesce(acctstoptime, now()) > now() - interval '1 day' OFFSET 0)
                    """,
                    """
                    DELETE FROM understudy_session_order o
                    WHERE maker = '%s' AND made < now() - interval '7 days' AND NOT EXISTS (
                        SELECT FROM understudy_quota_action WHERE session_order = o.id)
                    """
                            .formatted(MAKER));

    private final Connection connection;

    /**
     * A session that has not ended.
     *
     * @param answer the device's answer to the previous action; null without one
     */
    record OpenSession(
            long id,
            String user,
            Instant updated,
            Optional<QuotaAction.Previous> previous,
            String answer) {}

    QuotaSessionRepository(Connection connection) {
        this.connection = connection;
    }

    /** Waits for the other node, so that a session does not get the same order from both. */
    void lock() throws SQLException {
        BoundSql.number(connection, "SELECT 1 FROM pg_advisory_xact_lock(?)", LOCK);
    }

    List<OpenSession> findOpen(String key) throws SQLException {
        return BoundSql.all(connection, OPEN, QuotaSessionRepository::session, key);
    }

    private static OpenSession session(ResultSet row) throws SQLException {
        Optional<ChangeOutcome> outcome =
                Optional.ofNullable(row.getString(5)).map(ChangeOutcome::valueOf);
        boolean recent = row.getBoolean(6);
        return new OpenSession(
                row.getLong(1),
                row.getString(2),
                row.getTimestamp(3).toInstant(),
                Optional.ofNullable(row.getString(4))
                        .map(
                                name ->
                                        new QuotaAction.Previous(
                                                QuotaAction.valueOf(name), outcome, recent)),
                row.getString(7));
    }

    /** Records the session's counters as the latest of their day. */
    void mark(OpenSession session, ZoneId zone) throws SQLException {
        Instant day = QuotaType.Period.DAY.start(session.updated().atZone(zone));
        BoundSql.change(connection, MARK, day, session.id(), session.updated());
    }

    /** Queues the Disconnect or CoA request of an action. */
    void order(OpenSession session, QuotaAction action, Optional<Throttle> throttle)
            throws SQLException {
        long order =
                action == QuotaAction.THROTTLE || action == QuotaAction.CONFIRM_THROTTLE
                        ? SessionOrders.change(
                                connection, session.id(), throttle.orElseThrow().lines(), MAKER)
                        : SessionOrders.end(connection, session.id(), MAKER);
        BoundSql.change(
                connection,
                "INSERT INTO understudy_quota_action VALUES (?, ?, ?) ON CONFLICT (session)"
                        + " DO UPDATE SET action = EXCLUDED.action, session_order = EXCLUDED.session_order",
                session.id(),
                action.name(),
                order);
    }

    /** Returns the keys of open sessions that are throttled, whose quota may have been removed. */
    List<String> throttledKeys(int limit) throws SQLException {
        return BoundSql.all(
                connection,
                """
                SELECT a.sessionkey FROM understudy_quota_action q CROSS JOIN LATERAL (
                    SELECT sessionkey FROM radacct
                    WHERE radacctid = q.session AND acctstoptime IS NULL OFFSET 0) a
                WHERE q.action <> 'DISCONNECT' LIMIT ?
                """,
                row -> row.getString(1),
                limit);
    }

    /** Deletes what no period or open session needs any more. */
    void prune() throws SQLException {
        for (String sql : PRUNE) {
            BoundSql.change(connection, sql);
        }
    }
}
