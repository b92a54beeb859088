package io.understudy.backup.cluster;

import io.understudy.backup.archive.Store;
import io.understudy.backup.restore.RestoredDatabase;
import io.understudy.core.view.ClusterBackupView.RestoredDatabaseView;
import io.understudy.node.access.NodeAccess;
import io.understudy.os.io.ResourceStack;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.storage.restore.RestoreOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The databases that run beside the live ones on this node: one for each, for a day at most. */
final class RestoredDatabases implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(RestoredDatabases.class.getName());
    private static final Duration LIFETIME = Duration.ofHours(24);

    private final NodeAccess node;
    private final Map<Store, Kept> kept = new ConcurrentHashMap<>();
    private final Set<Store> swept = new HashSet<>();

    record Kept(Store store, RestoredDatabase database, RestoredDatabaseView view, long since) {}

    RestoredDatabases(NodeAccess node) {
        this.node = node;
    }

    /** Returns where a replicated database is; empty if this node has no copy of it. */
    Optional<DatabasePlace> place(Store store) {
        return new Stores(node)
                .here().stream()
                        .filter(instance -> instance.name().equals(store.instanceName()))
                        .flatMap(instance -> store.asReplicated(instance).stream())
                        .findFirst()
                        .map(
                                database ->
                                        DatabasePlace.offline(
                                                store.instanceName(),
                                                database,
                                                node.node().name(),
                                                node.data(),
                                                node::derive));
    }

    RestoreOptions options(String suffix) {
        return new RestoreOptions(
                suffix,
                Optional.empty(),
                node.node().postgresqlDirectory(),
                node.data().resolve("cache"),
                Optional.empty());
    }

    void add(Store store, RestoredDatabase database, RestoredDatabaseView view) {
        kept.put(store, new Kept(store, database, view, node.nanos().getAsLong()));
    }

    List<RestoredDatabaseView> views() {
        return kept.values().stream().map(Kept::view).toList();
    }

    /** Removes a database from the list; the caller closes it. */
    Optional<Kept> take(String id) {
        return kept.values().stream()
                .filter(one -> one.view().id().equals(id))
                .findFirst()
                .filter(one -> kept.remove(one.store(), one));
    }

    void putBack(Kept one) {
        kept.put(one.store(), one);
    }

    private void discard(Store store) throws IOException {
        sweep(store);
        Kept one = kept.remove(store);
        if (one != null) {
            one.database().close();
        }
    }

    /** Deletes what has expired, and what an earlier run of this node left. */
    void expire() {
        for (Store store :
                Stream.concat(new Stores(node).all().stream(), kept.keySet().stream()).toList()) {
            try {
                sweep(store);
                Kept one = kept.get(store);
                if (one != null && node.nanos().getAsLong() - one.since() > LIFETIME.toNanos()) {
                    discard(store);
                }
            } catch (IOException e) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "a restored copy of " + store + " cannot be deleted",
                        e);
            }
        }
    }

    /** Once for each database, before its first restore. */
    synchronized void sweep(Store store) throws IOException {
        Optional<DatabasePlace> place = place(store);
        if (place.isPresent() && swept.add(store)) {
            for (String suffix : List.of(RestoreTask.RESTORED, RestoreTask.DRILL)) {
                new RestoredDatabase(place.get(), options(suffix), Optional.empty()).close();
            }
        }
    }

    @Override
    public void close() {
        kept.values().forEach(one -> ResourceStack.closeQuietly(one.database()));
    }
}
