package io.understudy.backup.run;

import java.util.Optional;

/** The cluster's list of running jobs, and the locks that keep two nodes from starting the same. */
public interface JobLocks {

    /** Takes the job off the list and releases its lock. */
    interface Entry extends AutoCloseable {
        @Override
        void close();
    }

    /** A job that holds a lock, on any node. */
    record Holder(String node, String since, long done) {}

    /**
     * Lists a job with its part's progress. Empty if another holds the lock; waits seconds at most.
     */
    Optional<Entry> tryLock(String kind, String subject, RunPart progress);

    /** Lists a job that needs no lock. */
    Entry track(String kind, String subject, RunPart progress);

    Optional<Holder> holder(String kind, String subject);
}
