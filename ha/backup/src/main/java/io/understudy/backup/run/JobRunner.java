package io.understudy.backup.run;

import io.understudy.node.access.NodeAccess;
import io.understudy.node.task.JobHandle;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Runs the Batch jobs of backups and restores: locks, starts and stops them, and stores their
 * progress and result as a {@link Run}.
 */
public record JobRunner(NodeAccess node, JobPlatform platform, RunRepository runs) {

    /** A job ends soon after its run. Older runs are skipped, so that an idle node stays idle. */
    private static final Duration LINGER = Duration.ofMinutes(30);

    /** Takes a cluster-wide lock, and publishes the part's progress. Empty if the lock is held. */
    public Optional<JobHandle> tryLock(String kind, String subject, RunPart part) {
        return platform.locks().tryLock(kind, subject).map(job -> withProgress(job, part));
    }

    /** Publishes the progress of a part that needs no lock. */
    public JobHandle track(String kind, String subject, RunPart part) {
        return withProgress(platform.locks().track(kind, subject), part);
    }

    private static JobHandle withProgress(JobHandle job, RunPart part) {
        job.progress(() -> part.view().bytes(), part::expectedBytes);
        return job;
    }

    /** Starts a job, or restarts it at its failed step. */
    public void start(Job job, Run run, RunPart part) {
        platform.launcher().launch(job, run.key(part), part.cut());
    }

    public boolean isRunning(Run run, RunPart part) {
        return platform.launcher().isRunning(run.key(part));
    }

    public void stop(Run run, RunPart part) {
        part.stop();
        platform.launcher().stop(run.key(part));
    }

    /**
     * Abandons the executions of runs that have ended.
     *
     * @param lost receives each part whose jobs have ended without a result, as when the runtime
     *     cannot create a step
     */
    public void cleanUp(BiConsumer<Run, RunPart> lost) {
        Instant since = node.wall().instant().minus(LINGER);
        for (Run run : runs.all()) {
            for (RunPart part : run.parts()) {
                if (run.endedAt().filter(since::isBefore).isPresent()) {
                    platform.launcher().abandon(run.key(part));
                } else if (!run.ended()
                        && part.begun()
                        && platform.launcher().hasEnded(run.key(part))) {
                    lost.accept(run, part);
                }
            }
        }
    }
}
