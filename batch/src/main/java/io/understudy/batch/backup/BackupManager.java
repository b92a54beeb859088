package io.understudy.batch.backup;

import io.understudy.backup.BackupService;
import io.understudy.backup.api.BackupProvider;
import io.understudy.backup.api.ClusterBackups;
import io.understudy.backup.api.CopyControl;
import io.understudy.backup.archive.ArchiveKey;
import io.understudy.backup.cluster.ClusterBackupService;
import io.understudy.backup.cold.ColdBackupService;
import io.understudy.backup.run.JobLauncher;
import io.understudy.backup.run.JobPlatform;
import io.understudy.ejb.RecoveryManager;
import io.understudy.ejb.RunningNode;
import io.understudy.node.access.NodeAccess;
import io.understudy.node.task.ClusterJobs;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.DependsOn;
import jakarta.ejb.EJB;
import jakarta.ejb.Local;
import jakarta.ejb.LocalBean;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.enterprise.concurrent.ContextService;
import jakarta.enterprise.concurrent.ManagedScheduledExecutorService;
import jakarta.inject.Inject;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Executor;

/** Runs the backups of this node for as long as the application runs. */
@Singleton
@Startup
@DependsOn("RecoveryManager")
@LocalBean
@Local(BackupProvider.class)
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionManagement(TransactionManagementType.BEAN)
public class BackupManager implements BackupProvider {
    @EJB private RunningNode source;
    @Inject private ClusterJobs locks;
    @Inject private BackupRuntime runtime;
    @Resource private ManagedScheduledExecutorService threads;
    @Resource private ContextService contexts;

    private volatile Optional<BackupService> service = Optional.empty();

    @PostConstruct
    void start() {
        service =
                source.access()
                        .map(
                                node ->
                                        open(
                                                node,
                                                Path.of(System.getProperty(RecoveryManager.FILE)),
                                                Path.of(
                                                        System.getProperty(
                                                                RecoveryManager.SECRET))));
    }

    /** Starts the backups of a node; the caller closes them. */
    public BackupService open(NodeAccess node, Path nodeFile, Path secretFile) {
        String name = node.node().name().value();
        // The batch runtime finds jobs and steps only in this module's context, which other threads
        // lack.
        JobLauncher launcher =
                contexts.createContextualProxy(new BatchJobLauncher(name), JobLauncher.class);
        Executor inContext =
                contexts.createContextualProxy((Executor) Runnable::run, Executor.class);
        JobPlatform jobs =
                new JobPlatform(
                        launcher, locks, task -> threads.execute(() -> inContext.execute(task)));
        ColdBackupService cold = new ColdBackupService(node, jobs);
        BackupService opened =
                new BackupService(
                        cold,
                        new ClusterBackupService(
                                node, nodeFile, secretFile, jobs, cold, ArchiveKey::create));
        runtime.register(name, opened);
        opened.start(node, threads, jobs.threads());
        return opened;
    }

    @PreDestroy
    void stop() {
        service.ifPresent(BackupService::close);
    }

    @Override
    public Optional<CopyControl> coldBackups() {
        return service.map(BackupService::cold);
    }

    @Override
    public Optional<ClusterBackups> clusterBackups() {
        return service.map(BackupService::cluster);
    }
}
