package io.understudy.web.audit;

import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.part.control.ServiceException;
import io.understudy.web.audit.AuditNote.Completion;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedScheduledExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Polls work that continues after its request, so that its outcome can be audited. */
@ApplicationScoped
public class OperationMonitor {

    private static final System.Logger LOG = System.getLogger(OperationMonitor.class.getName());
    private static final Completion UNKNOWN = new Completion(ErrorCode.OUTCOME_UNKNOWN.name(), "");
    private static final int MAX_OPERATIONS = 512;
    private static final long MIN_INTERVAL_MILLIS = 200;
    private static final long MAX_INTERVAL_MILLIS = 10_000;

    /** Finds out whether an operation has ended. */
    public interface Probe {

        /** Returns the outcome, or empty while it runs. After an exception it is asked again. */
        Optional<Completion> poll(Duration elapsed) throws RefusedException, ServiceException;

        /** Returns the time after which the outcome counts as unknown. */
        default Duration limit() {
            return Duration.ofDays(1);
        }

        /** Returns the outcome if this node stops first. */
        default Completion atShutdown() {
            return UNKNOWN;
        }
    }

    @Resource private ManagedScheduledExecutorService managed;
    private final ScheduledExecutorService given;
    private final Map<CompletableFuture<Completion>, Probe> running = new ConcurrentHashMap<>();

    /** Polls on the container's executor. */
    public OperationMonitor() {
        this(null);
    }

    /** Polls on {@code executor}, which the caller shuts down. */
    public OperationMonitor(ScheduledExecutorService executor) {
        this.given = executor;
    }

    /** Returns the operation's outcome, which is OUTCOME_UNKNOWN if it cannot be observed. */
    public CompletionStage<Completion> follow(Probe probe) {
        if (running.size() >= MAX_OPERATIONS) {
            return CompletableFuture.completedFuture(UNKNOWN);
        }
        CompletableFuture<Completion> end = new CompletableFuture<>();
        running.put(end, probe);
        schedule(probe, end, System.nanoTime());
        return end.whenComplete((outcome, error) -> running.remove(end));
    }

    private void schedule(Probe probe, CompletableFuture<Completion> end, long began) {
        long age = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
        long delay = Math.min(MAX_INTERVAL_MILLIS, MIN_INTERVAL_MILLIS + age / 20);
        try {
            (given == null ? managed : given)
                    .schedule(() -> poll(probe, end, began), delay, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException stopping) {
            end.complete(probe.atShutdown());
        }
    }

    private void poll(Probe probe, CompletableFuture<Completion> end, long began) {
        Duration elapsed = Duration.ofNanos(System.nanoTime() - began);
        try {
            probe.poll(elapsed).ifPresent(end::complete);
        } catch (RefusedException | ServiceException | RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "cannot read the state of an operation", e);
        }
        if (elapsed.compareTo(probe.limit()) > 0) {
            end.complete(UNKNOWN);
        }
        if (!end.isDone()) {
            schedule(probe, end, began);
        }
    }

    @PreDestroy
    void close() {
        running.forEach((end, probe) -> end.complete(probe.atShutdown()));
    }
}
