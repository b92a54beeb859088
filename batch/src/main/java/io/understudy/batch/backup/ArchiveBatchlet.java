package io.understudy.batch.backup;

import io.understudy.backup.archive.BackupException;
import io.understudy.backup.cluster.ArchiveJobs;
import io.understudy.backup.cluster.ClusterTask;
import io.understudy.backup.run.JobKey;
import jakarta.annotation.PostConstruct;
import jakarta.batch.api.Batchlet;
import jakarta.batch.runtime.BatchStatus;
import jakarta.batch.runtime.context.JobContext;
import jakarta.inject.Inject;

/** Base of the steps of the cluster backup jobs. */
public abstract class ArchiveBatchlet implements Batchlet {
    @Inject private JobContext context;
    @Inject private BackupRuntime runtime;

    private ArchiveJobs jobs;
    private JobKey key;

    @PostConstruct
    void resolve() {
        jobs = runtime.service(context).cluster().jobs();
        key = BackupRuntime.key(context);
    }

    <T extends ClusterTask> String execute(Class<T> type, ArchiveJobs.Step<T> step)
            throws BackupException {
        jobs.execute(key, type, step);
        return BatchStatus.COMPLETED.name();
    }

    @Override
    public void stop() {
        jobs.abort(key);
    }

    /** Runs the job's last step, and records the success. */
    <T extends ClusterTask> String finish(Class<T> type, ArchiveJobs.Step<T> step)
            throws BackupException {
        String status = execute(type, step);
        jobs.complete(key);
        return status;
    }
}
