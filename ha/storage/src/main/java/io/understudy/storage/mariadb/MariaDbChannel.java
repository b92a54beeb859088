package io.understudy.storage.mariadb;

import io.understudy.host.process.ChildKind;
import io.understudy.os.io.ResourceStack;
import io.understudy.storage.adoption.AdoptedServer;
import io.understudy.storage.replica.ChangeLog;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Replication of MariaDB, which discards its relay log unless it is replayed by hand. */
final class MariaDbChannel extends ReplicationChannel {
    private final MariaDbBinaryLog binaryLog = new MariaDbBinaryLog(place, host, own);

    MariaDbChannel(DatabasePlace place, AdoptedServer host, MariaDbServer server, Connections own) {
        super(place, host, server, own);
    }

    @Override
    protected List<String> prepareStart(boolean cutTail) throws IOException {
        files.prepareRelayLogs();
        if (!cutTail) {
            return List.of();
        }
        files.saveLastBinlog();
        return List.of("--init-rpl-role=SLAVE", "--rpl-semi-sync-slave-enabled=ON");
    }

    @Override
    protected void initialise(String position) throws IOException, SQLException {
        String gtids = Connections.literal(position);
        own.execute(STOP_LIMIT, "RESET MASTER", "SET GLOBAL gtid_slave_pos = " + gtids);
        if (position.isEmpty()) {
            new OwnSchema(place, host, own).repair();
        } else {
            own.execute(STOP_LIMIT, "SET GLOBAL gtid_binlog_state = " + gtids);
        }
    }

    @Override
    protected void replay(List<Path> logs, Duration limit, MariaDbServer.Cancellation cancellation)
            throws DatabaseException, IOException, SQLException, InterruptedException {
        String mode = own.value("SELECT @@slave_parallel_mode");
        RelayLogReplay replay = RelayLogReplay.plan(own, logs);
        if (replay.hasOwnTransaction()) {
            files.markDiverged();
        }
        if (hasDiverged()) {
            // Its own transactions have taken the sequence numbers of acknowledged ones. After a
            // crash, the next replay needs the same relay logs to recognise them.
            own.execute("SET GLOBAL gtid_strict_mode = OFF, relay_log_purge = OFF");
        }
        for (RelayLogReplay.Range range : replay.missing()) {
            awaitApplied(replay.start(range), limit, cancellation);
        }
        forgetPrimary();
        own.execute(
                "SET GLOBAL slave_parallel_mode = " + Connections.literal(mode),
                "SET GLOBAL gtid_strict_mode = ON, relay_log_purge = ON");
    }

    /**
     * Returns whether a replica, with its threads stopped, has ever logged a transaction itself.
     * That is recorded on disk, because its position stops showing it once it applies another one.
     */
    private boolean hasDiverged() throws IOException, SQLException {

        if (files.primaryEpoch().isEmpty() && hasOwnTransaction(Connections.USUAL_LIMIT)) {
            files.markDiverged();
        }
        return files.hasDiverged();
    }

    @Override
    protected void drain(ChildKind kind, Duration limit, MariaDbServer.Cancellation cancellation)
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
                if (!hasSequenceConflict() && !hasOwnTransaction(Connections.USUAL_LIMIT)) {
                    throw e;
                }
            }
            own.execute(STOP_LIMIT, "STOP SLAVE SQL_THREAD");
        }
        if (hasSequenceConflict() || !applied().covers(received)) {
            // Starting the applier now would discard the relay log.
            server.shutDown(limit);
            start(kind, false, limit, cancellation);
        }
    }

    /** The position may then be past a transaction that is missing; see {@link Divergence}. */
    private boolean hasSequenceConflict() throws SQLException {
        return ReplicaStatus.of(own, Connections.USUAL_LIMIT)
                .filter(ReplicaStatus::hasSequenceConflict)
                .isPresent();
    }

    @Override
    protected void forgetPrimary() throws SQLException {
        own.execute(
                STOP_LIMIT,
                "STOP SLAVE",
                "RESET SLAVE ALL",
                "SET GLOBAL rpl_semi_sync_slave_enabled = OFF");
    }

    @Override
    protected void connect(String primary) throws ApplyException, IOException, SQLException {
        forgetPrimary();
        if (hasDiverged()) {
            throw new ApplyException(Phrase.of("heard.mariadb-own-write", place));
        }

        if (files.primaryEpoch().isPresent()) {
            own.execute("SET GLOBAL gtid_slave_pos = @@gtid_current_pos");
        }
        files.becomesReplica();
        // With a CA, the server verifies the chain. The option only adds the host name.
        executeSecretly(
                "SET GLOBAL rpl_semi_sync_slave_enabled = ON",
                """
                    CHANGE MASTER TO master_host = %s, master_port = %d, master_user = '%s',
                      master_password = '%s', master_ssl = 1, master_ssl_ca = %s, master_ssl_verify_server_cert = 0,
                      master_use_gtid = slave_pos, master_connect_retry = 1, master_heartbeat_period = 1
                    """
                        .formatted(
                                Connections.literal(primary),
                                place.port(),
                                place.replicator(),
                                password(),
                                primaryRoot()),
                "START SLAVE");
    }

    @Override
    protected boolean hasOwnTransaction(Duration limit) throws SQLException {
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

    @Override
    protected Optional<String> finalPosition() throws IOException {
        return files.finalPosition();
    }

    @Override
    protected LogEnd logEnd(Map<String, String> status) {
        return new LogEnd(
                status.get("Binlog_snapshot_file"),
                Long.parseLong(status.get("Binlog_snapshot_position")));
    }

    @Override
    protected ChangeLog changeLog() {
        return binaryLog;
    }

    @Override
    protected Process backUp(long bytes, ResourceStack cleanup)
            throws IOException, SQLException, InterruptedException {
        Path data = host.layout().data();
        Path options =
                server.settings()
                        .writeBackupFile(
                                "!include " + server.settings().file(),
                                "[mariadb-backup]",
                                MariaDbSettings.path("datadir", data),
                                MariaDbSettings.path(
                                        "socket", data.resolve(own.value("SELECT @@socket"))));
        Path scratch = host.directory().settings().resolve("backup");
        host.directory().own(Files.createDirectories(scratch));
        return server.pipe(
                List.of(
                        host.layout().program("mariadb-backup").toString(),
                        "--defaults-file=" + options,
                        "--backup",
                        "--stream=mbstream",
                        "--target-dir=" + scratch));
    }
}
