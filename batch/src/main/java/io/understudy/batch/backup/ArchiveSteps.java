package io.understudy.batch.backup;

import io.understudy.backup.archive.BackupException;
import io.understudy.backup.cluster.ArchiveTask;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Named;

/** The steps of the cluster backup jobs, under the names that the job XML uses. */
public final class ArchiveSteps {

    private ArchiveSteps() {}

    /** Writes the archive under a temporary name. */
    @Dependent
    @Named("writeArchiveBatchlet")
    public static class WriteArchiveBatchlet extends ArchiveBatchlet {
        @Override
        public String process() throws BackupException {
            return execute(ArchiveTask::write);
        }
    }

    /** Reads the new archive back, and gives it its name. */
    @Dependent
    @Named("checkArchiveBatchlet")
    public static class CheckArchiveBatchlet extends ArchiveBatchlet {
        @Override
        public String process() throws BackupException {
            return execute(ArchiveTask::check);
        }
    }

    /** Deletes expired archives. */
    @Dependent
    @Named("pruneArchivesBatchlet")
    public static class PruneArchivesBatchlet extends ArchiveBatchlet {
        @Override
        public String process() throws BackupException {
            return finish(ArchiveTask::prune);
        }
    }

    /** Reads and authenticates an archive. */
    @Dependent
    @Named("verifyArchiveBatchlet")
    public static class VerifyArchiveBatchlet extends ArchiveBatchlet {
        @Override
        public String process() throws BackupException {
            return finish(ArchiveTask::verify);
        }
    }
}
