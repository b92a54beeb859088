package io.understudy.ejb.grid;

import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import com.hazelcast.map.listener.EntryAddedListener;
import com.hazelcast.map.listener.EntryUpdatedListener;
import io.understudy.cluster.peer.PeerJson;
import io.understudy.node.task.JobExchange;
import io.understudy.node.task.JobHandle;
import io.understudy.node.task.RunningJob;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/**
 * Mirrors this node's jobs into Hazelcast: a lock for each exclusive job, and one JSON entry that
 * lists all of them. Both are rewritten regularly, so they come back after a restart of Hazelcast
 * or a partition. A Hazelcast lock belongs to a thread, so every call is made on the grid's thread.
 */
final class HazelcastJobs implements JobExchange {

    private static final System.Logger LOG = System.getLogger(HazelcastJobs.class.getName());
    private static final String LOCKS = "job-locks";
    private static final String JOBS = "jobs";
    private static final long ANSWER_TIMEOUT_SECONDS = 2;

    /** Locks and entries that are no longer renewed expire after this time. */
    private static final long EXPIRY_SECONDS = 60;

    private final String nodeName;
    private final ExecutorService thread;
    private final AtomicBoolean syncQueued = new AtomicBoolean();
    private volatile HazelcastInstance hazelcast;
    private volatile List<JobHandle> localJobs = List.of();
    private volatile List<RunningJob> remoteJobs = List.of();

    /** Whether an entry has changed since the last exchange, or that exchange failed. */
    private volatile boolean stale;

    // Used by the grid's thread only.
    private final Set<String> requestedLocks = new HashSet<>();
    private boolean published;

    HazelcastJobs(String nodeName, ExecutorService thread) {
        this.nodeName = nodeName;
        this.thread = thread;
    }

    /** Starts using a member. Call on the grid's thread. */
    void attach(HazelcastInstance started) {
        IMap<UUID, byte[]> entries = started.getMap(JOBS);
        entries.addEntryListener((EntryAddedListener<UUID, byte[]>) event -> stale = true, false);
        entries.addEntryListener((EntryUpdatedListener<UUID, byte[]>) event -> stale = true, false);
        hazelcast = started;
        requestSync();
    }

    /** Falls back to local locks. Call on the grid's thread. */
    void detach() {
        hazelcast = null;
        remoteJobs = List.of();
        requestedLocks.clear();
    }

    @Override
    public String nodeName() {
        return nodeName;
    }

    @Override
    public boolean tryLock(String name) {
        if (hazelcast == null) {
            return true;
        }
        try {
            Future<Boolean> answer = thread.submit(() -> hazelcast == null || lock(name));
            try {
                return answer.get(ANSWER_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            } finally {
                answer.cancel(false);
            }
        } catch (ExecutionException | TimeoutException | RejectedExecutionException e) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "{0} starts without its Hazelcast lock: {1}",
                    name,
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return true;
    }

    @Override
    public void publish(List<JobHandle> jobs) {
        localJobs = jobs;
        requestSync();
    }

    @Override
    public List<RunningJob> remoteJobs() {
        return remoteJobs;
    }

    /** Renews locks and progress. Call every second on the grid's thread. */
    void renew() {
        if (stale || !localJobs.isEmpty() || !remoteJobs.isEmpty()) {
            requestSync();
        }
    }

    /** Queues one exchange with Hazelcast, unless one is queued already. Any thread. */
    void requestSync() {
        if (syncQueued.compareAndSet(false, true)) {
            try {
                thread.execute(this::sync);
            } catch (RejectedExecutionException e) {
                LOG.log(System.Logger.Level.DEBUG, "The node is stopping", e);
            }
        }
    }

    private void sync() {
        syncQueued.set(false);
        if (hazelcast == null) {
            return;
        }
        stale = false;
        try {
            List<JobHandle> jobs = localJobs;
            syncLocks(jobs);
            writeLocalJobs(jobs);
            remoteJobs = readRemoteJobs();
        } catch (IOException | RuntimeException e) {
            stale = true;
            LOG.log(System.Logger.Level.DEBUG, "Cannot exchange jobs; retrying", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void syncLocks(List<JobHandle> jobs) throws InterruptedException {
        Set<String> wanted =
                jobs.stream()
                        .filter(JobHandle::exclusive)
                        .map(JobHandle::lockName)
                        .collect(Collectors.toSet());
        requestedLocks.addAll(wanted);
        for (String name : List.copyOf(requestedLocks)) {
            boolean owned = lock(name);
            if (!wanted.contains(name)) {
                if (owned) {
                    // Each renewal has raised the lock's count, which unlock() lowers by one only.
                    hazelcast.getMap(LOCKS).forceUnlock(name);
                }
                requestedLocks.remove(name);
            }
        }
    }

    /** Takes or renews a lock. */
    private boolean lock(String name) throws InterruptedException {
        requestedLocks.add(name);
        boolean owned =
                hazelcast
                        .getMap(LOCKS)
                        .tryLock(name, 0, TimeUnit.SECONDS, EXPIRY_SECONDS, TimeUnit.SECONDS);
        if (!owned) {
            requestedLocks.remove(name);
        }
        return owned;
    }

    private void writeLocalJobs(List<JobHandle> jobs) {
        if (jobs.isEmpty() && !published) {
            return;
        }
        published = true;
        UUID self = hazelcast.getCluster().getLocalMember().getUuid();
        byte[] json = PeerJson.write(jobs.stream().map(job -> job.view(nodeName)).toList());
        IMap<UUID, byte[]> entries = hazelcast.getMap(JOBS);
        entries.set(self, json, EXPIRY_SECONDS, TimeUnit.SECONDS);
        published = !jobs.isEmpty();
    }

    private List<RunningJob> readRemoteJobs() throws IOException {
        IMap<UUID, byte[]> entries = hazelcast.getMap(JOBS);
        List<RunningJob> jobs = new ArrayList<>();
        for (Member member : hazelcast.getCluster().getMembers()) {
            byte[] json = member.localMember() ? null : entries.get(member.getUuid());
            if (json != null) {
                jobs.addAll(List.of(PeerJson.read(json, RunningJob[].class)));
            }
        }
        return List.copyOf(jobs);
    }
}
