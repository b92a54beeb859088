package io.understudy.core.config.database;

import io.understudy.core.instance.InstanceName;
import java.util.List;
import java.util.Optional;

/**
 * A database that is backed up on a schedule. With {@code protection: cold}, the operator runs an
 * engine on each node with the same connection settings. A database that Understudy runs is
 * included with {@code copies: true}.
 *
 * @param name unique in its instance; also its name in the engine
 * @param engine the engine
 * @param host the engine's host as seen from its node; for H2 the directory of the file, absolute
 *     or relative to the data directory; empty for {@link Engine#UNDERSTUDY} and {@link
 *     Engine#REPLICATED}
 * @param port the TCP port; 0 if there is none
 * @param user reads the database, and creates, renames and drops databases on the standby; empty
 *     for {@link Engine#UNDERSTUDY} and {@link Engine#REPLICATED}
 * @param passwordFile a file on each node whose first line is the password; empty for no password
 * @param backup whether it is backed up ("local backup" of the replaced system)
 * @param transfer whether backups are sent to the standby ("transfer to standby")
 * @param restore whether the standby restores them ("restore")
 * @param check a command that decides whether a restore drill passed; may be empty
 * @param commands present for {@link Engine#COMMAND} only
 */
public record ColdDatabase(
        String name,
        Engine engine,
        String host,
        int port,
        String user,
        Optional<String> passwordFile,
        boolean backup,
        boolean transfer,
        boolean restore,
        List<String> check,
        Optional<Commands> commands) {
    public ColdDatabase {
        check = List.copyOf(check);
    }

    /** Creates a database of an engine that Understudy knows. */
    public ColdDatabase(
            String name,
            Engine engine,
            String host,
            int port,
            String user,
            Optional<String> passwordFile,
            boolean backup,
            boolean transfer,
            boolean restore,
            List<String> check) {
        this(
                name,
                engine,
                host,
                port,
                user,
                passwordFile,
                backup,
                transfer,
                restore,
                check,
                Optional.empty());
    }

    /** The site's commands for {@link Engine#COMMAND}, each a program and its arguments. */
    public record Commands(List<String> backup, List<String> restore, List<String> verify) {}

    /**
     * Returns where a restore unpacks the backup, relative to the data directory; empty if it
     * replaces the live database.
     *
     * @param instance the instance of this database
     */
    public Optional<String> unpackedTo(InstanceName instance) {
        return engine.shelf()
                .map(s -> engine == Engine.REPLICATED ? s + "/" + instance.value() : s)
                .map(s -> s + "/" + name);
    }

    /** The database engine. */
    public enum Engine {
        /** PostgreSQL, with the host's own client programs. */
        POSTGRESQL(5432, null),
        /** MariaDB, with the host's own client programs. */
        MARIADB(3306, null),
        /** MySQL, with the host's own client programs. */
        MYSQL(3306, null),
        /** Any engine, by the site's commands. The host is the directory for their files. */
        COMMAND(0, null),
        /** An H2 file, which only the service's process opens. */
        H2(0, null),
        /** Understudy's own configuration and events. */
        UNDERSTUDY(0, "copies/own"),
        /** The PostgreSQL that Understudy runs and replicates. */
        REPLICATED(0, "copies/replicated");

        private final int usualPort;
        private final String shelf;

        Engine(int usualPort, String shelf) {
            this.usualPort = usualPort;
            this.shelf = shelf;
        }

        /** Returns whether it is MariaDB or MySQL. */
        public boolean isMySqlFamily() {
            return this == MARIADB || this == MYSQL;
        }

        /** Returns whether the host of such a database is a directory. */
        public boolean hasDirectory() {
            return this == H2 || this == COMMAND;
        }

        /** Returns the default TCP port; 0 if there is none. */
        public int usualPort() {
            return usualPort;
        }

        /**
         * Returns whether a restore replaces the live database. Replicated data is never replaced
         * by a backup, which is unpacked beside it instead.
         */
        public boolean replaces() {
            return shelf == null;
        }

        /**
         * Returns the directory for unpacked backups, relative to the data directory; empty if a
         * restore replaces the live database.
         */
        public Optional<String> shelf() {
            return Optional.ofNullable(shelf);
        }
    }
}
