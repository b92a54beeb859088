package io.understudy.storage.postgresql;

import io.understudy.core.database.ReplicationMode;
import io.understudy.host.process.ChildKind;
import io.understudy.storage.data.CopyDirectory;
import io.understudy.storage.data.SplitCopies;
import io.understudy.storage.replica.CommandGate;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** Makes a copy the primary: created, started or promoted. */
final class PrimaryCommand {

    private static final System.Logger LOG = System.getLogger(PrimaryCommand.class.getName());
    private static final Duration ANSWER = Duration.ofSeconds(5);
    private static final Duration CHECKPOINT = Duration.ofSeconds(60);

    /** For each program that creates a database. No client is waiting for it yet. */
    private static final Duration CREATION_LIMIT = Duration.ofMinutes(3);

    /** So many times a log may ask for a larger server while it is promoted. */
    private static final int LARGER = 3;

    private final CommandGate gate;
    private final DatabasePlace place;
    private final CopyDirectory directory;
    private final PostgresSettings settings;
    private final PostgresServer server;
    private final Sessions own;
    private final SynchronousCommits replication;
    private final NewDatabase newDatabase;
    private final RolePasswords passwords;
    private final Executor workers;
    private final AtomicBoolean promoted = new AtomicBoolean();

    PrimaryCommand(
            CommandGate gate,
            DatabasePlace place,
            CopyDirectory directory,
            PostgresSettings settings,
            PostgresServer server,
            Sessions own,
            SynchronousCommits replication,
            NewDatabase newDatabase,
            RolePasswords passwords,
            Executor workers) {
        this.gate = gate;
        this.place = place;
        this.directory = directory;
        this.settings = settings;
        this.server = server;
        this.own = own;
        this.replication = replication;
        this.newDatabase = newDatabase;
        this.passwords = passwords;
        this.workers = workers;
    }

    void make(ReplicationMode mode, boolean create, long deadline)
            throws DatabaseException, IOException, SQLException, InterruptedException {
        // Before it can have anything that no other copy has.
        directory.tried();
        SplitCopies.unmark(directory);
        Optional<Boolean> follows = follows();
        if (follows.isEmpty()) {
            start(mode, create, deadline);
        } else if (follows.get()) {
            promote(mode, deadline);
        } else {
            server.kind(ChildKind.LEASED);
            replication.set(mode, CommandGate.left(deadline));
        }
        // The standby sees to its slot itself; this keeps the log for one that is away.
        place.peer()
                .ifPresent(peer -> later("keeping its log", () -> Slot.keep(own, peer, ANSWER)));
        letGoOfFormer();
    }

    /** Returns whether the running server follows; empty: none runs, or none that lets us in. */
    private Optional<Boolean> follows()
            throws DatabaseException, SQLException, InterruptedException {
        if (!server.running()) {
            return Optional.empty();
        }
        try {
            Optional<String> follows =
                    own.run(
                            ANSWER,
                            connection ->
                                    Queries.text(
                                            connection,
                                            "SELECT pg_is_in_recovery() WHERE "
                                                    + RolePasswords.IS_SUPERUSER));
            if (follows.isPresent()) {
                return follows.map("t"::equals);
            }
        } catch (SQLException e) {
            // A server that does not listen, as after a failed start, is of no use either.
            if (!Sessions.isAccessDenied(e) && !(e.getCause() instanceof ConnectException)) {
                throw e;
            }
        }
        // A standby that had not come to its new passwords or roles yet gets them with a start.
        server.kill();
        return Optional.empty();
    }

    private void start(ReplicationMode mode, boolean create, long startDeadline)
            throws DatabaseException, IOException, SQLException, InterruptedException {
        long deadline = startDeadline;
        server.requireNoneDoomed();
        directory.prepare();
        if (!directory.exists() && settings.adoption().isPresent()) {
            long began = System.nanoTime();
            settings.adoption().get().adopt(create, server);
            deadline += System.nanoTime() - began;
        } else if (!directory.exists()) {
            boolean mayCreate = create || directory.creationWasCut();
            if (!mayCreate || directory.hasTraces()) {
                throw new DatabaseException(
                        Phrase.of(
                                create ? "storage.copy-gone" : "storage.no-copy",
                                place,
                                directory.data()));
            }
            directory.beginCreation();
            long began = System.nanoTime();
            newDatabase.create(CREATION_LIMIT);
            deadline += System.nanoTime() - began;
        }
        directory.writePassword(place.passwordFor().apply("application"));
        own.close();
        // A copy that followed must change its timeline, or two histories would share one.
        boolean followed = isStandby();
        if (followed) {
            settings.writeStandby(Optional.empty());
        } else {
            settings.writePrimary(mode);
        }
        long starting = System.nanoTime();
        startServer(deadline);
        // A long replay may have used up the limit.
        deadline += System.nanoTime() - starting;
        if (passwords.areFormer()) {
            // Who still knows a former password may write as soon as it is promoted.
            settings.writePrimary(mode);
            server.reload();
            passwords.renew(followed, CommandGate.left(deadline));
            server.start(ChildKind.LEASED, CommandGate.left(deadline));
        } else if (followed) {
            promote(mode, deadline);
        }
    }

