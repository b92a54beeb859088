package io.understudy.node.access;

/**
 * A lock among the nodes for work that should be done once in the cluster and does no harm if it is
 * done twice. It is no lease: nodes that do not reach each other both get it.
 */
public interface WorkLock {

    /**
     * Runs {@code work} on this thread, after the same work of another node where that is known.
     * Waits a few seconds at most, and runs it whatever has become of the lock: the work itself
     * looks whether it is still due.
     *
     * @param name of the work, the same on all nodes; crosses the network unencrypted
     */
    void hold(String name, Runnable work);
}
