package io.understudy.core.service;

import io.understudy.text.Phrase;
import java.util.Objects;
import java.util.Optional;

/**
 * What one node observes of one service of an instance.
 *
 * @param name the service's name in the group file
 * @param critical whether its loss moves the instance
 * @param condition how it is
 * @param restarts restart attempts since it last ran well
 * @param pid the process, if it is one of ours and runs
 * @param problem one sentence if something is wrong: cause, object, next step
 * @param byHand whether it is left to operators: its start mode is manual, or one stopped it
 * @param endings how often it failed of late and came back; empty: never
 */
public record ServiceFacts(
        String name,
        boolean critical,
        ServiceCondition condition,
        int restarts,
        Optional<Long> pid,
        Optional<Phrase> problem,
        boolean byHand,
        Optional<Endings> endings) {

    /** The name of what watches the databases' volume; no service can have it. */
    public static final String DATA_VOLUME = "volume:databases";

    /** The name of what watches whether the addresses can come here; no service can have it. */
    public static final String ADDRESSES = "address:host";

    /** The name of the check that this node can start processes; no service can have it. */
    public static final String PROCESSES = "process:host";

    /** The name of the check that this node runs the installed Java; no service can have it. */
    public static final String JAVA = "java:host";

    /** The name of the check that this node could start the containers; no service can have it. */
    public static final String CONTAINERS = "container:host";

    /**
     * The name of the check that this node has the units, programs and accounts; no service can
     * have it.
     */
    public static final String APPLICATION = "application:host";

    /** Refuses nulls. */
    public ServiceFacts {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(condition, "condition");
        Objects.requireNonNull(pid, "pid");
        Objects.requireNonNull(problem, "problem");
        Objects.requireNonNull(endings, "endings");
    }

    /** A service that is not left to operators and runs well. */
    public ServiceFacts(
            String name,
            boolean critical,
            ServiceCondition condition,
            int restarts,
            Optional<Long> pid,
            Optional<Phrase> problem) {
        this(name, critical, condition, restarts, pid, problem, false, Optional.empty());
    }
}
