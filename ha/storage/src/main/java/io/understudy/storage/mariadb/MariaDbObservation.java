package io.understudy.storage.mariadb;

import io.understudy.core.capacity.ConnectionUsage;
import io.understudy.core.database.DatabaseFacts;
import io.understudy.core.database.DatabaseRole;
import io.understudy.core.database.ReplicationMode;
import io.understudy.host.load.HostLoad;
import io.understudy.storage.replica.ConnectionCounter;
import io.understudy.storage.replica.DatabaseEvents;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.storage.replica.DegradedCondition;
import io.understudy.storage.replica.WriteCheck;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/** Asks a running server for its state, within about a second. */
final class MariaDbObservation {

    private static final Duration ANSWER = Duration.ofMillis(700);

    /** A server may leave questions unanswered for so long before it counts as failed. */
    private static final Duration UNANSWERED = Duration.ofSeconds(6);

    /** SHOW MASTER STATUS would block behind commits that wait for the standby. */
    private static final String STATUS =
            "SHOW GLOBAL STATUS WHERE variable_name LIKE 'Rpl_semi_sync%' OR variable_name LIKE 'Binlog_snapshot%'";

    private static final String VARIABLES =
            "SELECT @@gtid_binlog_pos position, @@version version, @@max_connections max_connections,"
                    + " @@read_only IN ('0', 'OFF') writable, "
                    + SemiSync.IS_STRICT
                    + " strict";

    /** The states of a statement behind FLUSH TABLES WITH READ LOCK or a full disk. */
    private static final Pattern BLOCKED =
            Pattern.compile("(backup|global read|commit) lock|(free|disk) space");

    private static final long BLOCKED_SECONDS = 5;

    private final DatabasePlace place;
    private final ReplicationChannel replica;
    private final Connections own;
    private final StandbyMonitor standby;
    private final LongSupplier nanos;
    private volatile Optional<String> version = Optional.empty();
    private final DegradedCondition degraded;
    private final ConnectionCounter connections;
    private final WriteCheck writes;
    private boolean synchronous;
    private GtidPosition logged = GtidPosition.parse("");
    private long answeredAt;
    private long unacknowledged = -1;

    MariaDbObservation(
            ReplicationChannel replica,
            StandbyMonitor standby,
            DatabaseEvents events,
            LongSupplier nanos) {
        this.degraded = new DegradedCondition(events, nanos);
        this.connections = new ConnectionCounter(Connections::isServerFull, nanos);
        this.place = replica.place();
        this.replica = replica;
        this.writes = new WriteCheck(place, nanos, this::writeObstacle, this::tryWrite);
        this.own = replica.own();
        this.standby = standby;
        this.nanos = nanos;
    }

    ConnectionCounter connections() {
        return connections;
    }

    Optional<String> version() {
        return version;
    }

    /** The server has started, or changed its role or mode. */
    synchronized void renewed(ReplicationMode mode) {
        connections.reset();
        synchronous = mode == ReplicationMode.SYNCHRONOUS;
        answeredAt = nanos.getAsLong();
        unacknowledged = -1;
    }

    /** The server is about to become the primary, perhaps with other data than it had before. */
    synchronized void forgetPosition() {
        logged = GtidPosition.parse("");
    }

    /**
     * After RESET MASTER the numbers are used again, and a standby would skip those transactions.
     */
    private void watchHistory(DatabaseRole role, GtidPosition position) throws SQLException {
        if (role == DatabaseRole.PRIMARY && !position.covers(logged)) {
            try {
                Lineage.branch(replica.host());
            } catch (IOException e) {
                throw new SQLException(e.getMessage(), e);
            }
            for (String id :
                    own.column(
                            "SELECT id FROM information_schema.processlist WHERE user = '%s' AND command LIKE 'Binlog Dump%%'"
                                    .formatted(place.replicator()))) {
                replica.kill(id);
            }
        }
        logged = position;
    }

    synchronized DatabaseFacts ask(DatabaseRole role) {
        try {
            Map<String, String> variables =
                    own.rows(HostLoad.THIS_HOST.extend(ANSWER), own.translate(VARIABLES)).get(0);
            variables.compute("position", (name, gtids) -> gtids.replace("\n", ""));
            version = Optional.of(variables.get("version").replaceFirst("-.*", ""));
            watchHistory(role, GtidPosition.parse(variables.get("position")));
            DatabaseFacts facts =
                    role == DatabaseRole.PRIMARY ? primary(variables) : standby(variables);
            answeredAt = nanos.getAsLong();
            connections.update(
                    () -> countConnections(Integer.parseInt(variables.get("max_connections"))));
            return facts;
        } catch (SQLException e) {
            connections.failed(e);
            if (Connections.isRefusal(e)) {
                answeredAt = nanos.getAsLong();
                Phrase why =
                        Phrase.of(
                                Connections.isAccessDenied(e)
                                        ? "heard.database-denies"
                                        : "heard.database-refuses",
                                place,
                                e);
                return DatabaseFacts.of(place.name(), role, degraded.observe(Optional.of(why)));
            }
            Duration silent = Duration.ofNanos(nanos.getAsLong() - answeredAt);
            Phrase why =
                    Phrase.of(
                            "heard.database-silent",
                            place,
                            silent.toMillis(),
                            e,
                            replica.server().log());
            return DatabaseFacts.of(
                    place.name(),
                    silent.compareTo(HostLoad.THIS_HOST.extend(UNANSWERED)) > 0
                            ? DatabaseRole.FAILED
                            : role,
                    Optional.of(why));
        }
    }

