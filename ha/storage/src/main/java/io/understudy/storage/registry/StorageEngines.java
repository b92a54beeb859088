package io.understudy.storage.registry;

import io.understudy.core.config.database.ColdDatabase;
import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.storage.ReplicatingEngine;
import io.understudy.storage.StorageEngine;
import io.understudy.storage.h2.H2Engine;
import io.understudy.storage.mariadb.MariaDbEngine;
import io.understudy.storage.postgresql.PostgresEngine;
import java.util.Optional;

/** Finds the engine that a group file names. A new engine is added here. */
public final class StorageEngines {
    private StorageEngines() {}

    /** Returns the engine of a replicated database. */
    public static ReplicatingEngine of(DatabaseConfiguration database) {
        return switch (database.engine()) {
            case POSTGRESQL -> new PostgresEngine();
            case MARIADB -> new MariaDbEngine();
        };
    }

    /** Returns the engine of a cold database; empty for what the node itself keeps. */
    public static Optional<StorageEngine> of(ColdDatabase database) {
        return switch (database.engine()) {
            case POSTGRESQL -> Optional.of(new PostgresEngine());
            case MARIADB -> Optional.of(new MariaDbEngine());
            case H2 -> Optional.of(new H2Engine());
            case UNDERSTUDY, REPLICATED -> Optional.empty();
        };
    }
}
