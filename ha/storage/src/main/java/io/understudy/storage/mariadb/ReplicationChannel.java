package io.understudy.storage.mariadb;

import io.understudy.host.process.ChildKind;
import io.understudy.storage.adoption.AdoptedServer;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Starts the server, and controls its replication threads without losing what they acknowledged.
 */
record ReplicationChannel(
        DatabasePlace place, AdoptedServer host, MariaDbServer server, Connections own) {

    private static final long POLL_MILLIS = 5;
    private static final Duration STOP_LIMIT = Duration.ofSeconds(70);

    /** The server cannot apply the primary's transactions, and needs a rebuild. */
    static final class ApplyException extends DatabaseException {
        private static final long serialVersionUID = 1;

        ApplyException(Phrase message) {
            super(message);
        }
    }

    /**
     * Starts the server. On return it is read-only, has no primary and has applied its relay log.
     */
    void start(
            ChildKind kind,
            boolean cutTail,
            Duration limit,
            MariaDbServer.Cancellation cancellation)
            throws DatabaseException, IOException, SQLException, InterruptedException {
        List<Path> relayLogs = server.start(kind, cutTail, limit, cancellation);
        boolean done = false;
        try {
            initialise();
            if (!relayLogs.isEmpty()) {
                replay(relayLogs, limit, cancellation);
            }
            done = true;
        } finally {
            if (!done) {
                // A running server is trusted to have replayed its logs.
                server.kill();
            }
        }
    }

    private void replay(List<Path> logs, Duration limit, MariaDbServer.Cancellation cancellation)
            throws DatabaseException, IOException, SQLException, InterruptedException {
        String mode = own.value("SELECT @@slave_parallel_mode");
        if (hasDiverged()) {
            // Its own transactions have taken the sequence numbers of acknowledged ones.
            own.execute("SET GLOBAL gtid_strict_mode = OFF");
        }
        Optional<GtidPosition> target = RelayLogReplay.begin(own, logs);
        if (target.isPresent()) {
            awaitApplied(target.get(), limit, cancellation);
        }
        forgetPrimary();
        own.execute(
                "SET GLOBAL slave_parallel_mode = " + Connections.literal(mode),
                "SET GLOBAL gtid_strict_mode = ON");
    }

    /**
     * Returns whether a replica, with its threads stopped, has ever logged a transaction itself.
     * That is recorded on disk, because its position stops showing it once it applies another one.
     */
    private boolean hasDiverged() throws IOException, SQLException {
        DataFiles files = new DataFiles(host.directory());
        if (files.primaryEpoch().isEmpty() && hasOwnTransaction(Connections.USUAL_LIMIT)) {
            files.markDiverged();
        }
        return files.hasDiverged();
    }

    private void initialise() throws IOException, SQLException {
        DataFiles files = new DataFiles(host.directory());
        Optional<String> position = files.firstStart();
        if (position.isEmpty()) {
            return;
        }
        String gtids = Connections.literal(position.get());
        own.execute(STOP_LIMIT, "RESET MASTER", "SET GLOBAL gtid_slave_pos = " + gtids);
        if (position.get().isEmpty()) {
            new OwnSchema(place, host, own).repair();
        } else {
            own.execute(STOP_LIMIT, "SET GLOBAL gtid_binlog_state = " + gtids);
        }
        files.firstStartDone();
    }

    /**
     * Ends receiving, and returns when everything that was acknowledged is applied. The threads are
     * stopped on return.
     */
    void drain(ChildKind kind, Duration limit, MariaDbServer.Cancellation cancellation)
            throws DatabaseException, IOException, SQLException, InterruptedException {
        // STOP SLAVE would first try to reach a primary that may be dead. KILL closes the socket
        // at once, so nothing is acknowledged after it.
        for (String id :
                own.column(
                        "SELECT id FROM information_schema.processlist WHERE command = 'Slave_IO'")) {
            kill(id);
        }
        Optional<ReplicaStatus> status = ReplicaStatus.of(own, Connections.USUAL_LIMIT);
        if (status.isEmpty()) {
            return;
        }
        GtidPosition received = GtidPosition.parse(status.get().received());
        if (status.get().isApplying()) {
            try {
                awaitApplied(received, limit, cancellation);
            } catch (ApplyException e) {
                // A replay gets past a transaction that the replica has logged itself.
                if (!hasOwnTransaction(Connections.USUAL_LIMIT)) {
                    throw e;
                }
            }
            own.execute(STOP_LIMIT, "STOP SLAVE SQL_THREAD");
        }
        if (!applied().covers(received)) {
            // Starting the applier now would discard the relay log.
            server.shutDown(limit);
            start(kind, false, limit, cancellation);
        }
    }

    /** Ends a connection or thread, which may have ended by itself meanwhile. */
    void kill(String id) throws SQLException {
        try {
            own.execute("KILL CONNECTION " + Long.parseLong(id));
        } catch (SQLException e) {
            int noSuchThread = 1094;
            if (e.getErrorCode() != noSuchThread) {
                throw e;
            }
        }
    }

    private GtidPosition applied() throws SQLException {
        return GtidPosition.parse(own.value("SELECT @@gtid_slave_pos"));
    }

    /** The limit counts from the last progress, or sign of work on a long transaction. */
    private void awaitApplied(
            GtidPosition target, Duration limit, MariaDbServer.Cancellation cancellation)
            throws DatabaseException, SQLException, InterruptedException {
        GtidPosition last = applied();
        long moved = System.nanoTime();
        long worked = moved;
        while (!last.covers(target)) {
            cancellation.check();
            ReplicaStatus status = ReplicaStatus.of(own, Connections.USUAL_LIMIT).orElseThrow();
            GtidPosition now = applied();
            if (!now.equals(last)) {
                last = now;
                moved = System.nanoTime();
                worked = moved;
            } else if (!status.isApplying() && status.hasFailedToApply()) {
                throw new ApplyException(
                        Phrase.of("heard.mariadb-not-applied", place, status.error()));
            } else if (System.nanoTime() - worked > limit.toNanos()) {
                if (Applier.isWorking(own, System.nanoTime() - moved)) {
                    worked = System.nanoTime();
                } else if (applied().equals(last)) {
                    throw new DatabaseException("heard.mariadb-not-applied", place, "timeout");
                }
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    /** Deletes the relay logs; only after {@link #drain}. */
    void forgetPrimary() throws SQLException {
        own.execute(
                STOP_LIMIT,
                "STOP SLAVE",
                "RESET SLAVE ALL",
                "SET GLOBAL rpl_semi_sync_slave_enabled = OFF");
    }

    /**
     * Begins to replicate from the server's present position; only after {@link #drain}.
     *
     * @throws ApplyException if the replica has logged a transaction itself
     */
    void connect(String primary) throws ApplyException, IOException, SQLException {
        forgetPrimary();
        if (hasDiverged()) {
            throw new ApplyException(Phrase.of("heard.mariadb-own-write", place));
        }
        DataFiles files = new DataFiles(host.directory());
        if (files.primaryEpoch().isPresent()) {
            own.execute("SET GLOBAL gtid_slave_pos = @@gtid_current_pos");
        }
        files.becomesReplica();
        try {
            own.execute(
                    "SET GLOBAL rpl_semi_sync_slave_enabled = ON",
                    """
                    CHANGE MASTER TO master_host = %s, master_port = %d, master_user = '%s',
                      master_password = '%s', master_ssl = 1, master_ssl_verify_server_cert = 0,
                      master_use_gtid = slave_pos, master_connect_retry = 1, master_heartbeat_period = 1
                    """
                            .formatted(
                                    Connections.literal(primary),
                                    place.port(),
                                    place.replicator(),
                                    password()),
                    "START SLAVE");
        } catch (SQLException e) {
            // A message may quote the statement.
            throw new SQLException(
                    e.getMessage().replace(password(), "***"), e.getSQLState(), e.getErrorCode());
        }
    }

    private String password() {
        return MariaDbSettings.password(place, "replication");
    }

    /** Returns whether somebody has written to this replica directly, as root can. */
    boolean hasOwnTransaction(Duration limit) throws SQLException {
        // A replicated transaction is in the binary log a moment before it counts as applied.
        Map<String, String> row =
                own.rows(
                                limit,
                                "SELECT @@server_id id, @@gtid_binlog_pos logged, @@gtid_slave_pos applied")
                        .get(0);
        String ownId = "\\d+-" + row.get("id") + "-\\d+";
        GtidPosition applied = GtidPosition.parse(row.get("applied"));
        return Stream.of(row.get("logged").split(","))
                .anyMatch(gtid -> gtid.matches(ownId) && !applied.covers(GtidPosition.parse(gtid)));
    }
}
