package io.understudy.batch.cluster;

import io.understudy.cluster.backup.ArchiveKey;
import io.understudy.ejb.RecoveryManager;
import io.understudy.ejb.RunningNode;
import io.understudy.ejb.grid.ClusterJobs;
import io.understudy.node.access.NodeAccess;
import io.understudy.node.backup.ClusterBackupProvider;
import io.understudy.node.backup.ClusterBackups;
import io.understudy.node.face.RefusedException;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.batch.runtime.BatchRuntime;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.DependsOn;
import jakarta.ejb.EJB;
import jakarta.ejb.Local;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.enterprise.concurrent.ContextService;
import jakarta.enterprise.concurrent.ManagedScheduledExecutorService;
import jakarta.inject.Inject;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/** Runs the cluster backups of this node for as long as the application runs. */
@Singleton
@Startup
@DependsOn("RecoveryManager")
@Local(ClusterBackupProvider.class)
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionManagement(TransactionManagementType.BEAN)
public class ClusterBackupManager implements ClusterBackupProvider {

    private static final System.Logger LOG = System.getLogger(ClusterBackupManager.class.getName());
    private static final long TICK_SECONDS = 20;

    @EJB private RunningNode source;
    @Inject private ClusterJobs locks;
    @Inject private ClusterBackupRuntime runtime;
    @Resource private ManagedScheduledExecutorService threads;
    @Resource private ContextService contexts;

    private volatile ClusterBackupService service;
    private volatile ScheduledFuture<?> ticks;

    @PostConstruct
    void start() {
        source.access().ifPresent(this::open);
    }

    private void open(NodeAccess node) {
        // The batch runtime finds a job only in the context of this module.
        Executor inContext =
                contexts.createContextualProxy((Executor) Runnable::run, Executor.class);
        service =
                new ClusterBackupService(
                        node,
                        Path.of(System.getProperty(RecoveryManager.FILE)),
                        Path.of(System.getProperty(RecoveryManager.SECRET)),
                        locks,
                        (job, run) ->
                                threads.execute(() -> inContext.execute(() -> launch(job, run))),
                        ArchiveKey::create);
        runtime.open(service.jobs());
        ticks =
                threads.scheduleWithFixedDelay(
                        this::tick, TICK_SECONDS, TICK_SECONDS, TimeUnit.SECONDS);
    }

    /** The batch repository gets only the run's ID, never the passphrase. */
    private void launch(String job, String run) {
        Properties parameters = new Properties();
        parameters.setProperty("run", run);
        try {
            BatchRuntime.getJobOperator().start(job, parameters);
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.ERROR, "the job " + job + " cannot be started", e);
            service.jobs().abort(run);
        }
    }

    private void tick() {
        try {
            service.tick();
        } catch (RefusedException locked) {
            LOG.log(System.Logger.Level.DEBUG, "the scheduled backup waits for another", locked);
        } catch (RuntimeException e) {
            // The executor would not call again.
            LOG.log(System.Logger.Level.ERROR, "the backup schedule cannot be checked", e);
        }
    }

    @PreDestroy
    void stop() {
        if (ticks != null) {
            ticks.cancel(false);
            service.close();
        }
    }

    @Override
    public Optional<ClusterBackups> backups() {
        return Optional.ofNullable(service);
    }
}
