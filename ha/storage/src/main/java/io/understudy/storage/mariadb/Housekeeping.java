package io.understudy.storage.mariadb;

import io.understudy.core.database.DatabaseRole;
import io.understudy.core.database.UncopiedTables;
import io.understudy.storage.replica.DatabaseEvents;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.storage.replica.DegradedCondition;
import io.understudy.storage.replica.PeriodicTask;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/** Periodic work on a running server: binary logs, scheduled events, and the nodes' settings. */
final class Housekeeping {

    private static final System.Logger LOG = System.getLogger(Housekeeping.class.getName());
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    /** Applications would notice a difference in these after a failover. */
    private static final String COMPARED =
            """
            SHOW GLOBAL VARIABLES WHERE variable_name IN ('sql_mode', 'character_set_server',
              'collation_server', 'lower_case_table_names', 'max_allowed_packet', 'max_connections',
              'time_zone', 'system_time_zone', 'innodb_buffer_pool_size', 'default_storage_engine',
              'tx_isolation', 'transaction_isolation', 'wait_timeout', 'skip_name_resolve', 'require_secure_transport')
            """;

    /** The query for the tables' engines opens every table's definition. */
    private static final Duration TABLES_INTERVAL = Duration.ofMinutes(1);

    private static final String TABLES =
            """
            SELECT concat(table_schema, '.', table_name) FROM information_schema.tables
            WHERE table_schema NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema')
            AND %s ORDER BY 1
            """;

    private final ReplicationChannel replica;
    private final Connections other;
    private final StandbyMonitor standby;
    private final PeriodicTask task;
    private final PeriodicTask tablesTask;
    private final DegradedCondition lowSpace;
    private volatile Optional<Phrase> difference = Optional.empty();
    private volatile Optional<Phrase> warning = Optional.empty();
    private volatile Optional<Phrase> notInnoDb = Optional.empty();

    Housekeeping(
            ReplicationChannel replica,
            Connections other,
            StandbyMonitor standby,
            DatabaseEvents events,
            Executor workers,
            LongSupplier nanos) {
        this.replica = replica;
        this.other = other;
        this.standby = standby;
        this.task = new PeriodicTask(INTERVAL, workers, nanos);
        this.tablesTask = new PeriodicTask(TABLES_INTERVAL, workers, nanos);
        this.lowSpace = new DegradedCondition(events, nanos);
    }

    /** Starts the work on another thread if it is due, and returns what it last found. */
    Optional<Phrase> check(DatabaseRole role) {
        task.startIfDue(() -> run(role == DatabaseRole.PRIMARY));
        if (role == DatabaseRole.PRIMARY) {
            tablesTask.startIfDue(this::findOtherEngines);
            return warning.or(() -> notInnoDb);
        }
        return warning.or(() -> role == DatabaseRole.STANDBY ? difference : Optional.empty());
    }

    static List<String> uncopiedTables(ReplicationChannel replica) throws SQLException {
        return replica.own().column(TABLES.formatted(replica.server().dialect().uncopiedEngines()));
    }

    /** Returns the tables that a crash can empty, damage, or leave different on the two nodes. */
    Optional<Phrase> unprotected() {
        return notInnoDb;
    }

    private void findOtherEngines() {
        try {
            notInnoDb =
                    UncopiedTables.notice(
                            replica.own().column(TABLES.formatted("engine <> 'InnoDB'")),
                            "ALTER TABLE ... ENGINE=InnoDB");
        } catch (SQLException e) {
            LOG.log(System.Logger.Level.DEBUG, "the tables' engines are checked later", e);
        }
    }

    private void run(boolean primary) {
        try {
            // A site that had a binary log before keeps its own retention, which the server
            // applies.
            boolean sitesLogs =
                    replica.server().options().hasBinlog(replica.place().database().engine());
            Optional<Phrase> space = lowSpace.observe(sitesLogs ? lackOfSpace() : Optional.empty());
            warning = pendingUpgrade().or(() -> space);
            if (!sitesLogs) {
                purge(primary);
            }
            if (primary) {
                new ScheduledEvents(replica.own()).record();
            } else {
                compare();
            }
        } catch (IOException | SQLException e) {
            LOG.log(
                    System.Logger.Level.DEBUG,
                    "{0}: housekeeping is repeated later ({1})",
                    replica.place(),
                    e.getMessage());
        }
    }

    private Optional<Phrase> lackOfSpace() throws IOException {
        Path data = replica.host().directory().data();
        FileStore disk = Files.getFileStore(data);
        long free = disk.getUsableSpace();
        return free < disk.getTotalSpace() / 10
                ? Optional.of(
                        Phrase.of("heard.mariadb-binlog-space", replica.place(), free >> 20, data))
                : Optional.empty();
    }

    /** The distribution's unit, which is disabled, would have run mariadb-upgrade. */
    private Optional<Phrase> pendingUpgrade() throws IOException, SQLException {
        Optional<String> upgraded =
                new DataFiles(replica.host().directory()).upgradedTo().map(Housekeeping::series);
        String version = replica.own().value("SELECT @@version");
        String running = series(version);
        // MySQL upgrades its tables by itself.

        return upgraded.filter(old -> version.contains("MariaDB") && !old.equals(running))
                .map(old -> Phrase.of("heard.mariadb-upgrade", replica.place(), running, old));
    }

    private static String series(String version) {
        return version.replaceFirst("(?s)^(\\d+\\.\\d+).*", "$1");
    }

    private void purge(boolean primary) throws IOException, SQLException {
        List<Path> files = new DataFiles(replica.host().directory()).logs(DataFiles.BINLOG);
        if (files.size() < 2) {
            return;
        }
        long needed =
                primary && replica.place().peer().isPresent()
                        ? standby.status()
                                .map(ReplicaStatus::appliedFile)
                                .filter(file -> !file.isEmpty())
                                .map(DataFiles::number)
                                .orElse(0L)
                        : Long.MAX_VALUE;
        List<BinlogRetention.Log> logs = new ArrayList<>();
        for (Path file : files) {
            logs.add(
                    new BinlogRetention.Log(
                            DataFiles.number(file.toString()),
                            Files.size(file),
                            Files.getLastModifiedTime(file).toInstant()));
        }
        Duration expiry =
                Duration.ofSeconds(
                        Long.parseLong(replica.own().value("SELECT @@binlog_expire_logs_seconds")));
        int first =
                new BinlogRetention(expiry, MariaDbSettings.BINLOG_BUDGET)
                        .firstKept(logs, Math.min(needed, BinaryLog.heldFile(replica.place())));
        if (first > 0) {
            replica.own().execute("PURGE BINARY LOGS TO '" + files.get(first).getFileName() + "'");
        }
    }

    private void compare() throws SQLException {
        Map<String, String> here = replica.own().variables(Connections.USUAL_LIMIT, COMPARED);
        Map<String, String> there = other.variables(Connections.USUAL_LIMIT, COMPARED);
        List<String> names =
                here.keySet().stream()
                        .filter(name -> !here.get(name).equals(there.get(name)))
                        .sorted()
                        .toList();
        DatabasePlace place = replica.place();
        difference =
                place.peer()
                        .filter(peer -> !names.isEmpty())
                        .map(
                                peer ->
                                        Phrase.of(
                                                "heard.adopt-differs",
                                                place,
                                                peer.name(),
                                                String.join(", ", names)));
    }
}
