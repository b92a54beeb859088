package io.understudy.devices.push;

/** The steps of a push, in their order. A device that does not have one is not told of it. */
public enum PushStep {
    /** Logs in and reads what the device has. */
    READ,
    /** The device sets its own way back. */
    ARM,
    /** Adds what is missing; what is there is touched after that only. */
    CHANGE,
    /** Reads again: a device that says ok and did not do it has failed. */
    READ_AGAIN,
    /** The device asks each server for a login, which is seen arriving. */
    TEST_LOGIN,
    /** A new SSH login must succeed while the first session is still open. */
    VERIFY_LOGIN,
    /** The way back is let go. */
    CONFIRM,
    /** The device saves, so that it still knows after a restart. */
    SAVE,
    /** Takes back what this push did. */
    TAKE_BACK
}
