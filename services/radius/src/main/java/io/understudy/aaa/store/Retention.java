package io.understudy.aaa.store;

import io.understudy.aaa.policy.Policy;
import io.understudy.part.health.Health;
import io.understudy.part.store.BoundSql;
import io.understudy.part.store.WritableCopy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Deletes history that is older than its setting allows, a small batch per call, and measures the
 * tables. Both nodes run it; each skips the rows that the other has locked.
 */
public final class Retention {

    private static final System.Logger LOG = System.getLogger(Retention.class.getName());
    private static final int BATCH = 5_000;
    private static final long MEGABYTE = 1 << 20;
    private static final Duration INTERVAL = Duration.ofMinutes(1);

    /** No index has the stop time, so a pass over radacct reads all of it. */
    private static final Duration ACCOUNTING_INTERVAL = Duration.ofHours(12);

    /** Both clocks must agree that a row is old, so that one wrong clock deletes nothing. */
    private static final String CUTOFF = "least(now(), ?) - ? * interval '1 day'";

    private static final String DELETE_OLD =
            "DELETE FROM %1$s WHERE id = ANY (ARRAY(SELECT id FROM %1$s WHERE %2$s < "
                    + CUTOFF
                    + " ORDER BY %2$s LIMIT ? FOR UPDATE SKIP LOCKED))";
    private static final String NEXT_SESSIONS =
            "SELECT radacctid, coalesce(username, ''), acctstoptime, acctstoptime < "
                    + CUTOFF
                    + " FROM radacct WHERE radacctid > ? ORDER BY radacctid LIMIT ?";
    private static final String DELETE_SESSIONS =
            "DELETE FROM radacct WHERE radacctid = ANY (ARRAY(SELECT radacctid FROM radacct WHERE radacctid = ANY (?::bigint[]) AND acctstoptime < "
                    + CUTOFF
                    + " FOR UPDATE SKIP LOCKED))";

    private final WritableCopy copy;
    private final CapacitySettings settings;
    private final Supplier<Optional<Policy>> policy;
    private final Clock clock;
    private final BooleanSupplier activeOfPair;
    private final ClockProbation probation = new ClockProbation();
    private final Map<HistoryTable, Instant> due = new EnumMap<>(HistoryTable.class);
    private final Map<String, Long> sizes = new ConcurrentHashMap<>();

    private Connection connection;
    private Instant measureAt = Instant.MIN;
    private long lastSession = -1;
    private boolean failing;

    private record StoredSession(long id, String user, Timestamp ended, boolean expired) {}

    /**
     * @param policy tells whose sessions count toward a quota; those are kept
     * @param activeOfPair whether the database has this host's clock, and a standby has another
     */
    public Retention(
            WritableCopy copy,
            CapacitySettings settings,
            Supplier<Optional<Policy>> policy,
            Clock clock,
            BooleanSupplier activeOfPair) {
        this.activeOfPair = activeOfPair;
        this.copy = copy;
        this.settings = settings;
        this.policy = policy;
        this.clock = clock;
    }

    /** Does the work that is due. For one thread. */
    public void run() {
        Instant now = clock.instant();
        long nanos = System.nanoTime();
        if (probation.hasJumped(now, nanos)) {
            due.clear();
            measureAt = now;
        }
        boolean mayDelete = !activeOfPair.getAsBoolean() || probation.isOver(nanos);
        try {
            connection = copy.connection();
            if (!now.isBefore(measureAt)) {
                measure();
                ChangeLog.prune(connection);
                measureAt = now.plus(INTERVAL);
            }
            for (HistoryTable table : settings.retentionDays().keySet()) {
                if (mayDelete && !now.isBefore(due.getOrDefault(table, now))) {
                    Duration pause = deleteBatch(table, now);
                    connection.commit();
                    due.put(table, now.plus(pause));
                }
            }
            failing = false;
        } catch (SQLException e) {
            copy.close();
            if (!failing && !settings.retentionDays().isEmpty()) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "old history cannot be deleted; retrying: {0}",
                        e.getMessage());
            }
            failing = true;
        }
    }

    /** Returns the time until the next batch. */
    private Duration deleteBatch(HistoryTable table, Instant now) throws SQLException {
        int days = settings.retentionDays().get(table);
        if (table == HistoryTable.ACCOUNTING) {
            return deleteSessions(now, days);
        }
        String sql =
                DELETE_OLD.formatted(
                        table.table(), table == HistoryTable.LOGINS ? "authdate" : "at");
        return BoundSql.change(connection, sql, now, days, BATCH) < BATCH
                ? INTERVAL
                : Duration.ZERO;
    }

    private Duration deleteSessions(Instant now, int days) throws SQLException {
        Optional<Policy> rules = policy.get();
        if (rules.isEmpty()) {
            return Duration.ZERO;
        }
        List<StoredSession> sessions =
                BoundSql.all(
                        connection,
                        NEXT_SESSIONS,
                        row ->
                                new StoredSession(
                                        row.getLong(1),
                                        row.getString(2),
                                        row.getTimestamp(3),
                                        row.getBoolean(4)),
                        now,
                        days,
                        lastSession,
                        BATCH);
        List<Long> expired =
                sessions.stream()
                        .filter(StoredSession::expired)
                        .filter(
                                old ->
                                        !rules.get()
                                                .countsTowardQuota(
                                                        old.user(), old.ended().toInstant(), now))
                        .map(StoredSession::id)
                        .toList();
        BoundSql.change(connection, DELETE_SESSIONS, expired, now, days);
        boolean more = sessions.size() == BATCH;
        lastSession = more ? sessions.get(BATCH - 1).id() : -1;
        return more ? Duration.ZERO : ACCOUNTING_INTERVAL;
    }

    private void measure() throws SQLException {
        for (HistoryTable table : HistoryTable.values()) {
            boolean reported = isTooLarge(table);
            sizes.put(
                    table.table(),
                    BoundSql.number(
                            connection,
                            "SELECT pg_total_relation_size(to_regclass(?))",
                            table.table()));
            if (isTooLarge(table) && !reported) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "the table {0} has grown past {1} MB and its rows are kept forever; set {2}, or raise radius.table-warning-mb",
                        table.table(),
                        settings.warningMegabytes(),
                        table.key());
            }
        }
    }

    private boolean isTooLarge(HistoryTable table) {
        return !settings.retentionDays().containsKey(table)
                && sizes.getOrDefault(table.table(), 0L) > settings.warningMegabytes() * MEGABYTE;
    }

    /** Warns of the first large table without retention. Any thread. */
    public Health health() {
        return Stream.of(HistoryTable.values())
                .filter(this::isTooLarge)
                .findFirst()
                .map(
                        table ->
                                Health.of(
                                        Health.Status.DEGRADED,
                                        "heard.health-table-large",
                                        table.table(),
                                        settings.warningMegabytes(),
                                        table.key().key()))
                .orElse(Health.HEALTHY);
    }

    /** Returns the last measured size of each table, indexes included. Any thread. */
    public Map<String, Long> tableBytes() {
        return Map.copyOf(sizes);
    }

    /** Closes the database connection. */
    public void close() {
        copy.close();
    }
}
