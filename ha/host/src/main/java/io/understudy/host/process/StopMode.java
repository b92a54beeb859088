package io.understudy.host.process;

/** How something that runs is stopped. */
public enum StopMode {
    /**
     * Asked first: services by their command or SIGTERM; a database writes and gives all it has.
     */
    ORDERLY,
    /** At once: the lease is lost, or nothing depends on it any more. */
    KILL
}
