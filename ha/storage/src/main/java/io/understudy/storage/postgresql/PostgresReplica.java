package io.understudy.storage.postgresql;

import io.understudy.core.capacity.ConnectionUsage;
import io.understudy.core.database.DatabaseFacts;
import io.understudy.core.database.DatabaseRole;
import io.understudy.core.database.ReplicationMode;
import io.understudy.core.lease.Epoch;
import io.understudy.core.view.SplitReport.SplitDatabase;
import io.understudy.core.view.SplitsView.SplitCopy;
import io.understudy.host.child.Children;
import io.understudy.host.load.HostLoad;
import io.understudy.host.process.StopMode;
import io.understudy.storage.adoption.AdoptedServer;
import io.understudy.storage.adoption.RepairTask;
import io.understudy.storage.data.CopyDirectory;
import io.understudy.storage.postgresql.compare.DatabaseComparer;
import io.understudy.storage.replica.BaseBackups;
import io.understudy.storage.replica.CommandGate;
import io.understudy.storage.replica.ConfirmedPosition;
import io.understudy.storage.replica.Contents;
import io.understudy.storage.replica.CopyHistory;
import io.understudy.storage.replica.DatabaseAccess;
import io.understudy.storage.replica.DatabaseEvent;
import io.understudy.storage.replica.DatabaseEvents;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.storage.replica.DatabaseReplica;
import io.understudy.storage.replica.DifferenceSink;
import io.understudy.storage.replica.EpochRecord;
import io.understudy.storage.replica.Progress;
import io.understudy.storage.replica.RehearsalTable;
import io.understudy.storage.replica.SeedSource;
import io.understudy.storage.replica.StandbyProgress;
import io.understudy.storage.replica.StandbyResult;
import io.understudy.storage.replica.StopResult;
import io.understudy.storage.replica.Upstream;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/** A managed PostgreSQL: one copy, on this node. */
public final class PostgresReplica implements DatabaseReplica {

    private static final System.Logger LOG = System.getLogger(PostgresReplica.class.getName());
    private static final Duration ANSWER = Duration.ofSeconds(5);

    private final DatabasePlace place;
    private final PostgresBinaries binaries;
    private final CopyDirectory directory;
    private final PostgresSettings settings;
    private final PostgresServer server;
    private final Sessions own;
    private final SynchronousCommits replication;
    private final Observation observation;
    private final PrimaryCommand primaryCommand;
    private final StandbyCommand standbyCommand;
    private final CommandGate gate;
    private final OrderlyStop orderlyStop;
    private final Seeding seeding;
    private final BaseBackups backups;
    private final Upkeep upkeep;
    private final StandbyCheck standbyCheck;
    private final PostgresHistory history;
    private final Children children;
    private final Optional<PostgresAdoption> adoption;
    private final Executor workers;
    private final DatabaseEvents events = new DatabaseEvents();
    private final Optional<RepairTask> roleRepair;
    private volatile DatabaseRole role = DatabaseRole.STOPPED;
    private volatile Optional<Resync> resync = Optional.empty();

    private record Resync(int percent, Optional<Duration> left) {}

    /**
     * Reads what is on disk; starts nothing.
     *
     * @param source how a copy comes from the other node
     * @param workers for work nobody waits for; each piece ends within seconds
     * @throws DatabaseException if the copy's records cannot be read, or this node runs as root and
     *     has no other account
     */
    public PostgresReplica(
            DatabasePlace place,
            PostgresBinaries binaries,
            Children children,
            SeedSource source,
            Executor workers,
            LongSupplier nanos)
            throws DatabaseException {
        this(place, binaries, Optional.empty(), children, source, workers, nanos);
    }

    /** Returns the engine of a site's own server; otherwise as the constructor. */
    public static PostgresReplica adopted(
            DatabasePlace place,
            Children children,
            SeedSource source,
            Executor workers,
            LongSupplier nanos)
            throws DatabaseException {
        AdoptedServer host = new AdoptedServer(place, new PostgresEngine(), children);
        PostgresAdoption adoption =
                new PostgresAdoption(place, host, new SiteConfiguration(host.layout()));
        return new PostgresReplica(
                place,
                adoption.binaries(),
                Optional.of(adoption),
                children,
                source,
                workers,
                nanos);
    }

