package io.understudy.storage.replica;

/**
 * How a stop went. The database does not run in any case.
 *
 * @param orderly whether it ended by itself, with everything written
 * @param primary whether it ended in order as a primary
 * @param standbyHasAll whether the standby was seen to have on disk all that this primary ever
 *     wrote, the last record included; false also for anything that was not a running primary
 * @param position where it ended (timeline and log position), for people
 */
public record StopResult(
        boolean orderly, boolean primary, boolean standbyHasAll, String position) {}
