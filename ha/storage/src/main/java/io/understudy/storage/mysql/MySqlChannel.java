package io.understudy.storage.mysql;

import io.understudy.host.process.ChildKind;
import io.understudy.os.files.DurableFile;
import io.understudy.os.files.PrivateFiles;
import io.understudy.os.io.ResourceStack;
import io.understudy.storage.adoption.AdoptedServer;
import io.understudy.storage.data.CopyDirectory;
import io.understudy.storage.mariadb.Connections;
import io.understudy.storage.mariadb.DataFiles;
import io.understudy.storage.mariadb.GtidPosition;
import io.understudy.storage.mariadb.MariaDbServer;
import io.understudy.storage.mariadb.MariaDbSettings;
import io.understudy.storage.mariadb.ReplicaStatus;
import io.understudy.storage.mariadb.ReplicationChannel;
import io.understudy.storage.replica.ChangeLog;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Replication of MySQL. It keeps its relay log across a restart, but cannot discard a logged
 * transaction, and lets a replica follow that has transactions of its own.
 */
final class MySqlChannel extends ReplicationChannel {
    /** The replica's own transactions when it connected. */
    private volatile Optional<GtidPosition> ownAtConnect = Optional.empty();

    MySqlChannel(DatabasePlace place, AdoptedServer host, MariaDbServer server, Connections own) {
        super(place, host, server, own);
    }

    private Path clones() {
        Path data = host.layout().data();
        return data.resolveSibling(data.getFileName() + ".clones");
    }

    @Override
    protected List<String> prepareStart(boolean cutTail) throws IOException {
        DurableFile.removeTree(clones());
        return List.of();
    }

    @Override
    protected void initialise(String position) throws SQLException {
        forgetPrimary();
        if (!applied().covers(GtidPosition.parse(position))) {
            own.execute("SET GLOBAL gtid_purged = " + Connections.literal("+" + position));
        }
    }

    @Override
    protected void replay(List<Path> logs, Duration limit, MariaDbServer.Cancellation cancellation)
            throws DatabaseException, IOException, SQLException, InterruptedException {
        if (files.primaryEpoch().isEmpty()
                && ReplicaStatus.of(own, Connections.USUAL_LIMIT).isPresent()) {
            // Fails if the server could not read the logs, and so does not know what they hold.
            own.execute(STOP_LIMIT, "START REPLICA SQL_THREAD");
            drain(ChildKind.BOUND, limit, cancellation);
        }
        forgetPrimary();
    }

    @Override
    protected void drain(ChildKind kind, Duration limit, MariaDbServer.Cancellation cancellation)
            throws DatabaseException, SQLException, InterruptedException {
        if (ReplicaStatus.of(own, Connections.USUAL_LIMIT).isEmpty()) {
            return;
        }
        own.execute(STOP_LIMIT, "STOP REPLICA IO_THREAD");
        GtidPosition received =
                GtidPosition.parse(
                        ReplicaStatus.of(own, Connections.USUAL_LIMIT).orElseThrow().received());
        if (!applied().covers(received)) {
            own.execute(STOP_LIMIT, "START REPLICA SQL_THREAD");
            awaitApplied(received, limit, cancellation);
        }
        own.execute(STOP_LIMIT, "STOP REPLICA SQL_THREAD");
    }

    @Override
    protected void forgetPrimary() throws SQLException {
        ownAtConnect = Optional.empty();
        if (ReplicaStatus.of(own, Connections.USUAL_LIMIT).isPresent()) {
            own.execute(STOP_LIMIT, "STOP REPLICA", "RESET REPLICA ALL");
        }
    }

