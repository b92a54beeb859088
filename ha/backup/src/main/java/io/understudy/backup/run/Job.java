package io.understudy.backup.run;

/** The Jakarta Batch jobs. Each has its steps in batch/src/main/resources/META-INF/batch-jobs. */
public enum Job {
    BACKUP("backup"),
    TRANSFER("transfer"),
    RESTORE("restore"),
    ROLLBACK("rollback"),
    VERIFY("verify"),
    CLUSTER_BACKUP("cluster-backup"),
    CLUSTER_BACKUP_VERIFY("cluster-backup-verify");

    private final String jobName;

    Job(String jobName) {
        this.jobName = jobName;
    }

    /** Returns the name of the job and of its XML file. */
    public String jobName() {
        return jobName;
    }
}
