package io.understudy.storage.postgresql;

import io.understudy.core.lease.Epoch;
import io.understudy.host.process.ChildKind;
import io.understudy.os.files.DurableFile;
import io.understudy.os.io.ResourceStack;
import io.understudy.storage.adoption.ConfigurationFiles;
import io.understudy.storage.data.CopyDirectory;
import io.understudy.storage.data.Retention;
import io.understudy.storage.data.SplitCopies;
import io.understudy.storage.replica.CommandGate;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.storage.replica.Progress;
import io.understudy.storage.replica.SeedSource;
import io.understudy.storage.replica.StandbyResult;
import io.understudy.storage.replica.Upstream;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Makes a copy follow: as it is if it can, else anew. The order of the steps is what keeps data:
 * the old copy stays the copy until the new one is whole and on disk.
 */
final class StandbyCommand {

    private static final System.Logger LOG = System.getLogger(StandbyCommand.class.getName());
    private static final Duration ASK = Duration.ofSeconds(2);
    private static final Duration DEMOTE = Duration.ofSeconds(10);

    /** A copy that was made and never worked is made again after so long. */
    private static final Duration COPY_AGAIN = Duration.ofMinutes(5);

    private final PostgresReplica engine;
    private final CommandGate gate;
    private final DatabasePlace place;
    private final CopyDirectory directory;
    private final PostgresSettings settings;
    private final PostgresServer server;
    private final Sessions own;
    private final SeedSource source;
    private volatile Optional<InputStream> reading = Optional.empty();
    private final AtomicBoolean rebuildRequested = new AtomicBoolean();
    private Optional<Epoch> followedIn = Optional.empty();
    private boolean copied;
    private long copiedAt;

    /**
     * @param engine hears what the command does
     * @param gate says when it is cut short
     */
    StandbyCommand(
            PostgresReplica engine,
            CommandGate gate,
            DatabasePlace place,
            CopyDirectory directory,
            PostgresSettings settings,
            PostgresServer server,
            Sessions own,
            SeedSource source) {
        this.engine = engine;
        this.gate = gate;
        this.place = place;
        this.directory = directory;
        this.settings = settings;
        this.server = server;
        this.own = own;
        this.source = source;
    }

    StandbyResult follow(Epoch epoch, Upstream upstream, Duration limit, Progress progress)
            throws DatabaseException, IOException, SQLException, InterruptedException {
        boolean requested = rebuildRequested.getAndSet(false);
        try (Sessions primary = Sessions.other(place, upstream.hosts(), upstream.port())) {
            directory.prepare();
            boolean unfit = !server.listensAsConfigured() || settings.isOutgrown();
            if (server.running() && (unfit || !isStandby())) {
                engine.stopped();
                server.stopInOrder(DEMOTE);
                own.close();
            }
            UpstreamState state = awaitPrimary(primary, upstream, limit);
            Slot.keep(primary, place.self(), ASK);
            Verdict verdict =
                    requested
                            ? Verdict.diverged(Phrase.of("storage.rebuild-requested"))
                            : followAsIs(upstream, primary, state, limit);
            if (verdict.kind() == Verdict.Kind.FOLLOWS) {
                follows(epoch);
                return new StandbyResult(false, Optional.empty(), Optional.empty());
            }
            if (!requested) {
                requireOther(verdict);
            }
            Retention retention =
                    requested && followedIn.equals(Optional.of(epoch))
                            ? Retention.LATEST
                            : retention(verdict, epoch, upstream, state);
            boolean first = !directory.exists();
            if (!requested
                    && retention == Retention.LATEST
                    && rewinds(upstream, primary, state, limit, progress)) {
                follows(epoch);
                return new StandbyResult(false, Optional.empty(), Optional.empty());
            }
            LOG.log(
                    System.Logger.Level.INFO,
                    "{0} is rebuilt from node {1}: {2}",
                    place,
                    upstream.node(),
                    verdict.reason());
            progress.at(0, Optional.empty());
            stopServer();
            Optional<String> aside = copy(epoch, upstream, retention, first, progress);
            settings.setUnverified(false);
            start(upstream, limit);
            Verdict after = watch(primary, limit);
            if (after.kind() != Verdict.Kind.FOLLOWS) {
                throw new DatabaseException(
                        "storage.not-following-after-rebuild", place, after.reason());
            }
            follows(epoch);
            directory.prune();
            directory.dropExpendable(1);
            return new StandbyResult(true, Optional.of(verdict.reason()), aside);
        }
    }

