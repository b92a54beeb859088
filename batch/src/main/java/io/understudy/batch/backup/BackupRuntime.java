package io.understudy.batch.backup;

import io.understudy.backup.BackupService;
import io.understudy.backup.run.JobKey;
import jakarta.batch.runtime.context.JobContext;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/** Leads a job from its properties to the backups of the node that has started it. */
@ApplicationScoped
public class BackupRuntime {
    private final Map<String, BackupService> services = new ConcurrentHashMap<>();

    public void register(String node, BackupService service) {
        services.put(node, service);
    }

    public BackupService service(JobContext job) {
        return Objects.requireNonNull(
                services.get(job.getProperties().getProperty("node")),
                "this application runs without that node");
    }

    static JobKey key(JobContext job) {
        return new JobKey(
                job.getProperties().getProperty("run"),
                job.getProperties().getProperty("database"));
    }
}
