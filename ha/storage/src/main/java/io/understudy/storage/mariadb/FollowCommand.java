package io.understudy.storage.mariadb;

import io.understudy.core.lease.Epoch;
import io.understudy.host.process.ChildKind;
import io.understudy.storage.data.CopyDirectory;
import io.understudy.storage.data.Retention;
import io.understudy.storage.data.SplitCopies;
import io.understudy.storage.replica.CommandGate;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.storage.replica.Progress;
import io.understudy.storage.replica.StandbyResult;
import io.understudy.storage.replica.Upstream;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** Makes a copy follow the primary: as it is if it can, otherwise from a new seed. */
final class FollowCommand {

    private static final System.Logger LOG = System.getLogger(FollowCommand.class.getName());
    private static final Duration RESEED_PAUSE = Duration.ofMinutes(5);

    private final DatabasePlace place;
    private final CopyDirectory directory;
    private final DataFiles files;
    private final ReplicationChannel replica;
    private final MariaDbServer server;
    private final SeedTransfer seeds;
    private final CommandGate gate;
    private final AtomicBoolean rebuildRequested = new AtomicBoolean();
    private Optional<Epoch> followedIn = Optional.empty();
    private OptionalLong seededAt = OptionalLong.empty();

    /**
     * Why a copy cannot follow.
     *
     * @param retention what becomes of it
     * @param recurs whether a new copy is likely to fail in the same way
     */
    private record Obstacle(Phrase reason, Retention retention, boolean recurs) {}

    /** What the primary says of itself. */
    private record Primary(Lineage lineage, GtidPosition position) {}

    FollowCommand(ReplicationChannel replica, SeedTransfer seeds, CommandGate gate) {
        this.place = replica.place();
        this.directory = replica.host().directory();
        this.files = new DataFiles(directory);
        this.replica = replica;
        this.server = replica.server();
        this.seeds = seeds;
        this.gate = gate;
    }

    StandbyResult follow(Epoch epoch, Upstream upstream, Duration limit, Progress progress)
            throws DatabaseException, IOException, SQLException, InterruptedException {
        boolean requested = rebuildRequested.getAndSet(false);
        directory.prepare();
        if (server.isRunning()
                && (files.primaryEpoch().isPresent() || !server.listensAsConfigured())) {
            server.shutDown(limit);
        }
        Primary primary = awaitPrimary(upstream, limit);
        Optional<Obstacle> found =
                requested
                        ? Optional.of(
                                new Obstacle(
                                        Phrase.of("storage.rebuild-requested"),
                                        retentionOfReplica(epoch),
                                        false))
                        : followAsIs(epoch, upstream, primary, limit);
        if (found.isEmpty()) {
            followedIn = Optional.of(epoch);
            return new StandbyResult(false, Optional.empty(), Optional.empty());
        }
        Obstacle obstacle = found.get();
        if (!requested) {
            requireNoRecentSeed(obstacle);
        }
        LOG.log(
                System.Logger.Level.INFO,
                "{0} is rebuilt from node {1}: {2}",
                place,
                upstream.node(),
                obstacle.reason());
        progress.at(0, Optional.empty());
        server.shutDown(limit);
        replica.host().takeOver();
        seeds.receive(epoch, progress);
        Optional<String> aside = directory.install(obstacle.retention());
        seededAt = OptionalLong.of(System.nanoTime());
        Optional<Obstacle> again =
                followAsIs(epoch, upstream, awaitPrimary(upstream, limit), limit);
        if (again.isPresent()) {
            throw new DatabaseException(
                    "storage.not-following-after-rebuild", place, again.get().reason());
        }
        followedIn = Optional.of(epoch);
        directory.prune();
        directory.dropExpendable(1);
        return new StandbyResult(true, Optional.of(obstacle.reason()), aside);
    }

    void requestRebuild() {
        rebuildRequested.set(true);
    }

    /** A copy that has followed this primary got every acknowledged write from it. */
    private Retention retentionOfReplica(Epoch epoch) {
        return followedIn.equals(Optional.of(epoch)) ? Retention.LATEST : Retention.PERMANENT;
    }

    /** Each rebuild costs the primary a full read, and may leave another set-aside copy. */
    private void requireNoRecentSeed(Obstacle obstacle) throws DatabaseException {
        if ((obstacle.recurs() || directory.isUntried())
                && seededAt.isPresent()
                && System.nanoTime() - seededAt.getAsLong() < RESEED_PAUSE.toNanos()) {
            throw new DatabaseException(
                    "storage.just-rebuilt",
                    place,
                    obstacle.reason(),
                    server.log(),
                    RESEED_PAUSE.toMinutes());
        }
    }

