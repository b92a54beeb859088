package io.understudy.node.task;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Keeps two nodes from starting the same job, and lists the running jobs of all nodes.
 *
 * <p>The locks are advisory. Without Hazelcast, or during a partition, they exclude only jobs of
 * this node, so a job must protect its data by other means, such as a transaction.
 */
public class ClusterJobs {

    private static final Duration MAX_WAIT = Duration.ofSeconds(3);
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(100);

    private final Clock clock = Clock.systemUTC();
    private final Set<String> localLocks = ConcurrentHashMap.newKeySet();
    private final List<JobHandle> localJobs = new CopyOnWriteArrayList<>();
    private volatile Optional<JobExchange> exchange = Optional.empty();

    /** Shares locks and progress with the other nodes from now on. */
    public void connect(JobExchange connected) {
        exchange = Optional.of(connected);
        publish();
    }

    /**
     * Starts a job unless one of this kind and subject is running. Blocks for a few seconds at
     * most.
     *
     * @param kind such as {@code import}; the console shows the text {@code jobkind.KIND}
     * @param subject what it works on; shown to every user who may see the status
     * @return a handle that the caller must close; empty if the lock is held
     */
    public Optional<JobHandle> tryLock(String kind, String subject) {
        JobHandle job = new JobHandle(kind, subject, true, now(), this::remove);
        if (!localLocks.add(job.lockName())) {
            return Optional.empty();
        }
        // Published first, because the exchange releases every lock that has no job.
        add(job);
        if (exchange.map(nodes -> nodes.tryLock(job.lockName())).orElse(true)) {
            return Optional.of(job);
        }
        job.close();
        return Optional.empty();
    }

    /**
     * Waits a few seconds for the lock of short work that must run in any case, and then lists it
     * with or without the lock.
     */
    public JobHandle takeTurn(String kind) {
        long deadline = System.nanoTime() + MAX_WAIT.toNanos();
        Optional<JobHandle> lock = tryLock(kind, "");
        while (lock.isEmpty()
                && System.nanoTime() - deadline < 0
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(RETRY_INTERVAL.toNanos());
            lock = tryLock(kind, "");
        }
        return lock.orElseGet(() -> track(kind, ""));
    }

    /** Lists a job that needs no lock, until the caller closes the handle. Does not block. */
    public JobHandle track(String kind, String subject) {
        JobHandle job = new JobHandle(kind, subject, false, now(), this::remove);
        add(job);
        return job;
    }

    /** Returns the running jobs of all nodes, oldest first. Does not block. */
    public List<RunningJob> running() {
        String node = exchange.map(JobExchange::nodeName).orElse("local");
        return Stream.concat(
                        localJobs.stream().map(job -> job.view(node)),
                        exchange.stream().flatMap(nodes -> nodes.remoteJobs().stream()))
                .sorted(Comparator.comparing(RunningJob::since))
                .toList();
    }

    /** Returns the job that holds a lock; empty if there is none, or it is not published yet. */
    public Optional<RunningJob> holder(String kind, String subject) {
        return running().stream()
                .filter(RunningJob::exclusive)
                .filter(job -> job.kind().equals(kind) && job.subject().equals(subject))
                .findFirst();
    }

    private Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.SECONDS);
    }

    private void add(JobHandle job) {
        localJobs.add(job);
        publish();
    }

    private void remove(JobHandle job) {
        if (localJobs.remove(job)) {
            if (job.exclusive()) {
                localLocks.remove(job.lockName());
            }
            publish();
        }
    }

    /** Synchronized, so that an older list never replaces a newer one. */
    private synchronized void publish() {
        exchange.ifPresent(nodes -> nodes.publish(List.copyOf(localJobs)));
    }
}
