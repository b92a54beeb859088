package io.understudy.storage.mariadb;

import io.understudy.host.process.ChildKind;
import io.understudy.os.io.ResourceStack;
import io.understudy.storage.adoption.AdoptedServer;
import io.understudy.storage.replica.ChangeLog;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Starts the server, and controls its replication threads without losing what they acknowledged.
 */
public abstract class ReplicationChannel {

    private static final long POLL_MILLIS = 5;
    protected static final Duration STOP_LIMIT = Duration.ofSeconds(70);

    protected final DatabasePlace place;
    protected final AdoptedServer host;
    protected final MariaDbServer server;
    protected final Connections own;
    protected final DataFiles files;

    /** The server cannot apply the primary's transactions, and needs a rebuild. */
    public static final class ApplyException extends DatabaseException {
        private static final long serialVersionUID = 1;

        public ApplyException(Phrase message) {
            super(message);
        }
    }

    /** The end of the primary's binary log. */
    public record LogEnd(String file, long offset) {}

    protected ReplicationChannel(
            DatabasePlace place, AdoptedServer host, MariaDbServer server, Connections own) {
        this.place = place;
        this.host = host;
        this.server = server;
        this.own = own;
        this.files = new DataFiles(host.directory());
    }

    DatabasePlace place() {
        return place;
    }

    AdoptedServer host() {
        return host;
    }

    MariaDbServer server() {
        return server;
    }

    Connections own() {
        return own;
    }

    /**
     * Starts the server. On return it is read-only, has no primary and has applied its relay log.
     *
     * @param cutTail whether transactions that were not yet committed may be discarded
     */
    final void start(
            ChildKind kind,
            boolean cutTail,
            Duration limit,
            MariaDbServer.Cancellation cancellation)
            throws DatabaseException, IOException, SQLException, InterruptedException {
        List<Path> relayLogs = new ArrayList<>();
        server.start(
                kind,
                () -> {
                    List<String> arguments = prepareStart(cutTail);
                    relayLogs.addAll(files.logs(DataFiles.RELAY_LOG));
                    return arguments;
                },
                limit,
                cancellation);
        boolean done = false;
        try {
            Optional<String> position = files.firstStart();
            if (position.isPresent()) {
                initialise(position.get());
                files.firstStartDone();
            }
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

    /** Prepares the files of the stopped server, and returns further options for its start. */
    protected abstract List<String> prepareStart(boolean cutTail) throws IOException;

    /** Sets the GTIDs of a copy at its first start. Repeatable. */
    protected abstract void initialise(String position) throws IOException, SQLException;

    /** Applies the relay logs that the start has found, and forgets the primary. */
    protected abstract void replay(
            List<Path> logs, Duration limit, MariaDbServer.Cancellation cancellation)
            throws DatabaseException, IOException, SQLException, InterruptedException;

    /**
     * Ends receiving, and returns when everything that was acknowledged is applied. The threads are
     * stopped on return.
     */
    protected abstract void drain(
            ChildKind kind, Duration limit, MariaDbServer.Cancellation cancellation)
            throws DatabaseException, IOException, SQLException, InterruptedException;

    /** Deletes the relay logs; only after {@link #drain}. */
    protected abstract void forgetPrimary() throws SQLException;

    /**
     * Begins to replicate from the server's present position; only after {@link #drain}.
     *
     * @throws ApplyException if the replica has a transaction that the primary lacks
     */
    protected abstract void connect(String primary)
            throws ApplyException, IOException, SQLException;

    /** Returns whether somebody has written to this replica directly, as root can. */
    protected abstract boolean hasOwnTransaction(Duration limit) throws SQLException;

    /** Returns where a server ended that has just been shut down cleanly. */
    protected abstract Optional<String> finalPosition() throws IOException;

    /** Returns the end of the log without waiting for commits, given the status variables. */
    protected abstract LogEnd logEnd(Map<String, String> status) throws SQLException;

    protected abstract ChangeLog changeLog();

    /**
     * Starts the program that writes a copy of the running server to its output.
     *
     * @param bytes the size of the data
     * @param cleanup takes what has to be undone afterwards
     */
    protected abstract Process backUp(long bytes, ResourceStack cleanup)
            throws IOException, SQLException, InterruptedException;

    /** Runs statements that contain the replicator's password, which an error may quote. */
    protected final void executeSecretly(String... statements) throws SQLException {
        try {
            own.execute(statements);
        } catch (SQLException e) {
            throw new SQLException(
                    e.getMessage().replace(password(), "***"), e.getSQLState(), e.getErrorCode());
        }
    }

    /** Returns new connections to the other node's server. */
    protected final Connections other(Supplier<List<String>> hosts) {
        return Connections.other(place, server.trust(), hosts);
    }

    /** Returns the file that verifies the primary, as an SQL literal. */
    protected final String primaryRoot() throws SQLException {
        return Connections.literal(server.trust().refresh().map(Path::toString).orElse(""));
    }

    protected final String password() {
        return MariaDbSettings.password(place, "replication");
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

    protected final GtidPosition applied() throws SQLException {
        return GtidPosition.parse(own.value(own.translate("SELECT @@gtid_slave_pos")));
    }

    /** The limit counts from the last progress, or sign of work on a long transaction. */
    protected final void awaitApplied(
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
}
