package io.understudy.node.instance;

import io.understudy.core.database.DatabaseRole;
import io.understudy.core.lease.Epoch;
import io.understudy.core.peer.PathFacts;
import io.understudy.core.peer.PathState;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.DatabaseReplica;
import io.understudy.storage.replica.Progress;
import io.understudy.storage.replica.Replica;
import io.understudy.storage.replica.StandbyResult;
import io.understudy.storage.replica.Upstream;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** The databases of an instance on this node as copies that follow the other node's. */
final class StandbyCopies {

    private static final System.Logger LOG = System.getLogger(StandbyCopies.class.getName());

    private final Map<String, Replica> engines;
    private final Function<String, Upstream> upstreamOf;
    private final BiConsumer<String, StandbyResult> listener;
    private volatile Epoch followed = Epoch.NONE;
    private volatile Optional<Epoch> lossEpoch = Optional.empty();

    /**
     * @param engines by the database's name
     * @param upstreamOf the peer's address of a database
     */
    StandbyCopies(
            Map<String, Replica> engines,
            Function<String, Upstream> upstreamOf,
            BiConsumer<String, StandbyResult> listener) {
        this.engines = engines;
        this.upstreamOf = upstreamOf;
        this.listener = listener;
    }

    /** Has all follow; returns when they do. */
    void follow(Epoch epoch, Optional<Epoch> loss, Duration limit)
            throws DatabaseException, InterruptedException {
        followed = epoch;
        lossEpoch = loss;
        for (Map.Entry<String, Replica> e : engines.entrySet()) {
            follow(e.getKey(), e.getValue(), limit);
        }
    }

    private void follow(String name, Replica engine, Duration limit)
            throws DatabaseException, InterruptedException {
        Upstream upstream = upstreamOf.apply(name);
        StandbyResult result =
                engine.standby(
                        followed, upstream.withLossEpoch(lossEpoch), limit, Progress.ignored());
        if (!upstream.equals(upstreamOf.apply(name))) {
            // A path has come or gone meanwhile.
            pathsChanged(name, Optional.empty());
        }
        listener.accept(name, result);
    }

    /**
     * The other node may be another one, or the instance have other addresses: all are told, and
     * those that follow are started anew where only that has them listen as configured. Clients
     * miss nothing by it, and the next move finds them ready. Waits for them.
     */
    void configured(Duration limit) throws InterruptedException {
        for (Map.Entry<String, Replica> e : engines.entrySet()) {
            Replica engine = e.getValue();
            try {
                engine.partnerChanged();
                boolean follows = engine.observe().role() == DatabaseRole.STANDBY;
                if (follows
                        && engine instanceof DatabaseReplica database
                        && !database.listensAsConfigured()) {
                    follow(e.getKey(), engine, limit);
                }
            } catch (DatabaseException trouble) {
                LOG.log(System.Logger.Level.WARNING, trouble.getMessage());
            }
        }
    }

    /** A path to the other node is lost or carries again; waits for the databases. */
    void pathChanged(PathFacts path) {
        Optional<String> lost =
                Optional.of(path.address()).filter(a -> path.state() == PathState.LOST);
        engines.keySet().forEach(name -> pathsChanged(name, lost));
    }

    private void pathsChanged(String name, Optional<String> lost) {
        try {
            engines.get(name).pathsChanged(upstreamOf.apply(name), lost);
        } catch (DatabaseException e) {
            LOG.log(System.Logger.Level.WARNING, e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
