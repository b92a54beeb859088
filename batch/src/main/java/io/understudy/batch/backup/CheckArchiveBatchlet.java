package io.understudy.batch.backup;

import io.understudy.backup.archive.BackupException;
import io.understudy.backup.cluster.ArchiveTask;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Named;

/** Reads the new archive back, and gives it its name. */
@Dependent
@Named("checkArchiveBatchlet")
public class CheckArchiveBatchlet extends ArchiveBatchlet {
    @Override
    public String process() throws BackupException {
        return execute(ArchiveTask::check);
    }
}
