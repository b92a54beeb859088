package io.understudy.core.config.service;

/** How a service is run. */
public enum ServiceKind {
    /** A process that the node starts in the foreground and supervises. */
    PROCESS,
    /** A unit that systemd runs; the node starts, watches and stops it. */
    SYSTEMD,
    /** A resource agent of the Open Cluster Framework, run as it is. */
    OCF,
    /** Nothing is started; only the probe is watched. */
    PROBE,
    /**
     * The users who are homed at the instance; the presence server of the node that serves takes
     * them.
     */
    USERS,
    /** A container that Podman or Docker runs in a control group of the node. */
    CONTAINER;

    /** Returns whether something is started for such a service. */
    public boolean isStarted() {
        return this != PROBE;
    }

    /** Returns whether what is started leaves this node's process tree. */
    public boolean isOutside() {
        return this == SYSTEMD || this == OCF;
    }
}
