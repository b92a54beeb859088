package io.understudy.batch.backup;

import io.understudy.backup.archive.BackupException;
import io.understudy.backup.cluster.ArchiveTask;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Named;

/** Writes the archive under a temporary name. */
@Dependent
@Named("writeArchiveBatchlet")
public class WriteArchiveBatchlet extends ArchiveBatchlet {
    @Override
    public String process() throws BackupException {
        return execute(ArchiveTask::write);
    }
}
