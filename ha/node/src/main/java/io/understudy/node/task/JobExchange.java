package io.understudy.node.task;

import java.util.List;

/** Connects {@link ClusterJobs} to the other nodes. Thread-safe. */
public interface JobExchange {

    /** Returns the name of this node. */
    String nodeName();

    /**
     * Takes a distributed lock, which lasts while a published job has its name. Blocks for a few
     * seconds at most.
     *
     * @return false only if another node is known to hold the lock
     */
    boolean tryLock(String name);

    /** Replaces the jobs of this node, and releases the locks of ended ones. Does not block. */
    void publish(List<JobHandle> jobs);

    /** Returns the last known jobs of the other nodes. Does not block. */
    List<RunningJob> remoteJobs();
}
