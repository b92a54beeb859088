package io.understudy.backup.testing;

import io.understudy.backup.run.Job;
import io.understudy.backup.run.JobKey;
import io.understudy.backup.run.JobLauncher;
import io.understudy.backup.run.JobLocks;
import io.understudy.backup.run.JobPlatform;
import io.understudy.backup.run.RunPart;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;

/** Locks in memory, and a launcher that only notes what it was asked to start. */
public class TestJobs implements JobLauncher, JobLocks {
    public final List<Job> launched = new CopyOnWriteArrayList<>();
    public final Set<String> locked = ConcurrentHashMap.newKeySet();

    public JobPlatform on(Executor threads) {
        return new JobPlatform(this, this, threads);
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

    @Override
    public Optional<Entry> tryLock(String kind, String subject, RunPart progress) {
        String name = kind + ":" + subject;
        return locked.add(name) ? Optional.of(() -> locked.remove(name)) : Optional.empty();
    }

    @Override
    public Entry track(String kind, String subject, RunPart progress) {
        return () -> {};
    }

    @Override
    public Optional<Holder> holder(String kind, String subject) {
        return Optional.empty();
    }
}
