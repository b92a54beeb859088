package io.understudy.core.config.database;

import java.util.Map;
import java.util.Optional;

/**
 * A database that Understudy runs for an instance.
 *
 * @param name unique in its instance; also its name in the engine
 * @param engine the engine
 * @param protection the replication mode
 * @param withoutStandby the behaviour when the standby is unavailable
 * @param port the TCP port on each node's own address
 * @param settings engine parameters for both nodes; see {@link DatabaseSettings}
 * @param adoption the site's own server; empty for the bundled PostgreSQL
 */
public record DatabaseConfiguration(
        String name,
        Engine engine,
        Protection protection,
        WithoutStandby withoutStandby,
        int port,
        Map<String, String> settings,
        Optional<Adoption> adoption) {

    public DatabaseConfiguration {
        settings = Map.copyOf(settings);
    }

    /** Creates a database that runs on the bundled PostgreSQL. */
    public DatabaseConfiguration(
            String name,
            Engine engine,
            Protection protection,
            WithoutStandby withoutStandby,
            int port,
            Map<String, String> settings) {
        this(name, engine, protection, withoutStandby, port, settings, Optional.empty());
    }

    /** The database engine. */
    public enum Engine {
        /** PostgreSQL, managed by Understudy (embedded binaries or the host's). */
        POSTGRESQL,
        /** The host's MariaDB, adopted. */
        MARIADB,
        /** MySQL; always adopted. */
        MYSQL
    }

    /** The replication mode. */
    public enum Protection {
        /** A commit is acknowledged when both have it. */
        SYNCHRONOUS,
        /** The standby follows as fast as it can. */
        ASYNCHRONOUS,
        /** There is no second copy. */
        NONE
    }

    /** What a synchronous database does when its standby is gone. */
    public enum WithoutStandby {
        /** No acknowledgement until the standby is back or an operator decides. */
        WAIT,
        /** Records that the standby is out of sync, then continues unprotected. */
        CONTINUE
    }
}
