package io.understudy.batch.backup;

import io.understudy.backup.run.Job;
import io.understudy.backup.run.JobKey;
import io.understudy.backup.run.JobLauncher;
import jakarta.batch.operations.BatchRuntimeException;
import jakarta.batch.operations.JobOperator;
import jakarta.batch.runtime.BatchRuntime;
import jakarta.batch.runtime.BatchStatus;
import jakarta.batch.runtime.JobExecution;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Starts and restarts jobs. The batch repository knows which of their steps have completed. */
public final class BatchJobLauncher implements JobLauncher {
    private static final System.Logger LOG = System.getLogger(BatchJobLauncher.class.getName());

    /**
     * An execution restarts with the XML that it began with, so raise this when the steps change.
     */
    private static final String STEPS_VERSION = "3";

    /** So many of a job's newest instances are searched for a run that was interrupted. */
    private static final int SEARCHED = 64;

    private final String node;
    private final Map<JobKey, Map<Job, Long>> executions = new ConcurrentHashMap<>();

    BatchJobLauncher(String node) {
        this.node = node;
    }

    /** One at a time: the repository cannot be searched while it is creating an instance. */
    @Override
    public synchronized void launch(Job job, JobKey key, boolean resumed) {
        Properties parameters = new Properties();
        parameters.putAll(
                Map.of(
                        "node",
                        node,
                        "run",
                        key.run(),
                        "database",
                        key.database(),
                        "steps",
                        STEPS_VERSION));
        Map<Job, Long> known = executions.computeIfAbsent(key, any -> new ConcurrentHashMap<>());
        known.put(
                job,
                Optional.ofNullable(known.get(job))
                        .or(() -> resumed ? find(job, parameters) : Optional.empty())
                        .filter(BatchJobLauncher::isRestartable)
                        .flatMap(last -> restart(last, parameters))
                        .orElseGet(
                                () ->
                                        BatchRuntime.getJobOperator()
                                                .start(job.jobName(), parameters)));
    }

    private static Optional<Long> find(Job job, Properties parameters) {
        JobOperator operator = BatchRuntime.getJobOperator();
        try {
            return operator.getJobInstances(job.jobName(), 0, SEARCHED).stream()
                    .flatMap(instance -> operator.getJobExecutions(instance).stream())
                    .map(JobExecution::getExecutionId)
                    .filter(
                            execution ->
                                    operator.getParameters(execution)
                                            .entrySet()
                                            .containsAll(parameters.entrySet()))
                    .max(Long::compare);
        } catch (RuntimeException e) {
            // The job never ran, or a kill left an instance without a status, which JBatch
            // dereferences.
            LOG.log(System.Logger.Level.DEBUG, "no execution to restart; starting a new one", e);
            return Optional.empty();
        }
    }

    private static Optional<Long> restart(long execution, Properties parameters) {
        try {
            return Optional.of(BatchRuntime.getJobOperator().restart(execution, parameters));
        } catch (BatchRuntimeException e) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "execution {0} starts anew: {1}",
                    execution,
                    e.getMessage());
            return Optional.empty();
        }
    }

    private Collection<Long> of(JobKey key) {
        return executions.getOrDefault(key, Map.of()).values();
    }

    @Override
    public boolean isRunning(JobKey key) {
        return of(key).stream().anyMatch(BatchJobLauncher::runs);
    }

    @Override
    public boolean hasEnded(JobKey key) {
        return !of(key).isEmpty() && !isRunning(key);
    }

    @Override
    public void stop(JobKey key) {
        of(key).stream()
                .filter(BatchJobLauncher::runs)
                .forEach(execution -> attempt(() -> BatchRuntime.getJobOperator().stop(execution)));
    }

    @Override
    public void abandon(JobKey key) {
        if (hasEnded(key)) {
            of(key).stream()
                    .filter(BatchJobLauncher::isRestartable)
                    .forEach(
                            execution ->
                                    attempt(
                                            () ->
                                                    BatchRuntime.getJobOperator()
                                                            .abandon(execution)));
            executions.remove(key);
        }
    }

    private static void attempt(Runnable operation) {
        try {
            operation.run();
        } catch (BatchRuntimeException changed) {
            LOG.log(System.Logger.Level.DEBUG, "the execution has changed meanwhile", changed);
        }
    }

    private static boolean runs(long execution) {
        return Set.of(BatchStatus.STARTING, BatchStatus.STARTED, BatchStatus.STOPPING)
                .contains(status(execution));
    }

    private static boolean isRestartable(long execution) {
        return Set.of(BatchStatus.STOPPED, BatchStatus.FAILED).contains(status(execution));
    }

    private static BatchStatus status(long execution) {
        try {
            return BatchRuntime.getJobOperator().getJobExecution(execution).getBatchStatus();
        } catch (BatchRuntimeException forgotten) {
            return BatchStatus.ABANDONED;
        }
    }
}
