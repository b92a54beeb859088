package io.understudy.batch.backup;

import io.understudy.backup.run.JobLocks;
import io.understudy.backup.run.RunPart;
import io.understudy.ejb.grid.ClusterJobs;
import io.understudy.ejb.grid.JobHandle;
import java.util.Optional;

/** Lists and locks backup jobs through Hazelcast. */
record GridJobLocks(ClusterJobs jobs) implements JobLocks {
    @Override
    public Optional<Entry> tryLock(String kind, String subject, RunPart progress) {
        return jobs.tryLock(kind, subject).map(handle -> entry(handle, progress));
    }

    @Override
    public Entry track(String kind, String subject, RunPart progress) {
        return entry(jobs.track(kind, subject), progress);
    }

    @Override
    public Optional<Holder> holder(String kind, String subject) {
        return jobs.holder(kind, subject)
                .map(job -> new Holder(job.node(), job.since(), job.done()));
    }

    private static Entry entry(JobHandle handle, RunPart part) {
        handle.progress(() -> part.view().bytes(), part::expectedBytes);
        return handle::close;
    }
}
