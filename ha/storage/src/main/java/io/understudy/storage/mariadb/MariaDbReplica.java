package io.understudy.storage.mariadb;

import io.understudy.core.capacity.ConnectionUsage;
import io.understudy.core.database.DatabaseFacts;
import io.understudy.core.database.DatabaseRole;
import io.understudy.core.database.ReplicationMode;
import io.understudy.core.lease.Epoch;
import io.understudy.core.view.SplitReport.SplitDatabase;
import io.understudy.core.view.SplitsView.SplitCopy;
import io.understudy.host.child.Children;
import io.understudy.host.load.HostLoad;
import io.understudy.host.process.ChildKind;
import io.understudy.host.process.StopMode;
import io.understudy.storage.adoption.AdoptedServer;
import io.understudy.storage.adoption.RepairTask;
import io.understudy.storage.data.CopyDirectory;
import io.understudy.storage.data.SplitCopies;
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
import io.understudy.storage.replica.DatabaseWork;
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
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongSupplier;

/** A site's own MariaDB or MySQL server: one copy, on this node. */
public final class MariaDbReplica implements DatabaseReplica {

    private static final System.Logger LOG = System.getLogger(MariaDbReplica.class.getName());
    private static final Duration ANSWER = Connections.USUAL_LIMIT;
    private static final Duration RELEASE_LIMIT = Duration.ofMinutes(10);

    /** A start sets the accounts, and the relay log that it applies may remove them again. */
    private static final int RESTARTS_FOR_ACCOUNTS = 2;

    /** MySQL also keeps administrators from writing to a standby. */
    private static final String ALLOW_OWN_WRITES =
            "SET @unused = 0 /*!80000 , GLOBAL super_read_only = OFF */";

    private final DatabasePlace place;
    private final AdoptedServer host;
    private final CopyDirectory directory;
    private final DataFiles files;
    private final Executor workers;
    private final Connections own;
    private final Connections other;
    private final MariaDbServer server;
    private final ReplicationChannel replica;
    private final SemiSync semiSync;
    private final SeedTransfer seeds;
    private final BaseBackups backups;
    private final CommandGate gate;
    private final FollowCommand following;
    private final MariaDbObservation observation;
    private final Housekeeping housekeeping;
    private final DatabaseEvents events = new DatabaseEvents();
    private final OwnSchema schema;
    private final StandbyMonitor standby;
    private final MariaDbHistory history;
    private final RepairTask accountRepair;
    private final RepairTask schemaRepair;
    private volatile DatabaseRole role = DatabaseRole.STOPPED;
    private volatile OptionalInt seedPercent = OptionalInt.empty();

    /**
     * Reads what is on disk; starts and changes nothing.
     *
     * @param source how a copy comes from the other node
     * @param workers for work that nobody waits for
     */
    public MariaDbReplica(
            Dialect dialect,
            DatabasePlace place,
            Children children,
            SeedSource source,
            Executor workers,
            LongSupplier nanos)
            throws DatabaseException {
        this.place = place;
        this.workers = workers;
        host = new AdoptedServer(place, dialect.kind(), children);
        directory = host.directory();
        files = new DataFiles(directory);
        own = Connections.own(place);
        PeerTrust trust = new PeerTrust(directory, source);
        other = Connections.other(place, trust, place.peerAddresses());
        server = new MariaDbServer(place, host, children, own, dialect, trust);
        replica = dialect.channel(place, host, server, own);
        semiSync = new SemiSync(place, own, other);
        seeds = new SeedTransfer(replica, source);
        backups =
                new MariaDbBaseBackups(
                        replica, new SeedTransfer(replica, source), this::requirePrimary);
        gate =
                new CommandGate(
                        place,
                        new EpochRecord(place.name(), place.root().resolve("epoch")),
                        seeds::cancel);
        following = new FollowCommand(replica, seeds, gate);
        history = new MariaDbHistory(host, new ConfirmedPosition(place, workers, nanos));
        standby = new StandbyMonitor(place, other, workers, nanos);
        observation = new MariaDbObservation(replica, standby, events, nanos);
        housekeeping = new Housekeeping(replica, other, standby, events, workers, nanos);
        schema = new OwnSchema(place, host, own);
        accountRepair = new RepairTask(server.accounts(), events, workers, nanos);
        schemaRepair = new RepairTask(schema, events, workers, nanos);
    }

