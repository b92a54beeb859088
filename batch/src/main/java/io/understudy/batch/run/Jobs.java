package io.understudy.batch.run;

import jakarta.batch.operations.BatchRuntimeException;
import jakarta.batch.operations.JobOperator;
import jakarta.batch.runtime.BatchRuntime;
import jakarta.batch.runtime.BatchStatus;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Properties;

/**
 * The jobs of the batch runtime: one execution for each database, tied together by their run. To be
 * called on the container's threads.
 */
final class Jobs {

    /** A job and the name of its XML under META-INF/batch-jobs. */
    enum Job {
        /** Dumps a database into a set. */
        BACKUP("backup"),
        /** Sends a set to the standby and waits until it is restored there. */
        SEND("transfer"),
        /** Loads a set beside the live database, checks it and puts it in its place. */
        RESTORE("restore"),
        /** Loads a set into a scratch database, counts and checks it. */
        VERIFY("verify");

        private final String file;

        Job(String file) {
            this.file = file;
        }

        /**
         * Returns the key under which a run stores this job's executions. The runtime restarts an
         * execution with the XML that it began with, so raise the number when steps or batchlet
         * names change: older executions then start afresh.
         */
        String executionKey() {
            return name() + ".2";
        }
    }

    private static final System.Logger LOG = System.getLogger(Jobs.class.getName());

    /**
     * Starts a job, or goes on with its newest execution if there was one: from its checkpoint, and
     * without the steps that were completed.
     */
    void start(Job job, CopyRun run, RunPart part) {
        Properties parameters = new Properties();
        parameters.setProperty("run", run.id());
        parameters.setProperty("database", part.database());
        JobOperator operator = BatchRuntime.getJobOperator();
        long execution =
                run.execution(job.executionKey(), part.database())
                        .flatMap(before -> restarted(operator, job, before, parameters))
                        .orElseGet(() -> operator.start(job.file, parameters));
        run.execution(job.executionKey(), part.database(), execution);
    }

    /**
     * The runtime refuses to restart what it has forgotten, or what ended well: then begin anew.
     */
    private static Optional<Long> restarted(
            JobOperator operator, Job job, long before, Properties parameters) {
        try {
            return Optional.of(operator.restart(before, parameters));
        } catch (BatchRuntimeException e) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "job {0}, execution {1} restarts: {2}",
                    job.file,
                    before,
                    e.getMessage());
            return Optional.empty();
        }
    }

    /** Returns whether jobs were started for a part, and none of them runs any more. */
    boolean ended(CopyRun run, RunPart part) {
        return !run.startedHere(part.database()).isEmpty() && !running(run, part);
    }

    /**
     * Returns whether a job of a part runs. One that has failed does for a moment longer, and could
     * not be restarted: the runtime would be asked to begin a second one beside it.
     */
    boolean running(CopyRun run, RunPart part) {
        return run.startedHere(part.database()).stream().anyMatch(Jobs::runs);
    }

    private static boolean runs(long execution) {
        return switch (status(execution)) {
            case STARTING, STARTED, STOPPING -> true;
            case STOPPED, FAILED, COMPLETED, ABANDONED -> false;
        };
    }

    /** An execution that the runtime has forgotten counts as abandoned. */
    private static BatchStatus status(long execution) {
        try {
            return BatchRuntime.getJobOperator().getJobExecution(execution).getBatchStatus();
        } catch (BatchRuntimeException forgotten) {
            LOG.log(System.Logger.Level.DEBUG, "execution " + execution + " is unknown", forgotten);
            return BatchStatus.ABANDONED;
        }
    }

    /**
     * Abandons executions that were stopped or failed and whose run has ended: nobody goes on with
     * them, and the runtime's own tools must not either.
     */
    void abandonEnded(Collection<CopyRun> runs) {
        for (CopyRun run : runs) {
            for (RunPart part : run.ended() ? run.parts() : List.<RunPart>of()) {
                for (long execution : run.startedHere(part.database())) {
                    if (!runs(execution)) {
                        abandon(execution);
                        run.forget(execution);
                    }
                }
            }
        }
    }

    private static void abandon(long execution) {
        BatchStatus status = status(execution);
        if (status != BatchStatus.STOPPED && status != BatchStatus.FAILED) {
            return;
        }
        try {
            BatchRuntime.getJobOperator().abandon(execution);
        } catch (BatchRuntimeException e) {
            LOG.log(System.Logger.Level.INFO, "execution " + execution + " is not abandoned", e);
        }
    }

    /** Has an execution stopped, if it runs; returns at once. */
    void stop(Job job, CopyRun run, RunPart part) {
        Optional<Long> execution = run.execution(job.executionKey(), part.database());
        try {
            execution.ifPresent(BatchRuntime.getJobOperator()::stop);
        } catch (BatchRuntimeException notRunning) {
            LOG.log(
                    System.Logger.Level.DEBUG,
                    job + " of " + part.database() + " does not run",
                    notRunning);
        }
    }
}