    /** Returns whether the copy follows after a rewind, which discards its unsent WAL. */
    private boolean rewinds(
            Upstream upstream,
            Sessions primary,
            UpstreamState state,
            Duration limit,
            Progress progress)
            throws DatabaseException, IOException, SQLException, InterruptedException {
        Rewind rewind = new Rewind(place, directory, settings, server, gate);
        if (SplitCopies.isMarked(directory) || !rewind.isPossible(primary, state.timeline())) {
            return false;
        }
        progress.at(0, Optional.empty());
        stopServer();
        if (!rewind.run(upstream)) {
            return false;
        }
        try {
            settings.setUnverified(false);
            start(upstream, limit);
            return watch(primary, limit).kind() == Verdict.Kind.FOLLOWS;
        } catch (ServerEndedException e) {
            gate.checkNotCut();
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0} does not start after its rewind: {1}",
                    place,
                    e.getMessage());
            return false;
        }
    }

    void requestRebuild() {
        rebuildRequested.set(true);
    }

    private void follows(Epoch epoch) throws IOException {
        directory.tried();
        new PrimaryMarker(directory).delete();
        followedIn = Optional.of(epoch);
    }

    /** A former primary whose successor has all that it acknowledged differs only by unsent WAL. */
    private Retention retention(
            Verdict verdict, Epoch epoch, Upstream upstream, UpstreamState primary) {
        if (verdict.kind() != Verdict.Kind.DIVERGED) {
            return Retention.NONE;
        }
        try {
            boolean superseded =
                    new PrimaryMarker(directory)
                            .read()
                            .filter(tenure -> tenure.isBefore(epoch))
                            .filter(upstream::hasAllAcknowledgedIn)
                            .isPresent();
            return superseded && ControlFile.read(directory.data()).systemId() == primary.systemId()
                    ? Retention.LATEST
                    : Retention.PERMANENT;
        } catch (IOException damaged) {
            return Retention.PERMANENT;
        }
    }

    /** Ends a copying in progress. */
    void cut() {
        reading.ifPresent(
                stream -> {
                    ResourceStack.closeQuietly(stream);
                });
    }

    private boolean isStandby() throws SQLException {
        return own.run(ASK, connection -> Queries.truth(connection, "SELECT pg_is_in_recovery()"));
    }

    private UpstreamState awaitPrimary(Sessions primary, Upstream upstream, Duration limit)
            throws DatabaseException, InterruptedException {
        long deadline = System.nanoTime() + limit.toNanos();
        Phrase trouble = Phrase.of("storage.not-primary-yet");
        while (true) {
            gate.checkNotCut();
            try {
                UpstreamState state = UpstreamState.ask(primary, ASK);
                if (state.primary()) {
                    return state;
                }
            } catch (SQLException e) {
                trouble = Sessions.words(e);
            }
            if (System.nanoTime() - deadline > 0) {
                throw new DatabaseException(
                        "storage.cannot-follow",
                        place,
                        upstream.node(),
                        String.join(" or ", upstream.hosts()),
                        upstream.port(),
                        trouble);
            }
            TimeUnit.MILLISECONDS.sleep(50);
        }
    }

    /**
     * A copy that was just made and does not work is not made anew again and again: that costs the
     * primary and the network much, and fails likewise until something else has changed.
     */
    private void requireOther(Verdict verdict) throws DatabaseException {
        Duration since = Duration.ofNanos(System.nanoTime() - copiedAt);
        if (verdict.kind() == Verdict.Kind.DIVERGED
                && copied
                && directory.isUntried()
                && since.compareTo(COPY_AGAIN) < 0) {
            throw new DatabaseException(
                    "storage.rebuilt-unusable",
                    place,
                    since.toSeconds(),
                    verdict.reason(),
                    place.log(),
                    COPY_AGAIN.toMinutes());
        }
    }

    private Verdict followAsIs(
            Upstream upstream, Sessions primary, UpstreamState state, Duration limit)
            throws DatabaseException, IOException, InterruptedException {
        if (!directory.exists()) {
            return new Verdict(Verdict.Kind.BEHIND, Phrase.of("storage.no-replica"));
        }
        if (SplitCopies.isMarked(directory)) {
            return Verdict.diverged(Phrase.of("storage.lost-split"));
        }
        try {
            ControlFile control = ControlFile.read(directory.data());
            if (!server.running()) {
                Verdict verdict =
                        Verdict.of(
                                control,
                                TimelineHistory.read(directory.data(), control.timeline()),
                                state);
                if (verdict.kind() != Verdict.Kind.FOLLOWS) {
                    return verdict;
                }
                // Only a primary that was shut down has the end of its WAL in its control file.
                settings.setUnverified(!control.isCleanPrimary());
            }
        } catch (IOException damaged) {
            return Verdict.diverged(Phrase.of("storage.replica-damaged", damaged));
        }
        if (server.running()) {
            settings.writeStandby(Optional.of(upstream));
            server.reload();
        } else {
            try {
                start(upstream, limit);
            } catch (ServerEndedException e) {
                gate.checkNotCut();
                if (!e.isCopyDamaged()) {
                    throw e;
                }
                return Verdict.diverged(Phrase.of("storage.replica-does-not-start", e));
            }
        }
        Verdict verdict = watch(primary, limit);
        if (verdict.kind() != Verdict.Kind.FOLLOWS || !settings.isUnverified()) {
            return verdict;
        }
        settings.setUnverified(false);
        settings.writeStandby(Optional.of(upstream));
        server.reload();
        return watch(primary, limit);
    }

    private Verdict watch(Sessions primary, Duration limit)
            throws DatabaseException, InterruptedException {
        return new Following(place, settings.applicationName(), server, own, primary, gate)
                .watch(limit);
    }

    private void start(Upstream upstream, Duration limit)
            throws DatabaseException, IOException, InterruptedException {
        settings.writeStandby(Optional.of(upstream));
        directory.writePassword(place.passwordFor().apply("application"));
        // Slots of a former primary would keep log for ever.
        for (Path slot : DurableFile.list(directory.data().resolve("pg_replslot"))) {
            if (!slot.endsWith(WriteAheadLog.SLOT)) {
                DurableFile.removeTree(slot);
            }
        }
        Path signal = directory.data().resolve("standby.signal");
        if (!Files.exists(signal)) {
            directory.own(Files.createFile(signal));
            DurableFile.syncDirectory(directory.data());
        }
        own.close();
        server.start(ChildKind.BOUND, limit);
        engine.started();
    }

    private void stopServer() throws DatabaseException, IOException, InterruptedException {
        if (server.running()) {
            server.stopInOrder(DEMOTE);
        }
        server.kill();
        server.requireNoneDoomed();
        own.close();
    }

    private Optional<String> copy(
            Epoch epoch, Upstream upstream, Retention retention, boolean first, Progress progress)
            throws DatabaseException, IOException, InterruptedException {
        // An earlier attempt that did not come to its end left this.
        directory.prune();
        Optional<PostgresAdoption> adoption = settings.adoption();
        if (adoption.isPresent()) {
            adoption.get().host().takeOver();
        }
        List<ConfigurationFiles.Sent> configuration = List.of();
        Path incoming = directory.freshIncoming();
        try (InputStream stream = source.open(epoch)) {
            reading = Optional.of(stream);
            if (adoption.isPresent()) {
                configuration = ConfigurationFiles.receive(stream);
            }
            new SeedReader(Optional.of(incoming), directory.account(), progress, gate::checkNotCut)
                    .read(stream);
        } catch (IOException e) {
            gate.checkNotCut();
            Phrase why = Phrase.cause(e);
            if (e instanceof SeedReader.NoSpaceException full) {
                why = full.forReplica;
                directory.dropExpendable(0);
                SplitCopies.setAsideMarked(directory.root().getParent());
            }
            throw new DatabaseException(
                    Phrase.of("storage.not-copied-from", place, upstream.node(), why), e);
        } finally {
            reading = Optional.empty();
        }
        directory.own(Files.createFile(incoming.resolve("standby.signal")));
        directory.markUntried(incoming);
        server.syncToDisk(incoming);
        if (adoption.isPresent() && first) {
            adoption.get().configuration().install(configuration, directory.configurationBackup());
        }
        Optional<String> aside = directory.install(retention);
        copied = true;
        copiedAt = System.nanoTime();
        return aside;
    }
}
