package io.understudy.batch.backup;

import jakarta.batch.api.listener.AbstractJobListener;
import jakarta.batch.runtime.context.JobContext;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.inject.Named;

/** Fails a run and releases its lock if the job has ended without its last step. */
@Dependent
@Named("archiveJobListener")
public class ArchiveJobListener extends AbstractJobListener {
    @Inject private JobContext job;
    @Inject private BackupRuntime runtime;

    @Override
    public void afterJob() {
        runtime.service(job).cluster().jobs().abort(BackupRuntime.key(job));
    }
}
