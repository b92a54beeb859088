package io.understudy.ejb.imports;

import io.understudy.ejb.management.BuiltInService;
import io.understudy.node.task.ClusterJobs;
import io.understudy.node.task.JobHandle;
import io.understudy.part.control.ServiceException;
import io.understudy.part.control.ServiceException.Kind;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Limits the import jobs of this node, and remembers the most recent ones. */
@ApplicationScoped
public class ImportJobRegistry {

    static final int MAX_RUNNING = 3;

    private static final int MAX_REMEMBERED = 50;

    /** Lets small imports that arrive together take turns. */
    private static final long QUEUE_SECONDS = 3;

    private static final String LOCK = "import";

    private final Semaphore slots = new Semaphore(MAX_RUNNING, true);
    private final Map<BuiltInService, Semaphore> writers = new ConcurrentHashMap<>();
    private final Map<String, ImportJob> jobs = new LinkedHashMap<>();

    @Inject private ClusterJobs cluster;

    /** Creates a job, which occupies a slot until it ends. */
    public ImportJob create(BuiltInService service, ImportRequest request) throws ServiceException {
        if (!acquire(slots)) {
            throw new ServiceException(Kind.IMPORT_BUSY, "import-too-many", MAX_RUNNING);
        }
        ImportJob job = new ImportJob(service, request);
        job.own(slots::release);
        // A job checks its own deadline. This frees the slot if the batch runtime has lost the job.
        job.completion()
                .toCompletableFuture()
                .orTimeout(ImportJob.TIME_LIMIT.toMinutes() + 1, TimeUnit.MINUTES)
                .exceptionally(late -> new ImportJob.Result(null, job.fail(ImportJob.timeout())));
        remember(job);
        return job;
    }

    /** Takes the service's cluster-wide import lock for a job, and publishes the job's progress. */
    public void lock(ImportJob job) throws ServiceException {
        String subject = job.service().daemon();
        Semaphore writer = writers.computeIfAbsent(job.service(), any -> new Semaphore(1, true));
        if (!acquire(writer)) {
            throw locked(subject);
        }
        job.own(writer::release);
        JobHandle handle = cluster.tryLock(LOCK, subject).orElseThrow(() -> locked(subject));
        job.own(handle::close);
        handle.progress(() -> job.progress().done(), () -> job.progress().total());
    }

    private ServiceException locked(String subject) {
        return cluster.holder(LOCK, subject)
                .map(
                        holder ->
                                new ServiceException(
                                        Kind.IMPORT_BUSY,
                                        "import-running-on",
                                        subject,
                                        holder.node(),
                                        holder.since()))
                .orElseGet(() -> new ServiceException(Kind.IMPORT_BUSY, "import-running", subject));
    }

    private static boolean acquire(Semaphore permits) {
        try {
            return permits.tryAcquire(QUEUE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private synchronized void remember(ImportJob job) {
        if (jobs.size() >= MAX_REMEMBERED) {
            jobs.values().stream()
                    .filter(old -> old.result().isPresent())
                    .findFirst()
                    .ifPresent(old -> jobs.remove(old.id()));
        }
        jobs.put(job.id(), job);
    }

    public synchronized Optional<ImportJob> find(String id) {
        return Optional.ofNullable(jobs.get(id));
    }

    @PreDestroy
    synchronized void stopAll() {
        jobs.values().forEach(ImportJob::stop);
    }
}
