package io.understudy.ejb;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.Resource;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.DependsOn;
import jakarta.ejb.EJB;
import jakarta.ejb.SessionContext;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.Timeout;
import jakarta.ejb.Timer;
import jakarta.ejb.TimerConfig;
import jakarta.ejb.TimerService;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** Drives the node's task scheduler. */
@Singleton
@Startup
@DependsOn("RecoveryManager")
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionManagement(TransactionManagementType.BEAN)
public class TaskTimer {
    private static final long INTERVAL_MILLIS = 2_000;
    private static final Duration SILENCE_LIMIT = Duration.ofSeconds(30);

    @EJB private RunningNode source;
    @Resource private SessionContext context;
    private final AtomicBoolean fired = new AtomicBoolean();

    @PostConstruct
    void start() {
        TaskTimer self = context.getBusinessObject(TaskTimer.class);
        source.access()
                .ifPresent(
                        node ->
                                node.checks()
                                        .register(
                                                "task-timer",
                                                SILENCE_LIMIT,
                                                () -> {
                                                    self.ensureTimer();
                                                    return List.of();
                                                }));
    }

    /**
     * Creates the timer, or replaces a silent one: the container's timers stall when the clock is
     * set back.
     */
    public void ensureTimer() {
        if (!fired.getAndSet(false)) {
            TimerService timers = context.getTimerService();
            timers.getTimers().forEach(Timer::cancel);
            timers.createIntervalTimer(0, INTERVAL_MILLIS, new TimerConfig(null, false));
        }
    }

    @Timeout
    void tick() {
        fired.set(true);
        source.access().ifPresent(node -> node.tasks().tick());
    }
}
