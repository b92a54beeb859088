package io.understudy.backup.run;

/** The Jakarta Batch jobs. Each has its steps in batch/src/main/resources/META-INF/batch-jobs. */
public enum Job {
    BACKUP("backup"),
    TRANSFER("transfer"),
    RESTORE("restore"),
    ROLLBACK("rollback"),
    VERIFY("verify"),
    CLUSTER_BACKUP("cluster-backup"),
    CLUSTER_BACKUP_VERIFY("cluster-backup-verify"),
    CLUSTER_BACKUP_UPLOAD("cluster-backup-upload"),
    CLUSTER_BACKUP_DRILL("cluster-backup-drill"),
    DATABASE_RESTORE("database-restore"),
    DATABASE_REPLACE("database-replace"),
    CONTENT_CHECK("content-check");

    private final String jobName;

    Job(String jobName) {
        this.jobName = jobName;
    }

    /** Returns the name of the job and of its XML file. */
    public String jobName() {
        return jobName;
    }
}
