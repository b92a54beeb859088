package io.understudy.batch.backup;

import io.understudy.backup.archive.BackupException;
import io.understudy.backup.cluster.ArchiveTask;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Named;

/** Reads and authenticates an archive. */
@Dependent
@Named("verifyArchiveBatchlet")
public class VerifyArchiveBatchlet extends ArchiveBatchlet {
    @Override
    public String process() throws BackupException {
        return finish(ArchiveTask::verify);
    }
}