    private DatabaseFacts primary(Map<String, String> variables) throws SQLException {
        Map<String, String> status = own.variables(ANSWER, STATUS);
        boolean waits =
                variables.get("strict").equals("1")
                        && status.get("Rpl_semi_sync_master_status").equals("ON");
        long notWaited = Long.parseLong(status.get("Rpl_semi_sync_master_no_tx"));
        if (!waits || unacknowledged < 0) {
            unacknowledged = notWaited;
        }
        Optional<StandbyMonitor.Sample> attached =
                // If somebody has turned the waiting off, the standby must leave the ledger and
                // join again.
                standby.attached(status, replica.logEnd(status))
                        .filter(sample -> waits || !synchronous);
        Optional<Phrase> refusal = degraded.observe(refusal(variables));
        return new DatabaseFacts(
                place.name(),
                DatabaseRole.PRIMARY,
                attached.isPresent(),
                attached.filter(StandbyMonitor.Sample::isCaughtUp).isPresent(),
                waits ? ReplicationMode.SYNCHRONOUS : ReplicationMode.ASYNCHRONOUS,
                attached.stream().mapToLong(StandbyMonitor.Sample::lagBytes).findAny(),
                OptionalInt.empty(),
                Optional.empty(),
                "GTID " + variables.get("position"),
                Optional.empty(),
                refusal.isEmpty() && notWaited > unacknowledged
                        ? Optional.of(
                                Phrase.of(
                                        "heard.mariadb-not-waited",
                                        place,
                                        notWaited - unacknowledged))
                        : refusal);
    }

    /** Returns why a primary turns applications away, although it serves this node. */
    private Optional<Phrase> refusal(Map<String, String> variables) {
        return variables.get("writable").equals("1")
                ? writes.problem(DatabaseRole.PRIMARY)
                : Optional.of(Phrase.of("heard.mariadb-read-only", place));
    }

    private Optional<String> writeObstacle() throws SQLException {
        Optional<String> setting =
                own
                        .variables(
                                ANSWER,
                                "SHOW GLOBAL VARIABLES WHERE variable_name IN ('tx_read_only', 'transaction_read_only', 'innodb_read_only', 'offline_mode')")
                        .entrySet()
                        .stream()
                        .filter(one -> one.getValue().equals("ON"))
                        .map(one -> one.getKey() + " = ON")
                        .findFirst();
        return setting.isPresent()
                ? setting
                : own.rows(ANSWER, "SHOW PROCESSLIST").stream()
                        .filter(
                                row ->
                                        BLOCKED.matcher(String.valueOf(row.get("State"))).find()
                                                && Long.parseLong(row.get("Time"))
                                                        >= BLOCKED_SECONDS)
                        .map(row -> "SHOW PROCESSLIST: " + row.get("State"))
                        .findFirst();
    }

    /** Uses a new session, which gets the same global settings as an application's. */
    private void tryWrite() throws SQLException {
        Connection connection = own.open(ANSWER);
        try (Statement statement = connection.createStatement()) {
            statement.execute(
                    "SET autocommit = 0, lock_wait_timeout = 10, innodb_lock_wait_timeout = 10");
            statement.execute(
                    "INSERT INTO " + MariaDbSettings.SCHEMA + ".state VALUES ('write-check', '')");
            statement.execute("ROLLBACK");
        } finally {
            own.discard(connection);
        }
    }

    private ConnectionUsage countConnections(int limit) throws SQLException {
        int used =
                Integer.parseInt(
                        own.variables(ANSWER, "SHOW GLOBAL STATUS LIKE 'Threads_connected'")
                                .get("Threads_connected"));
        Map<String, Integer> clients = new HashMap<>();
        if (used > limit / 2) {
            // Unlike information_schema.processlist, this needs no temporary table on disk.
            for (Map<String, String> row : own.rows(ANSWER, "SHOW PROCESSLIST")) {
                String host = row.get("Host").replaceFirst(":\\d+$", "");
                if (!host.isEmpty()) {
                    clients.merge(row.get("User") + "@" + host, 1, Integer::sum);
                }
            }
        }
        return new ConnectionUsage(used, limit, limit, clients);
    }

    private DatabaseFacts standby(Map<String, String> variables) throws SQLException {
        Optional<ReplicaStatus> status = ReplicaStatus.of(own, ANSWER);
        Optional<Phrase> problem = Optional.empty();
        if (status.filter(ReplicaStatus::hasFailedToApply).isPresent()) {
            problem =
                    Optional.of(
                            Phrase.of("heard.mariadb-not-applied", place, status.get().error()));
        } else if (status.filter(now -> now.isReceiving() && now.isApplying()).isEmpty()) {
            problem = Optional.of(Phrase.of("heard.not-receiving", place));
        } else if (replica.hasOwnTransaction(ANSWER)) {
            problem = Optional.of(Phrase.of("heard.mariadb-own-write", place));
        }
        return new DatabaseFacts(
                place.name(),
                DatabaseRole.STANDBY,
                false,
                false,
                ReplicationMode.ASYNCHRONOUS,
                status.stream().mapToLong(ReplicaStatus::bytesNotApplied).findAny(),
                OptionalInt.empty(),
                Optional.empty(),
                "GTID " + variables.get("position"),
                problem,
                degraded.observe(
                        variables.get("writable").equals("1")
                                ? Optional.of(Phrase.of("heard.mariadb-writable", place))
                                : Optional.empty()));
    }
}
