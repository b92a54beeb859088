package io.understudy.batch.backup;

import io.understudy.backup.archive.BackupException;
import io.understudy.backup.cluster.ArchiveTask;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Named;

/** Deletes expired archives. */
@Dependent
@Named("pruneArchivesBatchlet")
public class PruneArchivesBatchlet extends ArchiveBatchlet {
    @Override
    public String process() throws BackupException {
        return finish(ArchiveTask::prune);
    }
}
