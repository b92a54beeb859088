package io.understudy.storage.mariadb;

import io.understudy.storage.mariadb.LogScanner.Transaction;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Applies the relay logs that a restarted replica finds. They hold acknowledged commits, and
 * MariaDB deletes them when GTID replication starts (MDEV-4698). So the server's own applier is
 * pointed at the missing transactions, by file and position.
 */
final class RelayLogReplay {

    private final Connections own;
    private final List<Path> logs;
    private final long serverId;
    private final List<Range> missing = new ArrayList<>();

    /** By domain, the first sequence number in the relay logs that another server has assigned. */
    private final Map<Long, Long> firstReceived = new HashMap<>();

    private Optional<Divergence> divergence = Optional.empty();

    /** Consecutive transactions that are not applied. */
    static final class Range {
        private final Transaction first;
        private final Map<String, NavigableMap<Long, Long>> target = new HashMap<>();

        /** The applied transaction that follows; empty at the end of the logs. */
        private Optional<Transaction> end = Optional.empty();

        private Range(Transaction first) {
            this.first = first;
        }
    }

    private RelayLogReplay(Connections own, List<Path> logs) throws SQLException {
        this.own = own;
        this.logs = logs;
        this.serverId = Long.parseLong(own.value("SELECT @@server_id"));
    }

    /** Finds the transactions to apply. */
    static RelayLogReplay plan(Connections own, List<Path> logs) throws SQLException {
        RelayLogReplay replay = new RelayLogReplay(own, logs);
        replay.findMissing();
        return replay;
    }

    /** Returns whether the replica has logged a transaction itself while it received these logs. */
    boolean hasOwnTransaction() {
        return divergence.isPresent();
    }

    List<Range> missing() {
        return missing;
    }

    /** Starts the applier on a range, and returns the position that it must reach. */
    GtidPosition start(Range range) throws SQLException {
        own.execute(ReplicationChannel.STOP_LIMIT, "STOP SLAVE");
        if (divergence.isPresent()) {
            // The recorded position may be past the range, and would not show the progress.
            own.execute(
                    "SET GLOBAL gtid_slave_pos = "
                            + Connections.literal(divergence.get().position()));
        }
        own.execute(
                "CHANGE MASTER TO " + place(range.first),
                // Parallel workers would drop queued transactions at a torn event.
                "SET GLOBAL slave_parallel_mode = 'none'",
                "START SLAVE SQL_THREAD" + range.end.map(end -> " UNTIL " + place(end)).orElse(""));
        return new GtidPosition(range.target);
    }

    private void findMissing() throws SQLException {
        // Not gtid_current_pos, which also counts what the replica has logged itself.
        GtidPosition applied = GtidPosition.parse(own.value("SELECT @@gtid_slave_pos"));
        // The host is never contacted. Naming a relay log keeps the files from being purged.
        own.execute(
                "CHANGE MASTER TO master_host = 'replay.invalid', master_use_gtid = no, "
                        + place(logs.get(0).getFileName().toString(), 4));
        scan(gtid -> applied.covers(gtid.position()));
        divergence = findDivergence();
        if (divergence.isPresent()) {
            scan(divergence.get()::isApplied);
        }
    }

    private void scan(Predicate<Gtid> isApplied) throws SQLException {
        missing.clear();
        LogScanner.scanRelayLogs(own, logs, one -> collect(one, isApplied.test(one.gtid())));
    }

    private void collect(Transaction transaction, boolean applied) {
        Gtid gtid = transaction.gtid();
        if (gtid.server() != serverId) {
            firstReceived.putIfAbsent(gtid.domain(), gtid.sequence());
        }
        boolean inRange = !missing.isEmpty() && lastRange().end.isEmpty();
        if (!applied) {
            if (!inRange) {
                missing.add(new Range(transaction));
            }
            lastRange().target.putAll(gtid.position().ranges());
        } else if (inRange) {
            lastRange().end = Optional.of(transaction);
        }
    }

    private Range lastRange() {
        return missing.get(missing.size() - 1);
    }

    /** Reads the binary logs from the newest back to the first local transaction, if any. */
    private Optional<Divergence> findDivergence() throws SQLException {
        List<String> files = new ArrayList<>();
        own.rows(Connections.USUAL_LIMIT, "SHOW BINARY LOGS")
                .forEach(row -> files.add(0, row.get("Log_name")));
        List<Gtid> logged = new ArrayList<>();
        List<Gtid> initialState = List.of();
        for (String file : files) {
            List<Gtid> inFile = new ArrayList<>();
            initialState = LogScanner.scanBinaryLog(own, file, one -> inFile.add(one.gtid()));
            logged.addAll(0, inFile);
            if (initialState.stream().noneMatch(this::isOwn)) {
                break;
            }
        }
        return Divergence.find(initialState, logged, this::isOwn);
    }

    /** Transactions from its time as the primary have lower numbers than any from the peer. */
    private boolean isOwn(Gtid gtid) {
        return gtid.server() == serverId
                && gtid.sequence() >= firstReceived.getOrDefault(gtid.domain(), Long.MAX_VALUE);
    }

    private static String place(Transaction transaction) {
        return place(transaction.file(), transaction.offset());
    }

    private static String place(String file, long offset) {
        return "relay_log_file = '%s', relay_log_pos = %d".formatted(file, offset);
    }
}
