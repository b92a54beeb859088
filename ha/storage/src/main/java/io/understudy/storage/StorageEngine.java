package io.understudy.storage;

import io.understudy.storage.snapshot.ClientPrograms;
import io.understudy.storage.snapshot.Snapshots;

/**
 * What Understudy can do with the databases of one engine. Whether a database is bundled, adopted
 * or cold is a property of the database, not of the engine. Implementations hold no state.
 */
public interface StorageEngine {

    /** Returns how a database is dumped, loaded beside the live one, and swapped in. */
    Snapshots snapshots();

    /** Returns the client programs that snapshots need on each node. */
    default ClientPrograms clientPrograms() {
        return ClientPrograms.NONE;
    }
}
