package io.understudy.cli.node;

import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Keeps one process running until it is told to stop. The thread that calls {@link #run} waits for
 * the process; {@link #stop} comes from another one, usually the hook that a signal starts.
 */
final class Supervisor {

    private final Role role;
    private final BooleanSupplier onTrial;
    private final CountDownLatch stopping = new CountDownLatch(1);
    private final CountDownLatch ended = new CountDownLatch(1);
    private Process process;

    /**
     * @param onTrial whether systemd must see a failed start, so that the previous build returns
     */
    Supervisor(Role role, BooleanSupplier onTrial) {
        this.role = role;
        this.onTrial = onTrial;
    }

    /** What is particular about the process. */
    interface Role {

        /** Starts it. */
        Process start() throws IOException;

        /** It runs. */
        void started(Process process);

        /** It has ended; returns when nothing that it started lives any more. */
        void ended(int status);

        /** Returns whether it ended because an operator stopped it; it is not started again. */
        default boolean stoppedOnRequest() {
            return false;
        }

        /** It will be started again after {@code wait}. */
        void waiting(int status, Duration wait);

        /** Asks it to stop in good order; returns when it has ended or the limit is over. */
        void stop(Process process);
    }

    /**
     * Runs the process, again and again, until {@link #stop} or until it is stopped on request.
     *
     * @return whether it was stopped on request
     * @throws IOException if it cannot be started at all
     * @throws InterruptedException if the thread is interrupted
     */
    boolean run() throws IOException, InterruptedException {
        Backoff backoff = new Backoff();
        try {
            long began = System.nanoTime();
            Process running;
            while ((running = startUnlessStopping()) != null) {
                role.started(running);
                int status = running.waitFor();
                role.ended(status);
                if (stopping.getCount() == 0) {
                    return false;
                }
                if (role.stoppedOnRequest()) {
                    return true;
                }
                Duration wait = backoff.after(Duration.ofNanos(System.nanoTime() - began));
                role.waiting(status, wait);
                if (onTrial.getAsBoolean()) {
                    throw new PhrasedIOException("upgrade.trial-ended", status);
                }
                stopping.await(wait.toMillis(), TimeUnit.MILLISECONDS);
                began = System.nanoTime();
            }
            return false;
        } finally {
            ended.countDown();
        }
    }

    /** Under the same lock as {@link #stop}: a process started while stopping would stay. */
    private synchronized Process startUnlessStopping() throws IOException {
        if (stopping.getCount() == 0) {
            return null;
        }
        process = role.start();
        return process;
    }

    private synchronized Process beginStop() {
        stopping.countDown();
        return process;
    }

    /**
     * Ends the process: in good order, else by SIGTERM, else by SIGKILL.
     *
     * @param politeLimit how long SIGTERM may take
     * @throws InterruptedException if the thread is interrupted
     */
    void stop(Duration politeLimit) throws InterruptedException {
        Process running = beginStop();
        if (running != null && running.isAlive()) {
            role.stop(running);
            running.destroy();
            if (!running.waitFor(politeLimit.toMillis(), TimeUnit.MILLISECONDS)) {
                running.destroyForcibly();
            }
        }
        if (running != null) {
            ended.await(10, TimeUnit.SECONDS);
        }
    }
}
