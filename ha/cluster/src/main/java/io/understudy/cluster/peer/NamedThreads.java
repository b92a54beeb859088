package io.understudy.cluster.peer;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Makes daemon threads that say whose they are: prefix and a number from 1. */
public final class NamedThreads implements ThreadFactory {

    private static final long REST_SECONDS = 10;

    private final String prefix;
    private final AtomicInteger count = new AtomicInteger();

    /**
     * @param prefix begins every name, e.g. {@code understudy-ledger}
     */
    public NamedThreads(String prefix) {
        this.prefix = prefix;
    }

    /** Returns a pool whose threads end when they have had nothing to do for a while. */
    public static ThreadPoolExecutor resting(String prefix, int size) {
        ThreadPoolExecutor pool = pool(prefix, size, new LinkedBlockingQueue<>());
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /**
     * Returns a pool whose threads are there from the beginning: who hands over work on a busy host
     * would wait long for each one that begins.
     *
     * @param waiting so much may wait; more is refused
     */
    public static ThreadPoolExecutor staying(String prefix, int size, int waiting) {
        ThreadPoolExecutor pool = pool(prefix, size, new ArrayBlockingQueue<>(waiting));
        pool.prestartAllCoreThreads();
        return pool;
    }

    private static ThreadPoolExecutor pool(
            String prefix, int size, BlockingQueue<Runnable> waiting) {
        return new ThreadPoolExecutor(
                size, size, REST_SECONDS, TimeUnit.SECONDS, waiting, new NamedThreads(prefix));
    }

    @Override
    public Thread newThread(Runnable work) {
        Thread thread = new Thread(work, prefix + "-" + count.incrementAndGet());
        thread.setDaemon(true);
        // Not that of the thread which makes it.
        thread.setPriority(Thread.NORM_PRIORITY);
        return thread;
    }

    /** Starts a thread on which a lease hangs: where priorities count, it goes before others. */
    public void startUrgent(Runnable work) {
        Thread thread = newThread(work);
        thread.setPriority(Thread.MAX_PRIORITY);
        thread.start();
    }
}
