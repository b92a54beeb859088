package io.understudy.backup.run;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Executor;

/**
 * What the application server gives to backups.
 *
 * @param threads the container's
 */
public record JobPlatform(JobLauncher launcher, JobLocks locks, Executor threads) {
    /** A job ends soon after its run. Older runs are skipped, so that an idle node stays idle. */
    private static final Duration LINGER = Duration.ofMinutes(30);

    /** Abandons what is left of the jobs of a run that has ended. */
    public void abandon(Run run, RunPart part, Instant now) {
        if (run.endedAt().filter(ended -> ended.plus(LINGER).isAfter(now)).isPresent()) {
            launcher.abandon(run.key(part));
        }
    }
}
