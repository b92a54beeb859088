package io.understudy.storage.mariadb;

import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;

/**
 * Applies the relay logs that a restarted replica finds. They hold acknowledged commits, and
 * MariaDB deletes them when GTID replication starts (MDEV-4698). So the server's own applier is
 * pointed at the first missing transaction, by file and position.
 */
final class RelayLogReplay {

    private static final Duration READ_LIMIT = Duration.ofMinutes(1);

    /**
     * ER_ERROR_WHEN_EXECUTING_COMMAND: a crash has cut the last event, which was not acknowledged.
     */
    private static final int TORN_EVENT = 1220;

    private final Connections own;
    private final GtidPosition applied;
    private final Map<String, NavigableMap<Long, Long>> target = new HashMap<>();
    private Optional<String> start = Optional.empty();
    private Optional<Transaction> open = Optional.empty();

    /** A transaction that has begun in the log; a standalone one has no commit event. */
    private record Transaction(GtidPosition gtid, String place, boolean standalone) {}

    private RelayLogReplay(Connections own, GtidPosition applied) {
        this.own = own;
        this.applied = applied;
    }

    /** Starts the applier if it has anything to do, and returns the position that it must reach. */
    static Optional<GtidPosition> begin(Connections own, List<Path> logs) throws SQLException {
        // Not gtid_current_pos, which also counts what the replica has logged itself.
        RelayLogReplay replay =
                new RelayLogReplay(own, GtidPosition.parse(own.value("SELECT @@gtid_slave_pos")));
        // The host is never contacted. Naming a relay log keeps the files from being purged.
        own.execute(
                "CHANGE MASTER TO master_host = 'replay.invalid', master_use_gtid = no, "
                        + place(logs.get(0), 4));
        for (Path log : logs) {
            replay.scan(log);
        }
        if (replay.start.isEmpty()) {
            return Optional.empty();
        }
        own.execute(
                "CHANGE MASTER TO " + replay.start.get(),
                // Parallel workers would drop queued transactions at a torn event.
                "SET GLOBAL slave_parallel_mode = 'none'",
                "START SLAVE SQL_THREAD");
        return Optional.of(new GtidPosition(replay.target));
    }

    private static String place(Path log, long position) {
        return "relay_log_file = '%s', relay_log_pos = %d".formatted(log.getFileName(), position);
    }

    private void scan(Path log) throws SQLException {
        try {
            own.run(
                    READ_LIMIT,
                    connection -> {
                        try (Statement statement = connection.createStatement()) {
                            // One at a time, so that the rows before an error are seen.
                            statement.setFetchSize(1);
                            try (ResultSet events =
                                    statement.executeQuery(
                                            "SHOW RELAYLOG EVENTS IN '"
                                                    + log.getFileName()
                                                    + "'")) {
                                while (events.next()) {
                                    read(log, events);
                                }
                            }
                        }
                        return null;
                    });
        } catch (SQLException e) {
            if (e.getErrorCode() != TORN_EVENT || !e.getMessage().contains("Wrong offset")) {
                throw e;
            }
        }
    }

    private void read(Path log, ResultSet event) throws SQLException {
        String type = event.getString("Event_type");
        String info = Objects.toString(event.getString("Info"), "");
        if (type.equals("Gtid")) {
            GtidPosition gtid = GtidPosition.parse(info.substring(info.lastIndexOf("GTID ")));
            open =
                    Optional.of(
                            new Transaction(
                                    gtid,
                                    place(log, event.getLong("Pos")),
                                    info.startsWith("GTID")));
        } else if (open.isPresent() && ends(open.get(), type, info)) {
            Transaction complete = open.get();
            open = Optional.empty();
            if (!applied.covers(complete.gtid())) {
                start = start.or(() -> Optional.of(complete.place()));
                target.putAll(complete.gtid().ranges());
            }
        }
    }

    private static boolean ends(Transaction transaction, String type, String info) {
        return type.equals("Xid")
                || type.equals("XA_prepare")
                || (type.startsWith("Query")
                        && (transaction.standalone() || info.matches("COMMIT|ROLLBACK")));
    }
}
