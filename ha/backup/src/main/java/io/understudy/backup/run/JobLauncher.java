package io.understudy.backup.run;

/** The batch runtime. Any thread may call it; no method waits for a job. */
public interface JobLauncher {

    /**
     * Restarts the job's last execution at its failed step, or else starts a new one.
     *
     * @param resumed whether an earlier process of this node may have left an execution
     */
    void launch(Job job, JobKey key, boolean resumed);

    /** Returns whether a job is running. A failed one does for a moment after its step. */
    boolean isRunning(JobKey key);

    /** Returns whether jobs were launched, and none of them is running. */
    boolean hasEnded(JobKey key);

    /** Asks the running jobs to stop. */
    void stop(JobKey key);

    /** Abandons the executions that have ended, so that nobody restarts them. */
    void abandon(JobKey key);
}
