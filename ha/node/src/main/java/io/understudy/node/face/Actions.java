package io.understudy.node.face;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.view.FileSyncView;
import io.understudy.core.view.OperationView;
import io.understudy.core.view.SetAsideView;
import java.util.Locale;
import java.util.Optional;

/** Operators' requests to instances, and to the node as a whole. */
public interface Actions {

    /**
     * Begins what an operator asks for and returns at once; {@link #operation} tells how it gets
     * on. Forwarded to the node that must act. Who asked and why becomes an event.
     *
     * @return the operation, running or already ended
     * @throws RefusedException if it is not possible now; nothing was done
     */
    OperationView submit(OperatorCommand command) throws RefusedException;

    /** Returns the set-aside database copies of both nodes; waits a few seconds at most. */
    SetAsideView setAsideCopies(InstanceName instance) throws RefusedException;

    /**
     * Deletes a set-aside copy, on whichever node it is, and returns what it was.
     *
     * @throws RefusedException if it is unknown or in use, or its node does not answer
     */
    SetAsideView.SetAsideCopy dropSetAside(InstanceName instance, String id)
            throws RefusedException;

    /**
     * Starts a round of each replicated directory on the active node; waits a few seconds at most.
     *
     * @throws RefusedException if nothing is replicated, or no node is active
     */
    FileSyncView syncFiles(InstanceName instance) throws RefusedException;

    /** Returns how an operation gets on; empty for one that this node does not remember. */
    Optional<OperationView> operation(String id, Locale locale);

    /**
     * Begins an orderly stop of this node and returns at once: instances served here are parked
     * (nobody takes over), or handed to their peer first.
     *
     * @param handOver whether the peer takes over
     * @param by who asked, for the event log
     * @throws RefusedException if it is not possible now; nothing was done
     */
    void stopNode(boolean handOver, String by);

    /** Begins the stop for a shutdown of the host, which hands over whatever it can. */
    void stopForShutdown(String by);
}
