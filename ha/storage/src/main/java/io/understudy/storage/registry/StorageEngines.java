package io.understudy.storage.registry;

import io.understudy.core.config.database.ColdDatabase;
import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.storage.ReplicatingEngine;
import io.understudy.storage.StorageEngine;
import io.understudy.storage.command.CommandSnapshots;
import io.understudy.storage.h2.H2Engine;
import io.understudy.storage.mariadb.MariaDbEngine;
import io.understudy.storage.mysql.MySqlEngine;
import io.understudy.storage.postgresql.PostgresEngine;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/** Finds the engine that a group file names. A new engine is added here. */
public final class StorageEngines {
    private StorageEngines() {}

    /** Returns the engine of a replicated database. */
    public static ReplicatingEngine of(DatabaseConfiguration database) {
        return switch (database.engine()) {
            case POSTGRESQL -> new PostgresEngine();
            case MARIADB -> new MariaDbEngine();
            case MYSQL -> new MySqlEngine();
        };
    }

    /** Returns the engine of a cold database; empty for what the node itself keeps. */
    public static Optional<StorageEngine> of(ColdDatabase database) {
        return switch (database.engine()) {
            case POSTGRESQL -> Optional.of(new PostgresEngine());
            case MARIADB -> Optional.of(new MariaDbEngine());
            case MYSQL -> Optional.of(new MySqlEngine());
            case COMMAND ->
                    Optional.of(() -> new CommandSnapshots(database.commands().orElseThrow()));
            case H2 -> Optional.of(new H2Engine());
            case UNDERSTUDY, REPLICATED -> Optional.empty();
        };
    }

    /** Checks the structure of a store's backup, where that needs none of the engine's programs. */
    public static void checkBackup(InputStream backup) throws IOException {
        PostgresEngine.checkIfBundled(backup);
    }
}
