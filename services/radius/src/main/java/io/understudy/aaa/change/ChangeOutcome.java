package io.understudy.aaa.change;

/** How an order on a session ended. */
public enum ChangeOutcome {
    /** The device has done it. */
    DONE,
    /** The device has no such session any more; it is ended in the database too. */
    GONE,
    /** The session had ended before. */
    ENDED_BEFORE,
    /** The device will not; the cause says why. */
    REFUSED,
    /** The device does not answer. */
    SILENT,
    /** No device of that address is known here, or it has no secret. */
    UNKNOWN_DEVICE,
    /** There is no such session. */
    UNKNOWN_SESSION,
    /** The change that is wanted is not understood. */
    NOT_UNDERSTOOD,
    /** No server has carried it out within a minute. */
    LATE
}
