package io.understudy.backup.cold;

import io.understudy.backup.cluster.Generation;
import io.understudy.backup.preflight.EngineSource;
import io.understudy.backup.set.Manifest;
import io.understudy.backup.set.SetFolder;
import io.understudy.backup.set.SetId;
import io.understudy.backup.set.SetKey;
import io.understudy.backup.set.SetSeal;
import io.understudy.backup.source.ColdAccess;
import io.understudy.backup.source.OwnEngine;
import io.understudy.backup.source.ReplicatedEngine;
import io.understudy.core.config.database.ColdDatabase;
import io.understudy.core.config.database.CopyPlan;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.node.access.NodeAccess;
import io.understudy.storage.StorageEngine;
import io.understudy.storage.registry.StorageEngines;
import io.understudy.storage.snapshot.Access;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.storage.snapshot.Snapshots;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Where the cold databases and their sets are on this node. */
public final class Places implements EngineSource {

    /** A folder and the key that it is used with. */
    private record Root(Path path, Optional<Path> key) {}

    private final NodeAccess node;
    private final SetSeal seal;
    private final Snapshots own;
    private final Snapshots replicated;
    private final Map<Root, SetFolder> folders = new HashMap<>();

    Places(NodeAccess node) {
        this.node = node;
        this.seal = SetSeal.of(node.derive(SetSeal.PURPOSE));
        this.own = new OwnEngine(node);
        this.replicated = new ReplicatedEngine(node);
    }

    /** Returns the instances of this node that have cold databases. */
    List<InstanceConfiguration> instances() {
        return node.groups().stream()
                .flatMap(g -> g.instances().stream())
                .filter(i -> i.copies().isPresent() && i.concerns(node.node().name()))
                .toList();
    }

    /** Returns an instance of this node that has cold databases. */
    Optional<InstanceConfiguration> instance(InstanceName name) {
        return instances().stream().filter(i -> i.name().equals(name)).findFirst();
    }

    /** Returns a cold database as configured now. */
    Optional<Cold> find(InstanceName instance, String database) {
        return instance(instance).stream()
                .flatMap(i -> Cold.all(i).stream())
                .filter(cold -> cold.name().equals(database))
                .findFirst();
    }

    @Override
    public Snapshots engine(ColdDatabase database) {
        return StorageEngines.of(database)
                .map(StorageEngine::snapshots)
                .orElse(database.engine() == ColdDatabase.Engine.REPLICATED ? replicated : own);
    }

    @Override
    public Access access(ColdDatabase database) throws EngineException {
        return ColdAccess.of(database, node.data());
    }

    /** Returns where sets of this plan are made here. */
    SetFolder backups(CopyPlan plan) throws IOException {
        return folder(plan.backupPath(), plan);
    }

    /** Returns where sets of this plan come in here. */
    SetFolder restores(CopyPlan plan) throws IOException {
        return folder(plan.restorePath(), plan);
    }

    private synchronized SetFolder folder(String path, CopyPlan plan) throws IOException {
        Root root = new Root(node.data().resolve(path), plan.keyFile().map(Path::of));
        SetFolder known = folders.get(root);
        if (known != null) {
            return known;
        }
        Optional<SetKey> key =
                root.key().isPresent()
                        ? Optional.of(SetKey.load(root.key().get()))
                        : Optional.empty();
        SetFolder made = new SetFolder(root.path(), seal, key, node.nanos());
        // Once in the life of this process: nobody makes or receives anything there yet.
        made.sweep(Generation.idOf(node));
        folders.put(root, made);
        return made;
    }

    /** Returns a set of a folder; empty if it is not there, or not whole. */
    static Optional<Manifest> manifest(SetFolder folder, Cold cold, SetId id) throws IOException {
        return folder.sets(cold.instance(), cold.name()).stream()
                .filter(s -> s.id().equals(id))
                .findFirst();
    }
}
