package io.understudy.backup.run;

import io.understudy.node.task.ClusterJobs;
import java.util.concurrent.Executor;

/**
 * What the application server gives to backups.
 *
 * @param threads the container's
 */
public record JobPlatform(JobLauncher launcher, ClusterJobs locks, Executor threads) {}
