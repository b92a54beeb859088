package io.understudy.storage.postgresql;

import io.understudy.core.config.database.DatabaseConfiguration.Protection;
import io.understudy.core.database.DatabaseRole;
import io.understudy.core.database.UncopiedTables;
import io.understudy.host.process.ChildKind;
import io.understudy.storage.replica.CommandGate;
import io.understudy.storage.replica.DatabaseEvents;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.storage.replica.Upstream;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/**
 * Keeps a running server as operators set it, and a standby as large as its primary. A standby is
 * started anew where that is needed; a primary never is, as clients would notice: what counts only
 * from a start on is there after the next move.
 */
final class Upkeep {

    private static final System.Logger LOG = System.getLogger(Upkeep.class.getName());
    private static final Duration ANSWER = Duration.ofSeconds(2);
    private static final Duration STOP = Duration.ofSeconds(10);
    private static final Duration START = Duration.ofSeconds(60);

    /** After an attempt, whatever came of it. */
    private static final Duration PAUSE = Duration.ofSeconds(5);

    /** How often the two nodes' own settings are compared, and unlogged tables looked for. */
    private static final Duration COMPARE = Duration.ofMinutes(1);

    /**
     * The view reads the files anew: a value that only a start can change is said to be refused.
     */
    private static final String WAITING =
            "SELECT string_agg(DISTINCT name, ', ') FROM pg_file_settings"
                    + " WHERE NOT applied AND error = 'setting could not be applied'"
                    + " AND name NOT IN (SELECT name FROM pg_settings WHERE source = 'command line')";

    private final DatabasePlace place;
    private final PostgresSettings settings;
    private final PostgresServer server;
    private final Sessions own;
    private final CommandGate gate;
    private final Executor workers;
    private final LongSupplier nanos;
    private final AtomicBoolean busy = new AtomicBoolean();
    private final LocalDifference difference;
    private final LoweredCommits commits;
    private final TextIndexes indexes;
    private final UnloggedTables tables;
    private volatile long dueAt;
    private volatile long compareAt;
    private volatile Optional<Phrase> differs = Optional.empty();
    private volatile Optional<Phrase> warning = Optional.empty();
    private volatile List<String> unlogged = List.of();
    private volatile List<String> notWaiting = List.of();
    private volatile Optional<Waiting> waiting = Optional.empty();

    /** Settings that count from the next start on, and the process for which that was found. */
    private record Waiting(long pid, String names) {}

    Upkeep(
            DatabasePlace place,
            PostgresSettings settings,
            PostgresServer server,
            Sessions own,
            CommandGate gate,
            UnloggedTables tables,
            DatabaseEvents events,
            Executor workers,
            LongSupplier nanos) {
        this.place = place;
        this.settings = settings;
        this.server = server;
        this.own = own;
        this.gate = gate;
        this.workers = workers;
        this.nanos = nanos;
        this.tables = tables;
        this.commits = new LoweredCommits(place, own, events);
        this.indexes = new TextIndexes(place, server, own, events, nanos);
        this.difference = new LocalDifference(place, own);
        this.dueAt = nanos.getAsLong();
        this.compareAt = dueAt;
    }

    /** Looks whether there is something to do and has it done elsewhere; does not block. */
    void look(DatabaseRole role) {
        boolean standby = role == DatabaseRole.STANDBY;
        boolean primary = role == DatabaseRole.PRIMARY;
        boolean wanted =
                settings.operators().isNews()
                        || settings.hasOldTimeout()
                        || standby && settings.isOutgrown();
        if (wanted && isOver(dueAt)) {
            begin(() -> work(standby));
        } else if ((standby || primary || place.isAdopted()) && isOver(compareAt)) {
            begin(() -> compare(primary));
        }
    }

    private boolean isOver(long moment) {
        return nanos.getAsLong() - moment >= 0;
    }

    private void begin(Runnable work) {
        if (!busy.compareAndSet(false, true)) {
            return;
        }
        try {
            workers.execute(
                    () -> {
                        try {
                            work.run();
                        } finally {
                            busy.set(false);
                        }
                    });
        } catch (RejectedExecutionException full) {
            busy.set(false);
        }
    }

