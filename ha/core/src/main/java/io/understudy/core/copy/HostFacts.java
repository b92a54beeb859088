package io.understudy.core.copy;

import io.understudy.text.EnglishInJson;
import io.understudy.text.Phrase;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * What a node says of itself and of the cold databases of one instance. Nodes tell it to one
 * another; what a node could not find out is null.
 *
 * @param system name of the operating system, e.g. {@code Debian GNU/Linux}
 * @param release its release, e.g. {@code 12}; may be empty
 * @param architecture of the processor, e.g. {@code amd64}
 * @param version what the node runs of Understudy
 * @param port at which it takes sets in
 * @param backup where it makes sets
 * @param restore where sets of the other come in
 * @param databases in the order of the group file
 */
public record HostFacts(
        String system,
        String release,
        String architecture,
        String version,
        int port,
        Room backup,
        Room restore,
        List<Database> databases) {

    /** Refuses nulls; copies the list. */
    public HostFacts {
        Objects.requireNonNull(system, "system");
        Objects.requireNonNull(release, "release");
        Objects.requireNonNull(architecture, "architecture");
        Objects.requireNonNull(version, "version");
        Objects.requireNonNull(backup, "backup");
        Objects.requireNonNull(restore, "restore");
        databases = List.copyOf(databases);
    }

    /** Returns what is said of a database. */
    Optional<Database> database(String name) {
        return databases.stream().filter(d -> d.name().equals(name)).findFirst();
    }

    /**
     * Room on a disk.
     *
     * @param path as written in the group file
     * @param free bytes that the node may write there, or null
     */
    public record Room(String path, Long free) {
        /** Refuses a null path. */
        public Room {
            Objects.requireNonNull(path, "path");
        }
    }

    /**
     * A database and its engine.
     *
     * @param name as in the group file
     * @param engine what the engine said, or null if it did not
     * @param problem why it did not, and what to do about that; null if it did
     * @param programs which are needed to dump and load; empty: none; null: not known
     */
    public record Database(
            String name, Engine engine, @EnglishInJson Phrase problem, List<Program> programs) {
        /** Refuses a null name. */
        public Database {
            Objects.requireNonNull(name, "name");
        }
    }

    /**
     * What an engine said.
     *
     * @param product its name
     * @param version its version
     * @param bytes the database's size, 0 if there is none
     * @param exists whether the database is there
     * @param creates whether its user may make databases, or null
     * @param traits what must be alike on both nodes
     * @param grants commands that give its user what it lacks; null from a node that does not tell
     */
    public record Engine(
            String product,
            String version,
            long bytes,
            boolean exists,
            Boolean creates,
            Map<String, String> traits,
            List<String> grants) {
        /** Refuses nulls but in {@code creates}; copies map and list. */
        public Engine {
            Objects.requireNonNull(product, "product");
            Objects.requireNonNull(version, "version");
            traits = Map.copyOf(traits);
            grants = grants == null ? List.of() : List.copyOf(grants);
        }
    }

    /**
     * A program of an engine's.
     *
     * @param name as it is called
     * @param version its version, or null if it is not there
     */
    public record Program(String name, String version) {
        /** Refuses a null name. */
        public Program {
            Objects.requireNonNull(name, "name");
        }
    }
}
