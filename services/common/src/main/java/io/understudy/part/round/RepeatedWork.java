package io.understudy.part.round;

import io.understudy.os.threads.Threads;
import java.io.Closeable;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Starts work that is repeated in a thread of its own. */
public final class RepeatedWork {

    private static final System.Logger LOG = System.getLogger(RepeatedWork.class.getName());
    private static final long LAST_ROUND_SECONDS = 3;

    private RepeatedWork() {}

    /**
     * Repeats something until it is closed; a failure does not stop it.
     *
     * @param pause between the end of a round and the next one
     * @param name of the thread
     */
    public static Closeable every(Duration pause, String name, Runnable work) {
        ScheduledExecutorService timer = Threads.scheduler(name);
        timer.scheduleWithFixedDelay(
                () -> {
                    try {
                        work.run();
                    } catch (RuntimeException | Error e) {
                        // The timer would end this work without a word.
                        LOG.log(System.Logger.Level.ERROR, name + " goes on after an error", e);
                    }
                },
                0,
                pause.toMillis(),
                TimeUnit.MILLISECONDS);
        return () -> end(timer);
    }

    private static void end(ScheduledExecutorService timer) {
        timer.shutdown();
        try {
            if (!timer.awaitTermination(LAST_ROUND_SECONDS, TimeUnit.SECONDS)) {
                timer.shutdownNow();
                timer.awaitTermination(LAST_ROUND_SECONDS, TimeUnit.SECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
