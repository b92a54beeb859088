package io.understudy.ejb;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.DependsOn;
import jakarta.ejb.EJB;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.enterprise.concurrent.ManagedScheduledExecutorService;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Drives the node's task scheduler. Decision 0062 says why this is no EJB timer. */
@Singleton
@Startup
@DependsOn("RecoveryManager")
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionManagement(TransactionManagementType.BEAN)
public class TaskTimer {
    private static final long INTERVAL_SECONDS = 2;

    @EJB private RunningNode source;
    @Resource private ManagedScheduledExecutorService executor;
    private volatile Optional<Future<?>> timer = Optional.empty();

    @PostConstruct
    void start() {
        timer =
                source.access()
                        .map(
                                node ->
                                        executor.scheduleWithFixedDelay(
                                                node.tasks()::tick,
                                                INTERVAL_SECONDS,
                                                INTERVAL_SECONDS,
                                                TimeUnit.SECONDS));
    }

    @PreDestroy
    void stop() {
        timer.ifPresent(running -> running.cancel(false));
    }
}
