package io.understudy.core.service;

/**
 * How a service of the active node appears to clients. Headlines and availability share this rule.
 */
public enum ClientView {
    UP,
    /** It has not answered since it was started. */
    STARTING,
    DOWN,
    STOPPED_BY_HAND,
    /** It is not meant to run now. */
    IDLE;

    /** A service that runs on both nodes is never critical, but answers at the virtual address. */
    public static boolean clientsDependOn(boolean critical, boolean runsOnBoth) {
        return critical || runsOnBoth;
    }

    /**
     * Classifies what a node reports of a service.
     *
     * @param condition the name of a {@link ServiceCondition}
     */
    public static ClientView of(String condition, boolean hasProblem) {
        return switch (condition) {
            case "RUNNING" -> UP;
            case "STARTING" -> STARTING;
            case "DOWN", "FAILED" -> DOWN;
            case "STOPPED" -> hasProblem ? STOPPED_BY_HAND : IDLE;
            default -> IDLE;
        };
    }
}