    /** PostgreSQL removes the file before it accepts a write. */
    private boolean isStandby() {
        return Files.exists(directory.data().resolve("standby.signal"));
    }

    /** Ends a promotion that has not taken effect; returns false if it may have. */
    boolean abort() throws DatabaseException, InterruptedException {
        if (isStandby()) {
            server.kill();
        }
        return isStandby();
    }

    /** A diverged copy that has tried to follow knows a timeline that it cannot reach. */
    private void startServer(long deadline) throws DatabaseException, InterruptedException {
        try {
            server.start(ChildKind.LEASED, CommandGate.left(deadline));
        } catch (ServerEndedException e) {
            if (!e.words().contains("requested timeline")) {
                throw e;
            }
            settings.stayOnOwnTimeline();
            server.start(ChildKind.LEASED, CommandGate.left(deadline));
        }
    }

    /**
     * Promotes what follows. PostgreSQL does not promote a copy whose log was written by a larger
     * server: it ends instead. So such a copy is started anew first, as large as it must be.
     */
    private void promote(ReplicationMode mode, long deadline)
            throws DatabaseException, IOException, SQLException, InterruptedException {
        server.kind(ChildKind.LEASED);
        for (int starts = 0; ; starts++) {
            if (settings.isOutgrown() || !server.running()) {
                startLarger(deadline);
            }
            try {
                promoteRunning(mode, deadline);
                break;
            } catch (DatabaseException | SQLException e) {
                gate.checkNotCut();
                // The size may be asked for in the last of its log only.
                if (!settings.isOutgrown() || starts == LARGER) {
                    throw e;
                }
            }
        }
        settings.writePrimary(mode);
        directory.writePassword(place.passwordFor().apply("application"));
        server.reload();
        promoted.set(true);
    }

    private void startLarger(long deadline)
            throws DatabaseException, IOException, InterruptedException {
        LOG.log(
                System.Logger.Level.INFO,
                "{0} is restarted before it is promoted: its log needs a larger server",
                place);
        server.kill();
        own.close();
        settings.writeStandby(Optional.empty());
        server.start(ChildKind.LEASED, CommandGate.left(deadline));
    }

    private void promoteRunning(ReplicationMode mode, long deadline)
            throws DatabaseException, IOException, SQLException, InterruptedException {
        if (mode == ReplicationMode.SYNCHRONOUS) {
            replication.set(mode, CommandGate.left(deadline));
        }
        own.run(ANSWER, connection -> Queries.text(connection, "SELECT pg_promote(false)"));
        ReplayDeadline replay = new ReplayDeadline(deadline, System::nanoTime);
        while (inRecovery()) {
            gate.checkNotCut();
            if (!server.running()) {
                throw server.ended(Phrase.of("storage.ended-in-promotion"));
            }
            if (replay.hasPassed(this::replayed)) {
                throw new DatabaseException("storage.promotion-late", place, place.log());
            }
            TimeUnit.MILLISECONDS.sleep(3);
        }
    }

    /** After a promotion: until the next checkpoint, a start after a crash takes longer. */
    void settle() {
        if (!promoted.getAndSet(false)) {
            return;
        }
        later(
                "the checkpoint after its promotion",
                () -> {
                    own.checkpoint(CHECKPOINT);
                    Rewind.allow(place, server.binaries(), own);
                });
    }

    private Optional<String> replayed() throws SQLException {
        return own.run(
                ANSWER, connection -> Queries.text(connection, "SELECT pg_last_wal_replay_lsn()"));
    }

    private boolean inRecovery() throws SQLException {
        return own.run(
                ANSWER, connection -> Queries.truth(connection, "SELECT pg_is_in_recovery()"));
    }

    private interface Chore {
        void run() throws SQLException, InterruptedException;
    }

    /** Begins to let the log go that is kept for a former other node. */
    void letGoOfFormer() {
        later("letting go of a former node's log", replication::letGoOfFormer);
    }

    private void later(String what, Chore chore) {
        try {
            workers.execute(
                    () -> {
                        try {
                            chore.run();
                        } catch (SQLException e) {
                            LOG.log(
                                    System.Logger.Level.WARNING,
                                    "{0}: {1} failed ({2})",
                                    place,
                                    what,
                                    e.getMessage());
                        } catch (InterruptedException e) {
                            Thread.currentThread().interrupt();
                        }
                    });
        } catch (RejectedExecutionException full) {
            LOG.log(System.Logger.Level.WARNING, "{0}: no worker is free for {1}", place, what);
        }
    }
}
