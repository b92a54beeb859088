package io.understudy.backup;

import io.understudy.backup.cluster.ClusterBackupService;
import io.understudy.backup.cold.ColdBackupService;
import io.understudy.node.access.NodeAccess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** All backups of one node, and their periodic upkeep. */
public final class BackupService implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(BackupService.class.getName());
    private static final long CLUSTER_SECONDS = 20;
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(10);

    private final ColdBackupService cold;
    private final ClusterBackupService cluster;
    private final List<Future<?>> timers = new ArrayList<>();
    private boolean coldStarted;
    private boolean closed;

    public BackupService(ColdBackupService cold, ClusterBackupService cluster) {
        this.cold = cold;
        this.cluster = cluster;
    }

    /** Begins the upkeep and the health checks. */
    public synchronized void start(
            NodeAccess node, ScheduledExecutorService timer, Executor threads) {
        timers.add(
                timer.scheduleWithFixedDelay(
                        () -> guarded(cluster::tick),
                        CLUSTER_SECONDS,
                        CLUSTER_SECONDS,
                        TimeUnit.SECONDS));
        node.whenConfigured(() -> guarded(() -> threads.execute(() -> startCold(timer))));
        startCold(timer);
        node.useForRehearsals(cluster::compareAndWait);
        node.checks().register("database-backups", CHECK_INTERVAL, cold::faults);
        node.checks().register("cluster-backups", CHECK_INTERVAL, cluster::faults);
    }

    /** A node without cold databases does not wake for them. */
    private synchronized void startCold(ScheduledExecutorService timer) {
        if (!coldStarted && !closed && cold.isNeeded()) {
            coldStarted = true;
            timers.add(
                    timer.scheduleWithFixedDelay(
                            () -> guarded(cold::tick), 2, 1, TimeUnit.SECONDS));
        }
    }

    /** A timer would not call again after an exception. */
    private static void guarded(Runnable work) {
        try {
            work.run();
        } catch (RejectedExecutionException stopping) {
            LOG.log(System.Logger.Level.DEBUG, "the application is stopping", stopping);
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.ERROR, "the periodic backup check failed", e);
        }
    }

    public ColdBackupService cold() {
        return cold;
    }

    public ClusterBackupService cluster() {
        return cluster;
    }

    @Override
    public synchronized void close() {
        closed = true;
        timers.forEach(timer -> timer.cancel(false));
        cold.close();
        cluster.close();
    }
}
