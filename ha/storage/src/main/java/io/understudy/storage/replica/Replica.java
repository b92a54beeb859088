package io.understudy.storage.replica;

import io.understudy.core.database.DatabaseFacts;
import io.understudy.core.database.ReplicationMode;
import io.understudy.core.lease.Epoch;
import io.understudy.core.view.SplitReport.SplitDatabase;
import io.understudy.core.view.SplitsView.SplitCopy;
import io.understudy.host.process.StopMode;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;

/**
 * One copy of a database or of the mirror of an instance, on this node. Methods block, each within
 * its limit, and may be called by several threads; commands follow one another, {@link #observe}
 * waits for none of them. Every command is idempotent: it may be repeated after any failure or
 * crash. Every command carries the epoch of the tenure on whose behalf it acts; the copy records
 * the latest on disk before it obeys and refuses an older one ({@link StaleEpochException}).
 */
public interface Replica extends AutoCloseable {

    /** Returns what is observed now; takes at most about a second and never fails. */
    DatabaseFacts observe();

    /**
     * Makes this copy the primary. A running standby is promoted; a stopped copy is started. Cuts
     * short a {@link #standby} in progress.
     *
     * @param mode in effect before the first write can be acknowledged
     * @param create whether a new, empty database may be made if this node has never had a copy.
     *     With a trace of a former copy, or without {@code create}, a missing copy is a failure.
     * @param limit how long it may take
     */
    void primary(Epoch epoch, ReplicationMode mode, boolean create, Duration limit)
            throws DatabaseException, InterruptedException;

    /**
     * After a failed {@link #primary}: returns true if this copy has certainly accepted no write in
     * that epoch, and makes sure that it will not.
     */
    boolean abortPromotion(Epoch epoch) throws DatabaseException, IOException, InterruptedException;

    /** Returns what compares this copy's log with the other's. */
    CopyHistory history();

    /**
     * Returns why this standby could not serve, if the primary cannot see that by itself. As of the
     * last {@link #observe}; does not block.
     */
    default Optional<Phrase> standbyFault() {
        return Optional.empty();
    }

    /** Returns a new view of the other node's standby; the caller closes it. */
    StandbyProgress standbyProgress();

    /**
     * Makes this copy follow the other node's primary; returns when it streams from it. A copy that
     * can follow as it is does so; otherwise it is made anew from the primary, and what may hold
     * something that the primary lacks is set aside first, never overwritten. A copy that only its
     * settings or its host keep from starting stays as it is, and the call fails.
     *
     * @param limit how long it may take without any progress
     * @param progress hears of copying
     */
    StandbyResult standby(Epoch epoch, Upstream upstream, Duration limit, Progress progress)
            throws DatabaseException, InterruptedException;

    /** Makes the next {@link #standby} rebuild the copy even if it could follow; does not block. */
    void requestRebuild();

    /**
     * Changes how this primary treats its standby; returns when that is in effect. With {@link
     * ReplicationMode#SYNCHRONOUS} it is so only when the standby has on disk everything that was
     * acknowledged before, so that on return nothing acknowledged is on one side alone; if that
     * cannot be had within {@code limit} the former mode is restored and the call fails.
     */
    void replicate(Epoch epoch, ReplicationMode mode, Duration limit)
            throws DatabaseException, InterruptedException;

    /**
     * The other node is another one now, or there is none any more. A running primary lets the new
     * one in and keeps nothing for a former one; anything else learns of it at its next start.
     */
    void partnerChanged() throws DatabaseException, InterruptedException;

    /**
     * A path to the other node is lost or carries again. A standby streams by the first of {@code
     * upstream}'s addresses from now on, and is without its stream for a moment if that is another
     * one than before; a primary lets the other node in from all of them. Does nothing to a copy
     * that does not run.
     *
     * @param upstream the other node
     * @param lost the other node's address on the path that is lost: what came from there is ended
     */
    void pathsChanged(Upstream upstream, Optional<String> lost)
            throws DatabaseException, InterruptedException;

    /**
     * Notes on disk that the very first copy is to be made here, so that a later life of this node
     * makes it if this one does not get that far. Does nothing where there is or was a copy.
     */
    void expectCreation() throws IOException;

    /**
     * Leaves with a stopped copy what a human needs to start it by itself, without Understudy. The
     * copy's directory may be renamed afterwards. Does nothing where there is no copy. An adopted
     * server is released.
     *
     * @param served whether this node was the active one when the instance was removed
     */
    void leaveBehind(boolean served) throws DatabaseException, InterruptedException;

    /**
     * Does for an orderly stop what can be done while clients still work, so that the {@link #stop}
     * that follows is short. Nothing where this is no running primary; what does not succeed is
     * done by the stop.
     *
     * @param limit how long it may take
     */
    void prepareStop(Epoch epoch, Duration limit) throws DatabaseException, InterruptedException;

    /**
     * Stops the database; on return none of its processes runs. Cuts short any other command in
     * progress.
     *
     * @param limit how long an orderly stop may take before it is killed
     */
    StopResult stop(Epoch epoch, StopMode mode, Duration limit)
            throws DatabaseException, InterruptedException;

    /**
     * Compares a copy that was set aside with the primary, on whichever node that runs; one at a
     * time.
     */
    SplitDatabase compareSetAside(SplitCopy copy, DifferenceSink sink)
            throws IOException, SQLException, InterruptedException;

    /** Opens this copy for the content check; the caller closes it. */
    Contents contents();

    /** Ends connections and, at once, the database's processes. */
    @Override
    void close();
}