    @Override
    protected void connect(String primary) throws ApplyException, IOException, SQLException {
        forgetPrimary();
        own.execute("SET GLOBAL super_read_only = ON");
        Gtids here = Gtids.of(own, Connections.USUAL_LIMIT);
        try (Connections other = other(() -> List.of(primary))) {
            Gtids there = Gtids.of(other, Connections.USUAL_LIMIT);
            // The primary checks its own transactions, some of which may wait for this replica.
            if (!there.executed()
                    .covers(here.executed().from(source -> !source.startsWith(there.uuid())))) {
                files.markDiverged();
                throw new ApplyException(Phrase.of("storage.unsent-transactions", place));
            }
        }
        files.becomesReplica();
        ownAtConnect = Optional.of(here.own());
        executeSecretly(
                "CHANGE REPLICATION SOURCE TO source_host = %s, source_port = %d, source_ssl = 1, source_ssl_ca = %s, source_auto_position = 1, source_connect_retry = 1, source_retry_count = 0, source_heartbeat_period = 1"
                        .formatted(Connections.literal(primary), place.port(), primaryRoot()),
                "START REPLICA USER = '%s' PASSWORD = '%s'"
                        .formatted(place.replicator(), password()));
    }

    private record Gtids(String uuid, GtidPosition executed) {
        static Gtids of(Connections server, Duration limit) throws SQLException {
            Map<String, String> row =
                    server.rows(limit, "SELECT @@server_uuid id, @@gtid_executed gtids").get(0);
            return new Gtids(row.get("id"), GtidPosition.parse(row.get("gtids")));
        }

        GtidPosition own() {
            return executed.from(source -> source.startsWith(uuid));
        }
    }

    @Override
    protected boolean hasOwnTransaction(Duration limit) throws SQLException {
        Optional<GtidPosition> before = ownAtConnect;
        return before.isPresent() && !before.get().covers(Gtids.of(own, limit).own());
    }

    @Override
    protected Optional<String> finalPosition() throws IOException {
        return Optional.of(MySqlBinaryLog.logged(lastLog()).asSet());
    }

    private Path lastLog() throws IOException {
        return files.logs(DataFiles.BINLOG).stream()
                .reduce((earlier, later) -> later)
                .orElseThrow(() -> new NoSuchFileException(DataFiles.BINLOG));
    }

    /** SHOW BINARY LOG STATUS would block behind a rotation that waits for the standby. */
    @Override
    protected LogEnd logEnd(Map<String, String> status) throws SQLException {
        try {
            Path last = lastLog();
            return new LogEnd(last.getFileName().toString(), Files.size(last));
        } catch (IOException e) {
            throw new SQLException(e.getMessage(), e);
        }
    }

    @Override
    protected ChangeLog changeLog() {
        return new MySqlBinaryLog(place, host, own);
    }

    /** MySQL clones only into a directory, which is then sent as a tar archive. */
    @Override
    protected Process backUp(long bytes, ResourceStack cleanup)
            throws IOException, SQLException, InterruptedException {
        host.directory().own(Files.createDirectories(clones(), PrivateFiles.NEW_DIRECTORY));
        long usable = Files.getFileStore(clones()).getUsableSpace();
        if (usable < CopyDirectory.spaceFor(bytes)) {
            throw new PhrasedIOException(
                    "storage.no-space-drop",
                    CopyDirectory.spaceFor(bytes) / 1_000_000,
                    clones(),
                    usable / 1_000_000);
        }
        Path clone = clones().resolve(UUID.randomUUID().toString());
        cleanup.add((AutoCloseable) () -> DurableFile.removeTree(clone));
        Path options =
                server.settings()
                        .writeBackupFile(
                                "[client]",
                                MariaDbSettings.path(
                                        "socket",
                                        host.layout()
                                                .data()
                                                .resolve(own.value("SELECT @@socket"))));
        return server.pipe(
                List.of(
                        "sh",
                        "-c",
                        "\"$1\" \"$2\" -e \"$3\" >&2 && exec tar -c -C \"$4\" -f - .",
                        "sh",
                        host.layout().program("mysql").toString(),
                        "--defaults-file=" + options,
                        "CLONE LOCAL DATA DIRECTORY = " + Connections.literal(clone.toString()),
                        clone.toString()));
    }
}
