package io.understudy.host.guard;

/** The guard's answer to a request to freeze an instance. */
public enum FreezeStatus {
    /** The kernel has not yet frozen every process. */
    FREEZING,
    FROZEN,
    /** It had nothing to freeze, or its processes were killed. */
    NOT_FROZEN
}
