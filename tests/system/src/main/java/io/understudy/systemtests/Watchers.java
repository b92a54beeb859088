package io.understudy.systemtests;

import java.util.List;
import java.util.concurrent.TimeUnit;

/** Threads that look again and again until they are told to stop. */
public final class Watchers {

    private static final long LIMIT_SECONDS = 15;

    private Watchers() {}

    /** Waits for the end of threads that were told to stop; fails if one does not. */
    public static void awaitEnd(List<Thread> threads) {
        for (Thread thread : threads) {
            try {
                thread.join(TimeUnit.SECONDS.toMillis(LIMIT_SECONDS));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            if (thread.isAlive()) {
                throw new IllegalStateException(thread.getName() + " does not end");
            }
        }
    }
}
