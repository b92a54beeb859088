package io.understudy.aaa.session;

import io.understudy.aaa.policy.QuotaType;
import io.understudy.part.store.ManyRows;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;

/**
 * Records the last counters of a day for each session that lasts into another. Every user has them,
 * so that a quota that is set later counts only its own period.
 */
final class DayMarks {
    private static final String STORE =
            """
            INSERT INTO understudy_quota_mark AS m
            SELECT (SELECT radacctid FROM radacct WHERE acctuniqueid = r.id), day, max(input), max(output)
            FROM unnest(?, ?::timestamptz[], ?::bigint[], ?::bigint[]) r (id, day, input, output) GROUP BY id, day
            ON CONFLICT (session, day) DO UPDATE
            SET input = greatest(m.input, EXCLUDED.input), output = greatest(m.output, EXCLUDED.output)
            """;

    private final ZoneId zone;
    private final List<String[]> rows = new ArrayList<>();

    DayMarks(ZoneId zone) {
        this.zone = zone;
    }

    /** Call it before the session takes the event. */
    void note(Session session, SessionEvent event) {
        Instant stored = day(session.updated);
        Instant reported = day(event.at());
        if (stored.isBefore(reported)) {
            add(session, stored, session.received, session.sent);
        } else if (reported.isBefore(stored)) {
            add(session, reported, event.received(), event.sent());
        }
    }

    private Instant day(Instant time) {
        return QuotaType.Period.DAY.start(time.atZone(zone));
    }

    private void add(Session session, Instant day, long input, long output) {
        if (input > 0 || output > 0) {
            rows.add(
                    new String[] {
                        session.uniqueId,
                        day.toString(),
                        Long.toString(input),
                        Long.toString(output)
                    });
        }
    }

    /** Call it once the sessions are stored. */
    void store(Connection connection) throws SQLException {
        ManyRows.execute(connection, STORE, rows);
    }
}