    @Override
    public DatabaseEvents events() {
        return events;
    }

    @Override
    public String rootCertificate() throws IOException {
        try {
            return PeerTrust.rootOf(own, host.layout().data());
        } catch (SQLException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** The settings of an adopted server are in the site's own files. */
    @Override
    public void configure(Map<String, String> settings) {}

    @Override
    public DatabaseFacts observe() {
        host.keepDisabled(workers);
        OptionalInt percent = seedPercent;
        if (percent.isPresent()) {
            return DatabaseFacts.resyncing(place.name(), percent.getAsInt(), Optional.empty());
        }
        DatabaseRole meant = role;
        if (meant == DatabaseRole.STOPPED) {
            return DatabaseFacts.of(place.name(), meant, gate.problem());
        }
        if (!server.isRunning()) {
            Phrase ended = Phrase.of("heard.database-ended", place, server.log());
            return DatabaseFacts.of(place.name(), DatabaseRole.FAILED, Optional.of(ended));
        }
        place.rotateLog();
        DatabaseFacts facts = observation.ask(meant);
        accountRepair.startIfDue();
        if (meant == DatabaseRole.PRIMARY) {
            schemaRepair.startIfDue();
        }
        if (facts.standbyAttached()) {
            standby.status().ifPresent(history::trackStandby);
        }
        Optional<Phrase> notice = housekeeping.check(meant);
        return facts.noting(facts.notice().or(() -> notice));
    }

    @Override
    public Optional<ConnectionUsage> connections() throws SQLException {
        return role != DatabaseRole.STOPPED && server.isRunning()
                ? observation.connections().latest()
                : Optional.empty();
    }

    @Override
    public Optional<String> version() {
        return observation.version();
    }

    @Override
    public void primary(Epoch epoch, ReplicationMode mode, boolean create, Duration limit)
            throws DatabaseException, InterruptedException {
        gate.run(
                epoch,
                limit,
                true,
                deadline -> {
                    if (!directory.exists()) {
                        adopt(create);
                    }
                    directory.tried();
                    SplitCopies.unmark(directory);
                    return withAccounts(deadline, limit, unused -> promote(epoch, mode, limit));
                });
    }

    private Void promote(Epoch epoch, ReplicationMode mode, Duration limit)
            throws DatabaseException, IOException, SQLException, InterruptedException {
        if (!server.isRunning()) {
            replica.start(ChildKind.LEASED, false, limit, gate::checkNotCut);
        } else if (role != DatabaseRole.PRIMARY) {
            server.kind(ChildKind.LEASED);
            replica.drain(ChildKind.LEASED, limit, gate::checkNotCut);
        }
        acceptWrites(epoch, mode);
        return null;
    }

    /** Runs a command. A server that serves nobody yet and denies this node access is restarted. */
    private <T> T withAccounts(long deadline, Duration limit, CommandGate.Body<T> command)
            throws DatabaseException, IOException, SQLException, InterruptedException {
        for (int restarts = 0; ; restarts++) {
            try {
                T result = command.run(deadline);
                if (restarts > 0) {
                    events.report(
                            DatabaseEvent.Code.DATABASE_REPAIRED, server.accounts().repaired());
                }
                return result;
            } catch (SQLException e) {
                if (!Connections.isAccessDenied(e)
                        || role == DatabaseRole.PRIMARY
                        || restarts == RESTARTS_FOR_ACCOUNTS) {
                    throw e;
                }
                server.shutDown(limit);
            }
        }
    }

    private void killHungStandby() throws DatabaseException, InterruptedException {
        if (role == DatabaseRole.STANDBY
                && server.isRunning()
                && !own.isAnswering(HostLoad.THIS_HOST.extend(ANSWER))) {
            role = DatabaseRole.STOPPED;
            server.kill();
            events.report(
                    DatabaseEvent.Code.DATABASE_RESTARTED,
                    Phrase.of("heard.database-hung", place, server.log()));
        }
    }

    private void adopt(boolean create) throws DatabaseException, IOException, InterruptedException {
        host.requireAdoptable(create);
        directory.prepare();
        directory.beginCreation();
        host.takeOver();
        files.removeAll();
        files.write(directory.data(), DataFiles.FIRST_START, "");
        host.mark(directory.data(), UUID.randomUUID().toString());
        directory.endCreation();
    }

    private void acceptWrites(Epoch epoch, ReplicationMode mode) throws IOException, SQLException {
        if (files.hasDiverged()) {
            // The other copy would follow from a position behind the transactions that it lacks.
            Lineage.branch(host);
        }
        files.becomesPrimary(epoch);
        if (role == DatabaseRole.PRIMARY) {
            // After a thaw, commits may be waiting for the standby, and block what follows.
            semiSync.set(mode);
        }
        own.execute(ALLOW_OWN_WRITES);
        accountRepair.repairNow();
        if (!schema.isIntact()) {
            schema.repair();
        }
        new ScheduledEvents(own).restore();
        semiSync.set(mode);
        own.execute("SET GLOBAL read_only = OFF");
        if (server.options().isOn("event_scheduler")) {
            own.execute("SET GLOBAL event_scheduler = ON");
        }
        observation.forgetPosition();
        observation.renewed(mode);
        role = DatabaseRole.PRIMARY;
    }

    /** The epoch is on disk before the server becomes writable. */
    @Override
    public boolean abortPromotion(Epoch epoch) throws IOException {
        return files.primaryEpoch().filter(epoch::equals).isEmpty();
    }

    @Override
    public Optional<Phrase> unprotected() {
        return role == DatabaseRole.PRIMARY ? housekeeping.unprotected() : Optional.empty();
    }

    @Override
    public CopyHistory history() {
        return history;
    }

    @Override
    public StandbyProgress standbyProgress() {
        return new MariaDbStandbyProgress(own, other);
    }

    /** Forgetting the former primary takes a second if that is unreachable. */
    @Override
    public void settle() {
        try {
            workers.execute(() -> between(DatabaseRole.PRIMARY, replica::forgetPrimary));
        } catch (RejectedExecutionException busy) {
            LOG.log(
                    System.Logger.Level.DEBUG,
                    "{0} forgets its former primary at its next start",
                    place);
        }
    }

    /** Runs {@code work} between two commands, if the server then runs in that role. */
    private void between(DatabaseRole expected, DatabaseWork work) {
        try {
            gate.between(
                    ANSWER,
                    () -> {
                        try {
                            if (role == expected && server.isRunning()) {
                                work.run();
                            }
                        } catch (IOException | SQLException e) {
                            throw new DatabaseException("storage.failed", place, e);
                        }
                    });
        } catch (DatabaseException e) {
            LOG.log(System.Logger.Level.WARNING, e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public StandbyResult standby(Epoch epoch, Upstream upstream, Duration limit, Progress progress)
            throws DatabaseException, InterruptedException {
        return gate.run(
                epoch,
                limit,
                false,
                deadline -> {
                    if (role == DatabaseRole.PRIMARY) {
                        role = DatabaseRole.STOPPED;
                    }
                    killHungStandby();
                    Progress seeding =
                            (percent, left) -> {
                                role = DatabaseRole.STOPPED;
                                seedPercent = OptionalInt.of(percent);
                                progress.at(percent, left);
                            };
                    try {
                        StandbyResult result =
                                withAccounts(
                                        deadline,
                                        limit,
                                        unused ->
                                                following.follow(epoch, upstream, limit, seeding));
                        observation.renewed(ReplicationMode.ASYNCHRONOUS);
                        role = DatabaseRole.STANDBY;
                        history.confirmed().delete();
                        return result;
                    } finally {
                        seedPercent = OptionalInt.empty();
                    }
                });
    }

    @Override
    public void requestRebuild() {
        following.requestRebuild();
    }

    @Override
    public void replicate(Epoch epoch, ReplicationMode mode, Duration limit)
            throws DatabaseException, InterruptedException {
        gate.run(
                epoch,
                limit,
                false,
                deadline -> {
                    requirePrimary();
                    if (mode == ReplicationMode.SYNCHRONOUS) {
                        semiSync.join(limit);
                    } else {
                        semiSync.set(mode);
                    }
                    observation.renewed(mode);
                    return null;
                });
    }

    private void requirePrimary() throws DatabaseException {
        if (role != DatabaseRole.PRIMARY || !server.isRunning()) {
            throw new DatabaseException("storage.not-primary", place);
        }
    }

    @Override
    public void partnerChanged() {
        other.close();
    }

    @Override
    public boolean listensAsConfigured() {
        return server.listensAsConfigured();
    }

    /** A primary drops the old stream by itself when the standby connects again. */
    @Override
    public void pathsChanged(Upstream upstream, Optional<String> lost) {
        other.close();
        between(
                DatabaseRole.STANDBY,
                () -> {
                    String best = upstream.hosts().get(0);
                    if (ReplicaStatus.of(own, ANSWER)
                            .filter(now -> !now.primaryHost().equals(best))
                            .isPresent()) {
                        following.connect(upstream, ANSWER);
                    }
                });
    }

    @Override
    public void expectCreation() throws IOException {
        directory.expectCreation();
    }

    @Override
    public void leaveBehind(boolean served) throws DatabaseException {
        host.release(served, this::removeOwnObjects, server.settings()::removeSiteFile);
    }

    private void removeOwnObjects()
            throws DatabaseException, IOException, SQLException, InterruptedException {
        replica.start(ChildKind.BOUND, false, RELEASE_LIMIT, () -> {});
        try {
            String accounts =
                    "SELECT concat(quote(user), '@', quote(host)) FROM mysql.user WHERE user IN ('%s', '%s')"
                            .formatted(place.superuser(), place.replicator());
            own.execute(
                    ALLOW_OWN_WRITES,
                    "SET sql_log_bin = 0",
                    "DROP DATABASE IF EXISTS " + MariaDbSettings.SCHEMA,
                    "DROP USER " + String.join(", ", own.column(accounts)));
        } finally {
            if (server.shutDown(RELEASE_LIMIT)) {
                files.removeAll();
            }
        }
    }

    @Override
    public void prepareStop(Epoch epoch, Duration limit)
            throws DatabaseException, InterruptedException {
        gate.requireCurrent(epoch);
        if (role == DatabaseRole.PRIMARY && server.isRunning()) {
            new PrimaryShutdown(replica, semiSync).prepare(limit);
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
                    boolean primary = role == DatabaseRole.PRIMARY && server.isRunning();
                    role = DatabaseRole.STOPPED;
                    if (mode == StopMode.KILL) {
                        server.kill();
                        return new StopResult(false, false, false, "");
                    }
                    return primary
                            ? new PrimaryShutdown(replica, semiSync).stop(limit)
                            : new StopResult(server.shutDown(limit), false, false, "");
                });
    }

    @Override
    public void seed(Epoch epoch, OutputStream out) throws DatabaseException, InterruptedException {
        gate.requireCurrent(epoch);
        requirePrimary();
        try {
            seeds.send(out);
        } catch (IOException | SQLException e) {
            throw new DatabaseException(
                    Phrase.of("storage.not-copied-see", place, e, place.log()), e);
        }
    }

    @Override
    public BaseBackups backups() {
        return backups;
    }

    @Override
    public SplitDatabase compareSetAside(SplitCopy copy, DifferenceSink sink) throws IOException {
        throw AdoptedServer.notCompared(Path.of(copy.path()));
    }

    @Override
    public RehearsalTable rehearsalTable() {
        return new RehearsalTable(
                MariaDbSettings.SCHEMA + ".rehearsal",
                " ENGINE = InnoDB",
                () -> own.open(Connections.USUAL_LIMIT),
                () -> role == DatabaseRole.PRIMARY);
    }

    @Override
    public Contents contents() {
        return new MariaDbContents(place, Connections.own(place), standbyProgress());
    }

    @Override
    public DatabaseAccess access() {
        return DatabaseAccess.adopted(place);
    }

    @Override
    public void close() {
        gate.close();
        role = DatabaseRole.STOPPED;
        other.close();
        try {
            server.kill();
        } catch (DatabaseException e) {
            LOG.log(System.Logger.Level.ERROR, e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
