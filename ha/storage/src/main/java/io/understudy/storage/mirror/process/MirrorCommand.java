package io.understudy.storage.mirror.process;

/**
 * What a node tells its mirror's process. A line has a number, the command and its arguments,
 * separated by tabs. The reply has that number, {@link #DONE} or {@link #FAILED}, and a text. Lines
 * with the number {@link #STATUS} come unasked.
 */
public enum MirrorCommand {
    /** Milliseconds of silence, epoch, port, hosts: follows the primary there. */
    FOLLOW,
    /** Milliseconds of silence, epoch, port, hosts: becomes the primary, and listens there. */
    LEAD,
    /** File: serves the image there. */
    MOUNT,
    /** Whether flushes wait for the standby. */
    SYNCHRONOUS,
    /** Milliseconds: replies whether the standby has confirmed all writes so far. */
    CONFIRM,
    /** As {@link #CONFIRM}, after the last write. */
    FINISH,
    /** Bytes. */
    GROW,
    /** File: serves there what the image holds now. */
    SNAPSHOT,
    END_SNAPSHOT,
    /** Region: replies with its hashes. */
    HASHES;

    public static final String SEPARATOR = "\t";
    public static final String DONE = "done";
    public static final String FAILED = "failed";

    /**
     * With {@link #DONE} and a {@link MirrorStatus}, or {@link #FAILED} and why the process ends.
     */
    public static final String STATUS = "0";
}
