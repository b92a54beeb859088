package io.understudy.ejb;

import com.hazelcast.config.Config;
import com.hazelcast.config.ListenerConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import io.understudy.node.access.WorkLock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The data grid: the Hazelcast that the app server brings, as a member of the node's own. One
 * thread makes every call to it, and no other waits for that one without a limit.
 */
final class DataGrid implements WorkLock, AutoCloseable {

    private static final System.Logger LOG = System.getLogger(DataGrid.class.getName());

    /** The grid comes after what a node does first. */
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(2);

    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(5);
    private static final Duration LOCK_WAIT = Duration.ofSeconds(3);
    private static final Duration ANSWER_LIMIT = LOCK_WAIT.plusSeconds(1);

    /** A node that hangs has a lock no longer than this. */
    private static final Duration LOCK_LASTS = Duration.ofSeconds(30);

    private static final Duration END_LIMIT = Duration.ofSeconds(2);

    private final ScheduledThreadPoolExecutor thread =
            new ScheduledThreadPoolExecutor(1, DataGrid::thread);

    /** The locks that this member has got; of its thread alone. */
    private final Set<String> held = new HashSet<>();

    private volatile HazelcastInstance member;

    /** Without the call that the app server has in hand: it would tie each lock to that call. */
    private static Thread thread(Runnable work) {
        Thread made = new Thread(null, work, "understudy-grid", 0, false);
        made.setDaemon(true);
        return made;
    }

    /**
     * Begins to take part, and does so again whenever Hazelcast has ended; returns at once.
     *
     * @param settings Hazelcast's file
     * @param values of what that leaves open
     */
    void join(Path settings, Properties values, GridEvents events) {
        thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        look(() -> start(settings, values, events), FIRST_PAUSE);
    }

    private void look(Runnable start, Duration pause) {
        Duration twice = pause.multipliedBy(2);
        Duration next = twice.compareTo(LONGEST_PAUSE) < 0 ? twice : LONGEST_PAUSE;
        Runnable look =
                () -> {
                    if (!runs()) {
                        start.run();
                    }
                    look(start, next);
                };
        later(look, pause);
    }

    private void later(Runnable call, Duration pause) {
        try {
            thread.schedule(call, pause.toNanos(), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            LOG.log(System.Logger.Level.DEBUG, "this node ends", e);
        }
    }

    private boolean runs() {
        HazelcastInstance present = member;
        return present != null && present.getLifecycleService().isRunning();
    }

    private void start(Path settings, Properties values, GridEvents events) {
        try {
            Config config = Config.loadFromFile(settings.toFile(), values);
            config.addListenerConfig(new ListenerConfig(events));
            member = Hazelcast.newHazelcastInstance(config);
            events.started();
        } catch (IOException | RuntimeException | LinkageError e) {
            events.failed(e);
        }
    }

    @Override
    public void hold(String name, Runnable work) {
        if (!runs()) {
            work.run();
            return;
        }
        try {
            lock(name);
            work.run();
        } finally {
            // Also after no answer: the lock may have come late.
            later(() -> unlock(name), Duration.ZERO);
        }
    }

    private IMap<String, String> locks() {
        return member.getMap("work");
    }

    private boolean tryLock(String name) throws InterruptedException {
        TimeUnit unit = TimeUnit.MILLISECONDS;
        return locks().tryLock(name, LOCK_WAIT.toMillis(), unit, LOCK_LASTS.toMillis(), unit)
                && held.add(name);
    }

    private void lock(String name) {
        try {
            Future<Boolean> answer = thread.submit(() -> tryLock(name));
            try {
                answer.get(ANSWER_LIMIT.toNanos(), TimeUnit.NANOSECONDS);
            } finally {
                answer.cancel(false);
            }
        } catch (ExecutionException | TimeoutException | RejectedExecutionException e) {
            LOG.log(System.Logger.Level.DEBUG, name + " is done without its lock", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void unlock(String name) {
        try {
            if (held.remove(name)) {
                locks().unlock(name);
            }
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "the lock of " + name + " ends by itself", e);
        }
    }

    /** Leaves without handing anything over: a peer that hangs would hold that up. */
    @Override
    public void close() {
        later(this::leave, Duration.ZERO);
        thread.shutdown();
        try {
            if (!thread.awaitTermination(END_LIMIT.toNanos(), TimeUnit.NANOSECONDS)) {
                LOG.log(System.Logger.Level.DEBUG, "the data grid is left when its start is over");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void leave() {
        if (member != null) {
            member.getLifecycleService().terminate();
        }
    }
}
