package io.understudy.batch.backup;

import io.understudy.backup.cold.ColdTask;
import io.understudy.backup.cold.RunScheduler;
import io.understudy.backup.run.JobKey;
import jakarta.annotation.PostConstruct;
import jakarta.batch.api.Batchlet;
import jakarta.batch.runtime.BatchStatus;
import jakarta.batch.runtime.context.JobContext;
import jakarta.inject.Inject;

/** Base of the steps that work on one database. */
public abstract class ColdBatchlet implements Batchlet {
    @Inject private JobContext context;
    @Inject private BackupRuntime runtime;

    private RunScheduler scheduler;
    private JobKey key;
    private String jobName;

    /** The job's context belongs to the step's thread, and {@link #stop} is called on another. */
    @PostConstruct
    void resolve() {
        scheduler = runtime.service(context).cold().scheduler();
        key = BackupRuntime.key(context);
        jobName = context.getJobName();
    }

    ColdTask task() {
        return scheduler.task(key);
    }

    String execute(RunScheduler.Step step) throws Exception {
        return execute(false, step);
    }

    String execute(boolean exclusive, RunScheduler.Step step) throws Exception {
        scheduler.execute(task(), jobName, exclusive, step);
        return BatchStatus.COMPLETED.name();
    }

    @Override
    public void stop() {
        scheduler.interrupt(key);
    }
}
