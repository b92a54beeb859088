package io.understudy.core.recovery;

/** What came of a step. */
public enum StepOutcome {
    /** Done. */
    DONE,
    /** Failed, and certainly without effect: in particular no write was ever acknowledged. */
    FAILED,
    /**
     * Failed because the presence server did not take the instance's users; only of a start of
     * services.
     */
    USERS_NOT_TAKEN,
    /** Timed out or broke off: neither done nor undone. */
    UNKNOWN,
    /** Everything has stopped, but the standby lacks the last changes of a replicated directory. */
    FILES_NOT_COPIED,
    /** The services have stopped, but one that was working had to be killed. */
    SERVICE_KILLED
}