    private PostgresReplica(
            DatabasePlace place,
            PostgresBinaries binaries,
            Optional<PostgresAdoption> adoption,
            Children children,
            SeedSource source,
            Executor workers,
            LongSupplier nanos)
            throws DatabaseException {
        this.place = place;
        this.binaries = binaries;
        this.children = children;
        this.adoption = adoption;
        this.workers = workers;
        try {
            this.directory =
                    adoption.isPresent()
                            ? adoption.get().host().directory()
                            : CopyDirectory.bundled(place.root());
        } catch (IOException e) {
            throw new DatabaseException("storage.failed", place, e);
        }
        this.settings = new PostgresSettings(place, directory, adoption);
        this.own = Sessions.own(place);
        this.gate =
                new CommandGate(
                        place,
                        new EpochRecord(place.name(), directory.root().resolve("epoch")),
                        this::cutCopying);
        this.server = new PostgresServer(place, directory, settings, binaries, children, own, gate);
        this.replication = new SynchronousCommits(place, settings, server, own);
        this.observation = new Observation(place, own, events, nanos);
        this.roleRepair =
                adoption.map(
                        one ->
                                new RepairTask(
                                        new OwnRoles(place, one.host(), server, own),
                                        events,
                                        workers,
                                        nanos));
        this.orderlyStop = new OrderlyStop(place, directory, server, own);
        this.primaryCommand =
                new PrimaryCommand(
                        gate,
                        place,
                        directory,
                        settings,
                        server,
                        own,
                        replication,
                        new NewDatabase(place, directory, binaries, server),
                        new RolePasswords(place, directory, binaries, server, own, adoption),
                        workers);
        this.standbyCommand =
                new StandbyCommand(this, gate, place, directory, settings, server, own, source);
        this.seeding = new Seeding(place, directory, own, adoption);
        UnloggedTables unlogged = new UnloggedTables(place, own, events);
        this.backups =
                new PostgresBaseBackups(
                        place,
                        directory,
                        binaries,
                        server,
                        own,
                        unlogged,
                        adoption,
                        this::isRunningPrimary);
        this.standbyCheck = new StandbyCheck(place, own, workers, nanos);
        this.history = new PostgresHistory(directory, new ConfirmedPosition(place, workers, nanos));
        this.upkeep =
                new Upkeep(place, settings, server, own, gate, unlogged, events, workers, nanos);
    }

    private void cutCopying() {
        standbyCommand.cut();
    }

    private boolean isRunningPrimary() {
        return role == DatabaseRole.PRIMARY && server.running();
    }

    @Override
    public DatabaseFacts observe() {
        adoption.ifPresent(one -> one.host().keepDisabled(workers));
        Optional<Resync> copying = resync;
        if (copying.isPresent()) {
            return DatabaseFacts.resyncing(
                    place.name(), copying.get().percent(), copying.get().left());
        }
        DatabaseRole meant = role;
        if (meant == DatabaseRole.STOPPED) {
            return observation.facts(DatabaseRole.STOPPED, gate.problem());
        }
        if (!server.running()) {
            return observation.facts(
                    DatabaseRole.FAILED,
                    // Why it could not be started again since says more than that it ended.
                    gate.problem()
                            .filter(why -> meant == DatabaseRole.STANDBY)
                            .or(
                                    () ->
                                            Optional.of(
                                                    Phrase.of(
                                                            "heard.database-ended",
                                                            place,
                                                            place.log()))));
        }
        place.rotateLog();
        upkeep.look(meant);
        if (meant == DatabaseRole.PRIMARY) {
            roleRepair.ifPresent(RepairTask::startIfDue);
            place.peer()
                    .ifPresent(peer -> history.trackStandby(own, DatabasePlace.standbyName(peer)));
        } else {
            standbyCheck.startIfDue();
        }
        DatabaseFacts facts = observation.ask(meant);
        return facts.noting(standbyFault().or(facts::notice).or(upkeep::notice));
    }

    @Override
    public Optional<Phrase> standbyFault() {
        return role == DatabaseRole.STANDBY ? standbyCheck.problem() : Optional.empty();
    }

    @Override
    public Optional<Phrase> unprotected() {
        return role == DatabaseRole.PRIMARY ? upkeep.unprotected() : Optional.empty();
    }

    @Override
    public CopyHistory history() {
        return history;
    }

    @Override
    public DatabaseEvents events() {
        return events;
    }

    @Override
    public Optional<ConnectionUsage> connections() throws SQLException {
        return role != DatabaseRole.STOPPED && server.running()
                ? observation.connections().latest()
                : Optional.empty();
    }

