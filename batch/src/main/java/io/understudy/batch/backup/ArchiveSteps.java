package io.understudy.batch.backup;

import io.understudy.backup.archive.BackupException;
import io.understudy.backup.cluster.ArchiveTask;
import io.understudy.backup.cluster.CompareTask;
import io.understudy.backup.cluster.ReplaceTask;
import io.understudy.backup.cluster.RestoreTask;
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
            return execute(ArchiveTask.class, ArchiveTask::write);
        }
    }

    /** Reads the new archive back, and gives it its name. */
    @Dependent
    @Named("checkArchiveBatchlet")
    public static class CheckArchiveBatchlet extends ArchiveBatchlet {
        @Override
        public String process() throws BackupException {
            return execute(ArchiveTask.class, ArchiveTask::check);
        }
    }

    /** Deletes expired archives. */
    @Dependent
    @Named("pruneArchivesBatchlet")
    public static class PruneArchivesBatchlet extends ArchiveBatchlet {
        @Override
        public String process() throws BackupException {
            return execute(ArchiveTask.class, ArchiveTask::prune);
        }
    }

    /** Reads and authenticates an archive. */
    @Dependent
    @Named("verifyArchiveBatchlet")
    public static class VerifyArchiveBatchlet extends ArchiveBatchlet {
        @Override
        public String process() throws BackupException {
            return finish(ArchiveTask.class, ArchiveTask::verify);
        }
    }

    /** Copies the archive off site. */
    @Dependent
    @Named("uploadArchiveBatchlet")
    public static class UploadArchiveBatchlet extends ArchiveBatchlet {
        @Override
        public String process() throws BackupException {
            return execute(ArchiveTask.class, ArchiveTask::upload);
        }
    }

    /** Deletes what has expired off site, and the log that no archive needs. */
    @Dependent
    @Named("expireArchivesBatchlet")
    public static class ExpireArchivesBatchlet extends ArchiveBatchlet {
        @Override
        public String process() throws BackupException {
            return finish(ArchiveTask.class, ArchiveTask::expire);
        }
    }

    /** Unpacks databases beside the live ones, and fetches their log. */
    @Dependent
    @Named("fetchDatabasesBatchlet")
    public static class FetchDatabasesBatchlet extends ArchiveBatchlet {
        @Override
        public String process() throws BackupException {
            return execute(RestoreTask.class, RestoreTask::fetch);
        }
    }

    /** Replays the log. */
    @Dependent
    @Named("replayLogBatchlet")
    public static class ReplayLogBatchlet extends ArchiveBatchlet {
        @Override
        public String process() throws BackupException {
            return execute(RestoreTask.class, RestoreTask::replay);
        }
    }

    /** Starts a server on the restored database. */
    @Dependent
    @Named("openDatabaseBatchlet")
    public static class OpenDatabaseBatchlet extends ArchiveBatchlet {
        @Override
        public String process() throws BackupException {
            return finish(RestoreTask.class, RestoreTask::open);
        }
    }

    /** Reads the restored databases, and deletes them. */
    @Dependent
    @Named("checkDatabasesBatchlet")
    public static class CheckDatabasesBatchlet extends ArchiveBatchlet {
        @Override
        public String process() throws BackupException {
            return finish(RestoreTask.class, RestoreTask::check);
        }
    }

    /** Puts the restored database in the place of the live one. */
    @Dependent
    @Named("replaceDatabaseBatchlet")
    public static class ReplaceDatabaseBatchlet extends ArchiveBatchlet {
        @Override
        public String process() throws BackupException {
            return execute(ReplaceTask.class, ReplaceTask::swap);
        }
    }

    /** Waits until the instance serves again. */
    @Dependent
    @Named("awaitServedBatchlet")
    public static class AwaitServedBatchlet extends ArchiveBatchlet {
        @Override
        public String process() throws BackupException {
            return finish(ReplaceTask.class, ReplaceTask::awaitServed);
        }
    }

    /** Compares the standby with this node. */
    @Dependent
    @Named("compareContentsBatchlet")
    public static class CompareContentsBatchlet extends ArchiveBatchlet {
        @Override
        public String process() throws BackupException {
            return finish(CompareTask.class, CompareTask::compare);
        }
    }
}