    /**
     * Corrects a site's data on a new primary, before clients are sent to it. A failure is repeated
     * later.
     */
    void beforeClients() {
        indexes.reset();
        compareAt = nanos.getAsLong();
        try {
            if (place.isAdopted()) {
                correct();
            }
        } catch (SQLException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0}: its indexes and roles are checked later ({1})",
                    place,
                    e.getMessage());
        }
    }

    /** Converts the unlogged tables that a move would empty. */
    void beforeStop() {
        try {
            unlogged = tables.convert();
        } catch (SQLException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0}: its unlogged tables could not be listed ({1})",
                    place,
                    e.getMessage());
        }
    }

    private void correct() throws SQLException {
        if (place.isAdopted()) {
            indexes.check();
        }
        notWaiting =
                place.database().protection() == Protection.SYNCHRONOUS
                        ? commits.reset()
                        : List.of();
    }

    /** Returns what a failover would lose or get wrong although the standby is in sync. */
    Optional<Phrase> unprotected() {
        return UncopiedTables.notice(unlogged, "ALTER TABLE ... SET LOGGED")
                .or(() -> named("heard.sessions-not-waiting", notWaiting))
                .or(() -> named("heard.indexes-outdated", indexes.outdated()));
    }

    private static Optional<Phrase> named(String key, List<String> names) {
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(Phrase.of(key, UncopiedTables.list(names)));
    }

    private void compare(boolean primary) {
        try {
            Optional<Upstream> upstream = settings.follows();
            if (place.isAdopted()) {
                indexes.libraries();
            }
            if (primary) {
                correct();
            }
            differs = upstream.isPresent() ? difference.find(upstream.get()) : Optional.empty();
            if (upstream.isEmpty() && place.isAdopted()) {
                warning = own.run(ANSWER, connection -> AdoptedWarnings.find(place, connection));
            }
            unlogged = primary ? tables.convert() : List.of();
        } catch (SQLException away) {
            LOG.log(
                    System.Logger.Level.DEBUG,
                    "{0}: the nodes'' settings are compared later ({1})",
                    place,
                    away.getMessage());
        }
        compareAt = nanos.getAsLong() + COMPARE.toNanos();
    }

    private void work(boolean standby) {
        try {
            gate.between(ANSWER, () -> renew(standby));
        } catch (DatabaseException e) {
            LOG.log(System.Logger.Level.WARNING, e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            dueAt = nanos.getAsLong() + PAUSE.toNanos();
            compareAt = dueAt;
        }
    }

    private void renew(boolean standby) throws DatabaseException, InterruptedException {
        if (!server.running()) {
            return;
        }
        try {
            server.takeSettings();
            Optional<String> names =
                    own.run(ANSWER, connection -> Queries.text(connection, WAITING));
            if (standby && (names.isPresent() || settings.isOutgrown())) {
                LOG.log(
                        System.Logger.Level.INFO,
                        "{0} is restarted on this standby: {1}",
                        place,
                        names.orElse("its log needs a larger server"));
                server.stopInOrder(STOP);
                own.close();
                server.start(ChildKind.BOUND, START);
            } else {
                long pid = server.child().orElseThrow().pid();
                waiting = names.map(found -> new Waiting(pid, found));
            }
        } catch (IOException | SQLException e) {
            throw new DatabaseException("storage.settings-not-taken", place, e);
        }
    }

    /** Returns what an operator should know of the settings. */
    Optional<Phrase> notice() {
        Optional<Phrase> refused = settings.operators().notice();
        if (refused.isPresent()) {
            return refused;
        }
        if (settings.follows().isPresent()) {
            return differs;
        }
        if (warning.isPresent()) {
            return warning;
        }
        long pid = server.child().map(child -> child.pid()).orElse(-1L);
        return waiting.filter(w -> w.pid() == pid)
                .map(w -> Phrase.of("storage.restart-pending", place, w.names(), place.instance()))
                .or(() -> UncopiedTables.notice(unlogged, "ALTER TABLE ... SET LOGGED"));
    }
}