    /** Nothing is cut off or replaced here until the other node serves. */
    private Primary awaitPrimary(Upstream upstream, Duration limit)
            throws DatabaseException, InterruptedException {
        String question =
                "SELECT value, @@gtid_binlog_pos position FROM %s.state WHERE name = 'adoption' AND @@read_only IN ('0', 'OFF')"
                        .formatted(MariaDbSettings.SCHEMA);
        long deadline = System.nanoTime() + limit.toNanos();
        Phrase why = Phrase.of("storage.not-primary-yet");
        try (Connections primary = replica.other(upstream::hosts)) {
            while (System.nanoTime() - deadline < 0) {
                gate.checkNotCut();
                try {
                    List<Map<String, String>> rows =
                            primary.rows(Duration.ofSeconds(2), primary.translate(question));
                    if (!rows.isEmpty()) {
                        return new Primary(
                                new Lineage(rows.get(0).get("value")),
                                GtidPosition.parse(rows.get(0).get("position")));
                    }
                } catch (SQLException e) {
                    why = Phrase.cause(e);
                }
                TimeUnit.MILLISECONDS.sleep(100);
            }
        }
        throw new DatabaseException(
                "storage.cannot-follow",
                place,
                upstream.node(),
                String.join(" or ", upstream.hosts()),
                upstream.port(),
                why);
    }

    private Optional<Obstacle> followAsIs(
            Epoch epoch, Upstream upstream, Primary primary, Duration limit)
            throws DatabaseException, IOException, SQLException, InterruptedException {
        if (!directory.exists()) {
            return Optional.of(
                    new Obstacle(Phrase.of("storage.no-replica"), Retention.PERMANENT, false));
        }
        if (SplitCopies.isMarked(directory)) {
            return Optional.of(
                    new Obstacle(Phrase.of("storage.lost-split"), Retention.PERMANENT, false));
        }
        Lineage lineage = new Lineage(replica.host().id());
        if (!lineage.hasAdoptionOf(primary.lineage())) {
            return Optional.of(
                    new Obstacle(
                            Phrase.of("storage.earlier-adoption"), Retention.PERMANENT, false));
        }
        boolean superseded =
                files.primaryEpoch().filter(upstream::hasAllAcknowledgedIn).isPresent();
        if (!lineage.equals(primary.lineage())) {
            return Optional.of(
                    new Obstacle(
                            Phrase.of("storage.primary-rewritten"),
                            superseded ? Retention.LATEST : Retention.PERMANENT,
                            false));
        }
        try {
            if (!server.isRunning()) {
                boolean cutTail = superseded && files.finalPosition().isEmpty();
                replica.start(ChildKind.BOUND, cutTail, limit, gate::checkNotCut);
            }
            connect(upstream, limit);
        } catch (ReplicationChannel.ApplyException e) {
            return Optional.of(
                    new Obstacle(
                            Phrase.cause(e),
                            superseded ? Retention.LATEST : retentionOfReplica(epoch),
                            !files.hasDiverged()));
        }
        return awaitStream(epoch, primary, limit);
    }

    /** Connects a running replica to the best address, unless it streams from there already. */
    void connect(Upstream upstream, Duration limit)
            throws DatabaseException, IOException, SQLException, InterruptedException {
        String host = upstream.hosts().get(0);
        boolean streams =
                ReplicaStatus.of(replica.own(), Connections.USUAL_LIMIT)
                        .filter(
                                now ->
                                        now.isReceiving()
                                                && now.isApplying()
                                                && now.primaryHost().equals(host))
                        .isPresent();
        if (!streams || replica.hasOwnTransaction(Connections.USUAL_LIMIT)) {
            replica.drain(ChildKind.BOUND, limit, gate::checkNotCut);
            replica.connect(host);
        }
    }

    private Optional<Obstacle> awaitStream(Epoch epoch, Primary primary, Duration limit)
            throws DatabaseException, IOException, SQLException, InterruptedException {
        long moved = System.nanoTime();
        long offset = 0;
        while (true) {
            gate.checkNotCut();
            ReplicaStatus status =
                    ReplicaStatus.of(replica.own(), Connections.USUAL_LIMIT).orElseThrow();
            if (status.isRefused() || status.hasFailedToApply()) {
                Retention retention = Retention.PERMANENT;
                if (status.hasFailedToApply()) {
                    retention = retentionOfReplica(epoch);
                } else if (status.isBehindTheLogs() && !files.mayHaveOwnWrites()) {
                    retention = Retention.NONE;
                }
                return Optional.of(
                        new Obstacle(
                                Phrase.plain(status.error()),
                                retention,
                                status.hasFailedToApply()));
            }
            if (status.isReceiving()
                    && status.isApplying()
                    && GtidPosition.parse(status.received()).covers(primary.position())) {
                files.follows();
                directory.tried();
                return Optional.empty();
            }
            if (status.offset() != offset) {
                offset = status.offset();
                moved = System.nanoTime();
            } else if (System.nanoTime() - moved > limit.toNanos()) {
                throw new DatabaseException(
                        "heard.not-following",
                        place,
                        limit.toMillis(),
                        status.error(),
                        server.log());
            }
            TimeUnit.MILLISECONDS.sleep(20);
        }
    }
}