    @Override
    public Optional<String> version() {
        return observation.version();
    }

    @Override
    public void configure(Map<String, String> wanted) {
        settings.operators().configure(wanted);
    }

    @Override
    public void primary(Epoch epoch, ReplicationMode mode, boolean create, Duration limit)
            throws DatabaseException, InterruptedException {
        gate.run(
                epoch,
                limit,
                true,
                deadline -> {
                    primaryCommand.make(mode, create, deadline);
                    markPrimary(epoch);
                    if (role != DatabaseRole.PRIMARY) {
                        upkeep.beforeClients();
                    }
                    role = DatabaseRole.PRIMARY;
                    observation.renewed();
                    return null;
                });
    }

    /** A full disk must not fail a promotion that has succeeded. */
    private void markPrimary(Epoch epoch) {
        try {
            new PrimaryMarker(directory).write(epoch);
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0}: its epoch cannot be recorded ({1})",
                    place,
                    e.getMessage());
        }
    }

    @Override
    public void requestRebuild() {
        standbyCommand.requestRebuild();
    }

    @Override
    public boolean abortPromotion(Epoch epoch) throws DatabaseException, InterruptedException {
        return primaryCommand.abort();
    }

    @Override
    public StandbyProgress standbyProgress() {
        return new PostgresStandbyProgress(place, own);
    }

    @Override
    public void settle() {
        primaryCommand.settle();
    }

    @Override
    public StandbyResult standby(Epoch epoch, Upstream upstream, Duration limit, Progress progress)
            throws DatabaseException, InterruptedException {
        return gate.run(
                epoch,
                limit,
                false,
                deadline -> {
                    try {
                        killHungStandby();
                        server.requireNoneDoomed();
                        StandbyResult result =
                                standbyCommand.follow(
                                        epoch,
                                        upstream,
                                        limit,
                                        (percent, left) -> {
                                            copying(percent, left);
                                            progress.at(percent, left);
                                        });
                        history.confirmed().delete();
                        return result;
                    } finally {
                        resync = Optional.empty();
                    }
                });
    }

    private void killHungStandby() throws DatabaseException, InterruptedException {
        if (role == DatabaseRole.STANDBY
                && server.running()
                && !own.isAnswering(HostLoad.THIS_HOST.extend(ANSWER))) {
            role = DatabaseRole.STOPPED;
            server.kill();
            own.close();
            events.report(
                    DatabaseEvent.Code.DATABASE_RESTARTED,
                    Phrase.of("heard.database-hung", place, place.log()));
        }
    }

    @Override
    public void replicate(Epoch epoch, ReplicationMode mode, Duration limit)
            throws DatabaseException, InterruptedException {
        gate.run(
                epoch,
                limit,
                false,
                deadline -> {
                    if (!isRunningPrimary()) {
                        throw new DatabaseException("storage.not-primary-to-change", place);
                    }
                    if (mode == ReplicationMode.ASYNCHRONOUS) {
                        replication.set(mode, CommandGate.left(deadline));
                        if (place.peer().isEmpty()) {
                            primaryCommand.letGoOfFormer();
                        }
                    } else {
                        replication.join(limit);
                    }
                    return null;
                });
    }

    @Override
    public void partnerChanged() throws DatabaseException, InterruptedException {
        if (!isRunningPrimary()) {
            return;
        }
        try {
            replication.partnerChanged();
            primaryCommand.letGoOfFormer();
        } catch (IOException | SQLException e) {
            throw new DatabaseException("storage.peer-not-known", place, e);
        }
    }

    @Override
    public boolean listensAsConfigured() {
        return server.listensAsConfigured();
    }

    @Override
    public void pathsChanged(Upstream upstream, Optional<String> lost)
            throws DatabaseException, InterruptedException {
        gate.between(ANSWER, () -> moveStream(upstream, lost));
    }

    /** The stream goes by another path, from whichever end this copy is. */
    private void moveStream(Upstream upstream, Optional<String> lost)
            throws DatabaseException, InterruptedException {
        try {
            if (server.running() && role == DatabaseRole.STANDBY) {
                settings.writeStandby(Optional.of(upstream));
                server.reload();
            } else if (isRunningPrimary()) {
                replication.pathsChanged(lost);
            }
        } catch (IOException | SQLException e) {
            throw new DatabaseException("storage.path-not-changed", place, e);
        }
    }

    @Override
    public void expectCreation() throws IOException {
        directory.expectCreation();
    }

    @Override
    public void leaveBehind(boolean served) throws DatabaseException {
        if (adoption.isPresent()) {
            adoption.get().release(served, server);
            return;
        }
        if (!directory.exists()) {
            return;
        }
        try {
            new StartByHand(place, directory, settings, binaries).write();
        } catch (IOException e) {
            throw new DatabaseException("storage.no-note", place, e);
        }
    }

    @Override
    public void prepareStop(Epoch epoch, Duration limit)
            throws DatabaseException, InterruptedException {
        gate.requireCurrent(epoch);
        if (isRunningPrimary()) {
            upkeep.beforeStop();
            orderlyStop.prepare(limit);
        }
    }

    @Override
    public StopResult stop(Epoch epoch, StopMode mode, Duration limit)
            throws DatabaseException, InterruptedException {
        gate.requireCurrent(epoch);
        if (mode == StopMode.KILL) {
            role = DatabaseRole.STOPPED;
            gate.cutShort(server::kill);
        }
        return gate.run(
                epoch,
                limit.plus(ANSWER),
                true,
                deadline -> {
                    role = DatabaseRole.STOPPED;
                    return mode == StopMode.ORDERLY && server.running()
                            ? stopInOrder(limit)
                            : killed();
                });
    }

    @Override
    public void seed(Epoch epoch, OutputStream out) throws DatabaseException, InterruptedException {
        gate.requireCurrent(epoch);
        if (role != DatabaseRole.PRIMARY) {
            throw new DatabaseException("storage.not-primary-to-copy", place);
        }
        seeding.write(out);
    }

    @Override
    public BaseBackups backups() {
        return backups;
    }

    @Override
    public SplitDatabase compareSetAside(SplitCopy copy, DifferenceSink sink)
            throws IOException, SQLException, InterruptedException {
        Path data = Path.of(copy.path());
        if (adoption.isPresent()) {
            throw AdoptedServer.notCompared(data);
        }
        try (TemporaryServer server =
                        SetAsideServer.start(place, directory, binaries, children, data);
                Connection loser =
                        ReadConnections.toSetAside(place, TemporaryServer.HOST, server.port())) {
            return new DatabaseComparer(copy, sink)
                    .run(loser, () -> ReadConnections.toPrimary(place));
        }
    }

    @Override
    public RehearsalTable rehearsalTable() {
        return new RehearsalTable(
                "public.understudy_rehearsal",
                "",
                () -> {
                    Connection connection = own.open(Duration.ofSeconds(5));
                    try (Statement statement = connection.createStatement()) {
                        statement.execute("SET synchronous_commit = on");
                    } catch (SQLException e) {
                        connection.close();
                        throw e;
                    }
                    return connection;
                },
                this::isRunningPrimary);
    }

    @Override
    public Contents contents() {
        return new PostgresContents(place, own);
    }

    @Override
    public DatabaseAccess access() {
        return adoption.isPresent()
                ? DatabaseAccess.adopted(place)
                : new DatabaseAccess(
                        place.host(),
                        place.port(),
                        place.name(),
                        Optional.of(directory.passwordFile()));
    }

    @Override
    public void close() {
        gate.close();
        role = DatabaseRole.STOPPED;
        try {
            server.kill();
        } catch (DatabaseException e) {
            LOG.log(System.Logger.Level.ERROR, e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        orderlyStop.close();
        own.close();
    }

    private StopResult stopInOrder(Duration limit)
            throws DatabaseException, IOException, SQLException, InterruptedException {
        try {
            return orderlyStop.stop(limit);
        } finally {
            own.close();
        }
    }

    private StopResult killed() throws DatabaseException, InterruptedException {
        if (server.canAct()) {
            server.kill();
        }
        orderlyStop.close();
        own.close();
        try {
            return directory.exists()
                    ? new StopResult(
                            false, false, false, ControlFile.read(directory.data()).position())
                    : new StopResult(false, false, false, "");
        } catch (IOException unreadable) {
            return new StopResult(false, false, false, "");
        }
    }

    /** The copy is being made anew. */
    private void copying(int percent, Optional<Duration> left) {
        role = DatabaseRole.STOPPED;
        resync = Optional.of(new Resync(percent, left));
    }

    /** The copy runs as a standby. */
    void started() {
        role = DatabaseRole.STANDBY;
        observation.renewed();
    }

    /** The copy runs no more, to follow. */
    void stopped() {
        role = DatabaseRole.STOPPED;
    }
}
