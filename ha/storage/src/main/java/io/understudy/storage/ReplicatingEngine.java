package io.understudy.storage;

import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.host.child.Children;
import io.understudy.storage.adoption.ServerKind;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.storage.replica.DatabaseReplica;
import io.understudy.storage.replica.SeedSource;
import io.understudy.storage.restore.RestoreOptions;
import io.understudy.storage.restore.RestoredCopy;
import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/** An engine whose servers Understudy can run and replicate. */
public interface ReplicatingEngine extends StorageEngine, ServerKind {

    /**
     * What a node gives to each of its replicas.
     *
     * @param source where a full copy comes from
     * @param workers for work that nobody waits for
     */
    record Context(
            NodeConfiguration node,
            Children children,
            SeedSource source,
            Executor workers,
            LongSupplier nanos) {}

    /** Reads what is on disk of this node's copy; starts and changes nothing. */
    DatabaseReplica replica(DatabasePlace place, Context context) throws DatabaseException;

    /** Prepares the restore of a backup beside this node's copy; changes nothing yet. */
    RestoredCopy restoredCopy(DatabasePlace place, RestoreOptions options)
            throws DatabaseException, IOException;
}
