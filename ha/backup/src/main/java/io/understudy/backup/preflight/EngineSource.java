package io.understudy.backup.preflight;

import io.understudy.core.config.database.ColdDatabase;
import io.understudy.core.copy.HostFacts;
import io.understudy.storage.snapshot.Access;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.storage.snapshot.Snapshots;

/** Where the preflight finds the engines of this node. Called on any thread. */
public interface EngineSource {

    /** Returns what copies a database. */
    Snapshots engine(ColdDatabase database);

    /**
     * Says how a database is reached.
     *
     * @throws EngineException if its password cannot be read
     */
    Access access(ColdDatabase database) throws EngineException;

    /** Asks a database's engine for itself and for the live database. */
    default HostFacts.Engine facts(ColdDatabase database) throws EngineException {
        return engine(database).facts(access(database));
    }
}
