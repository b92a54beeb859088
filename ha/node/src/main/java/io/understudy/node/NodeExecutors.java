package io.understudy.node;

import io.understudy.host.thread.CommonBeat;
import io.understudy.os.io.ResourceStack;
import io.understudy.os.threads.Threads;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;

/**
 * The shared threads of a node.
 *
 * @param timer runs periodic tasks, which must not block
 * @param steps runs recovery steps; they wait for workers, so they need a pool of their own
 * @param workers runs all other blocking work
 */
record NodeExecutors(
        ScheduledExecutorService timer, ThreadPoolExecutor steps, ThreadPoolExecutor workers) {

    private static final int QUEUED = 2_000;
    private static final int STEP_THREADS = 48;
    private static final int WORKER_THREADS = 24;

    static NodeExecutors create(ResourceStack resources) {
        ScheduledExecutorService timer = Threads.scheduler("understudy-timer");
        resources.add(timer::shutdownNow);
        ThreadPoolExecutor steps = Threads.prestarted("understudy-step", STEP_THREADS, QUEUED);
        resources.add(steps::shutdownNow);
        ThreadPoolExecutor workers =
                Threads.prestarted("understudy-worker", WORKER_THREADS, QUEUED);
        resources.add(workers::shutdownNow);
        return new NodeExecutors(timer, steps, workers);
    }

    /** Runs a non-blocking task periodically on the timer thread. */
    void every(Duration period, Runnable task) {
        CommonBeat.every(timer, period, task);
    }
}
