package io.understudy.os.threads;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Creates all threads and pools: named, bounded, and none that keeps the process alive. */
public final class Threads {
    /** The queue of a pool whose submitter should wait rather than be refused. */
    private static final int BACKLOG = 100_000;

    private static final long IDLE_SECONDS = 10;

    private Threads() {}

    /** Returns a daemon thread of normal priority that has not been started. */
    public static Thread create(String name, Runnable work) {
        return prepare(new Thread(work, name));
    }

    /** As {@link #create}, without the inheritable thread-locals of the calling thread. */
    public static Thread createDetached(String name, Runnable work) {
        return prepare(new Thread(null, work, name, 0, false));
    }

    /** As {@link #create}, for work on which a lease depends: it has the highest priority. */
    public static Thread createUrgent(String name, Runnable work) {
        Thread thread = create(name, work);
        thread.setPriority(Thread.MAX_PRIORITY);
        return thread;
    }

    private static Thread prepare(Thread thread) {
        thread.setDaemon(true);
        thread.setPriority(Thread.NORM_PRIORITY);
        return thread;
    }

    /** Starts a daemon thread. */
    public static Thread start(String name, Runnable work) {
        Thread thread = create(name, work);
        thread.start();
        return thread;
    }

    /** Returns a factory of daemon threads that are numbered from 1. */
    public static ThreadFactory named(String name) {
        AtomicInteger count = new AtomicInteger();
        return work -> create(name + "-" + count.incrementAndGet(), work);
    }

    /** Returns a scheduler with one thread. */
    public static ScheduledThreadPoolExecutor scheduler(String name) {
        return scheduler(1, named(name));
    }

    /** Returns a scheduler that forgets a task as soon as it is cancelled. */
    public static ScheduledThreadPoolExecutor scheduler(int size, ThreadFactory threads) {
        ScheduledThreadPoolExecutor scheduler = new ScheduledThreadPoolExecutor(size, threads);
        scheduler.setRemoveOnCancelPolicy(true);
        return scheduler;
    }

    /** Returns a pool that starts its threads on demand, and refuses work beyond its queue. */
    public static ThreadPoolExecutor pool(String name, int size, int queued) {
        return new ThreadPoolExecutor(
                size,
                size,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(queued),
                named(name));
    }

    /**
     * As {@link #pool}, with all threads started: on a busy host that takes tens of milliseconds
     * each.
     */
    public static ThreadPoolExecutor prestarted(String name, int size, int queued) {
        ThreadPoolExecutor pool = pool(name, size, queued);
        pool.prestartAllCoreThreads();
        return pool;
    }

    /** As {@link #pool}, with threads that end when they are idle. */
    public static ThreadPoolExecutor shrinking(String name, int size, int queued) {
        ThreadPoolExecutor pool = pool(name, size, queued);
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /** Returns a pool without a queue: it refuses work while {@code size} threads are busy. */
    public static ThreadPoolExecutor unqueued(String name, int size) {
        return new ThreadPoolExecutor(
                0, size, IDLE_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(), named(name));
    }

    /** Returns a pool for batches of any size: the submitter waits while the long queue is full. */
    public static ThreadPoolExecutor blocking(String name, int size) {
        ThreadPoolExecutor pool = pool(name, size, BACKLOG);
        pool.setRejectedExecutionHandler(Threads::awaitRoom);
        return pool;
    }

    private static void awaitRoom(Runnable work, ThreadPoolExecutor pool) {
        try {
            while (!pool.isShutdown()) {
                if (pool.getQueue().offer(work, 1, TimeUnit.SECONDS)) {
                    return;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw new RejectedExecutionException("the pool is stopping");
    }

    /** Waits for a thread to end. An interrupt ends the wait, and stays set. */
    public static void join(Thread thread, long millis) {
        try {
            thread.join(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** As {@link #join}, for an executor that was shut down. */
    public static void awaitTermination(ExecutorService executor, long millis) {
        try {
            executor.awaitTermination(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
