package io.understudy.backup.testing;

import io.understudy.backup.run.Job;
import io.understudy.backup.run.JobKey;
import io.understudy.backup.run.JobLauncher;
import io.understudy.backup.run.JobPlatform;
import io.understudy.node.task.ClusterJobs;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;

/** Locks in memory, and a launcher that only notes what it was asked to start. */
public class TestJobs implements JobLauncher {
    public final List<Job> launched = new CopyOnWriteArrayList<>();
    public final ClusterJobs locks = new ClusterJobs();

    public JobPlatform on(Executor threads) {
        return new JobPlatform(this, locks, threads);
    }

    @Override
    public void launch(Job job, JobKey key, boolean resumed) {
        launched.add(job);
    }

    @Override
    public boolean isRunning(JobKey key) {
        return false;
    }

    @Override
    public boolean hasEnded(JobKey key) {
        return false;
    }

    @Override
    public void stop(JobKey key) {}

    @Override
    public void abandon(JobKey key) {}
}
