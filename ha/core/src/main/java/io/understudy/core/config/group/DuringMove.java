package io.understudy.core.config.group;

/** The answer to a new TCP connection while an instance moves or a service restarts. */
public enum DuringMove {
    /** None, so that the client waits. */
    HOLD,
    /** A refusal, so that the client tries its next server. */
    REFUSE
}
