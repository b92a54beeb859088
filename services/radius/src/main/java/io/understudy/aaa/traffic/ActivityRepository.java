package io.understudy.aaa.traffic;

import io.understudy.part.store.BoundSql;
import io.understudy.part.store.ManyRows;
import io.understudy.part.store.Schema;
import io.understudy.part.store.WritableCopy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** Stores the {@link ClientActivity} of both nodes in the database, where the later time wins. */
public final class ActivityRepository {

    private static final System.Logger LOG = System.getLogger(ActivityRepository.class.getName());

    /** Separate, because the older node of a rolling upgrade refuses a newer main schema. */
    private static final Schema SCHEMA =
            new Schema(ActivityRepository.class, "understudy_nas_activity_schema", 1);

    private static final long SAVE_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** Both nodes lock the rows in the same order. */
    private static final String SAVE =
            """
            INSERT INTO understudy_nas_activity AS a
            SELECT n.id, r.success::timestamptz, r.failure::timestamptz, r.cause, r.sender
            FROM unnest(?, ?, ?, ?, ?) r (nasname, success, failure, cause, sender)
                JOIN nas n USING (nasname) ORDER BY n.id
            ON CONFLICT (nas) DO UPDATE SET
                success = greatest(a.success, excluded.success),
                failure = greatest(a.failure, excluded.failure),
                cause = CASE WHEN a.failure IS NULL OR excluded.failure > a.failure
                    THEN excluded.cause ELSE a.cause END,
                sender = CASE WHEN a.failure IS NULL OR excluded.failure > a.failure
                    THEN excluded.sender ELSE a.sender END
            """;

    private final WritableCopy database;
    private final ClientTraffic traffic;
    private Connection prepared;
    private Map<String, ClientActivity> saved = Map.of();
    private long dueAt = System.nanoTime();

    public ActivityRepository(WritableCopy database, ClientTraffic traffic) {
        this.database = database;
        this.traffic = traffic;
    }

    /** Returns the activity of the clients with these IDs, by ID, for those that have any. */
    public static Map<String, ClientActivity> find(Connection connection, List<Long> ids)
            throws SQLException {
        if (BoundSql.number(connection, "SELECT count(to_regclass('understudy_nas_activity'))")
                == 0) {
            return Map.of();
        }
        return BoundSql.byFirst(
                connection,
                "SELECT nas, success, failure, cause, sender FROM understudy_nas_activity WHERE nas = ANY (?::bigint[])",
                row ->
                        new ClientActivity(
                                instant(row.getTimestamp(2)),
                                instant(row.getTimestamp(3)),
                                row.getString(4),
                                row.getString(5)),
                ids);
    }

    private static Instant instant(Timestamp time) {
        return time == null ? null : time.toInstant();
    }

    /** Stores what has changed, at most every few seconds. For one thread. */
    public void save() {
        if (System.nanoTime() - dueAt < 0) {
            return;
        }
        dueAt = System.nanoTime() + SAVE_NANOS;
        try {
            Connection connection = database.connection();
            if (!connection.equals(prepared)) {
                SCHEMA.bringUpToDate(connection);
                BoundSql.change(
                        connection,
                        "DELETE FROM understudy_nas_activity a WHERE NOT EXISTS (SELECT FROM nas WHERE id = a.nas)");
                prepared = connection;
            }
            Map<String, ClientActivity> current = traffic.activity();
            ManyRows.execute(
                    connection,
                    SAVE,
                    current.entrySet().stream()
                            .filter(one -> !one.getValue().equals(saved.get(one.getKey())))
                            .map(one -> row(one.getKey(), one.getValue()))
                            .toList());
            readSuccesses(connection);
            connection.commit();
            saved = current;
        } catch (SQLException e) {
            database.close();
            LOG.log(System.Logger.Level.DEBUG, "the clients' activity is saved later", e);
        }
    }

    private void readSuccesses(Connection connection) throws SQLException {
        List<String> failing =
                traffic.faults().stream().map(fault -> fault.details().get("range")).toList();
        if (!failing.isEmpty()) {
            BoundSql.byFirst(
                            connection,
                            "SELECT n.nasname, a.success FROM nas n JOIN understudy_nas_activity a ON a.nas = n.id WHERE n.nasname = ANY (?) AND a.success IS NOT NULL",
                            row -> instant(row.getTimestamp(2)),
                            failing)
                    .forEach(traffic::servedAnywhere);
        }
    }

    private static String[] row(String address, ClientActivity activity) {
        return new String[] {
            address,
            Objects.toString(activity.lastSuccess(), null),
            Objects.toString(activity.lastFailure(), null),
            activity.failureCause(),
            activity.failureAddress()
        };
    }
}
