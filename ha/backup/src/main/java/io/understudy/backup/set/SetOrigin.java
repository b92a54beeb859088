package io.understudy.backup.set;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.understudy.core.config.database.ColdDatabase;
import io.understudy.core.config.database.CopiedName;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Where a set comes from. Says nothing that is used as a path without being checked here.
 *
 * @param cluster the cluster's name
 * @param instance whose database it is
 * @param database the database's name
 * @param engine which engine it was dumped from
 * @param engineVersion that engine's version
 * @param productVersion what version of Understudy dumped it
 * @param from the node that it was made on
 * @param epoch under which that node served the instance
 * @param taken the moment whose data it holds
 * @param run the run that it belongs to
 * @param traits what must be alike where it is restored, such as {@code encoding}; sorted
 * @param generation tells a restored cluster from its origin; empty if it was never restored
 */
public record SetOrigin(
        String cluster,
        InstanceName instance,
        String database,
        ColdDatabase.Engine engine,
        String engineVersion,
        String productVersion,
        NodeName from,
        long epoch,
        Instant taken,
        String run,
        Map<String, String> traits,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String generation) {

    private static final int LONGEST = 300;
    private static final int MOST_TRAITS = 64;

    /**
     * Refuses nulls and what is longer than any honest value.
     *
     * @throws IllegalArgumentException naming the part
     */
    public SetOrigin {
        Objects.requireNonNull(instance, "instance");
        Objects.requireNonNull(engine, "engine");
        Objects.requireNonNull(from, "from");
        Objects.requireNonNull(taken, "taken");
        checkDatabase(database);
        checkText("cluster", cluster);
        checkText("engineVersion", engineVersion);
        checkText("productVersion", productVersion);
        checkText("run", run);
        // Sets of earlier releases have none.
        generation = Objects.requireNonNullElse(generation, "");
        checkText("generation", generation);
        if (epoch < 0) {
            throw new IllegalArgumentException("epoch: below 0");
        }
        if (traits.size() > MOST_TRAITS) {
            throw new IllegalArgumentException("traits: more than " + MOST_TRAITS);
        }
        traits.forEach(
                (name, value) -> {
                    checkText("traits", name);
                    checkText("traits", value);
                });
        traits = java.util.Collections.unmodifiableMap(new TreeMap<>(traits));
    }

    /**
     * Lets pass what may be a database's name, and so a directory's.
     *
     * @throws IllegalArgumentException otherwise
     */
    static String checkDatabase(String database) {
        Objects.requireNonNull(database, "database");
        if (!CopiedName.isValid(database)) {
            throw new IllegalArgumentException("database: " + CopiedName.RULE);
        }
        return database;
    }

    private static void checkText(String name, String value) {
        Objects.requireNonNull(value, name);
        if (value.length() > LONGEST || value.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException(
                    name
                            + ": at most "
                            + LONGEST
                            + " characters, none of them a control character");
        }
    }
}
