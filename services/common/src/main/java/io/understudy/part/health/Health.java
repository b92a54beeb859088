package io.understudy.part.health;

import java.util.Arrays;
import java.util.List;

/**
 * The result of a built-in service's check of itself.
 *
 * @param problem the key of a text in the node's bundle; empty if there is no problem
 * @param values for the placeholders of that text
 */
public record Health(Status status, String problem, List<String> values) {

    /** Clients are served. */
    public static final Health HEALTHY = new Health(Status.HEALTHY, "", List.of());

    /** What the result means to the node. */
    public enum Status {
        /** The process is initializing. It is restarted if that exceeds {@code start-limit}. */
        STARTING,
        /** It has started, and waits for something that it needs, such as its database. */
        WAITING,
        HEALTHY,
        /** Clients are served, but something needs attention. */
        DEGRADED,
        /** Clients are served, but the other node's service is out of reach. */
        PEER_UNREACHABLE,
        /** Clients are not served, and a restart would not change that. */
        BLOCKED,
        /** Clients are not served; a restart may help. */
        HUNG
    }

    /**
     * Returns the result for stored secrets, of which the key cannot decrypt {@code unreadable}.
     */
    public static Health ofSecrets(Object keyFile, int unreadable, int total) {
        if (unreadable == 0) {
            return HEALTHY;
        }
        return unreadable == total
                ? of(Status.BLOCKED, "heard.health-bad-key", keyFile)
                : of(Status.DEGRADED, "heard.health-some-secrets", keyFile, unreadable);
    }

    /** Returns this result if it has a problem, else the other one. */
    public Health or(Health other) {
        return status == Status.HEALTHY ? other : this;
    }

    /** Returns a result with a problem. */
    public static Health of(Status status, String problem, Object... values) {
        return new Health(status, problem, Arrays.stream(values).map(String::valueOf).toList());
    }
}
