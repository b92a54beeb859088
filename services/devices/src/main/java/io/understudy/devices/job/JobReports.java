package io.understudy.devices.job;

import java.util.concurrent.CompletableFuture;

/** The way from a device in work to the job's book. */
interface JobReports {

    /** Returns the number of the job. */
    long job();

    /**
     * Has something written down.
     *
     * @return completes when it is on record, and fails if this node has lost the job
     */
    CompletableFuture<Void> write(JobWorker.Entry entry);
}
