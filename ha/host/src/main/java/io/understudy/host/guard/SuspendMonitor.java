package io.understudy.host.guard;

import io.understudy.os.threads.Threads;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Wakes the guard when the host resumes, which the guard's own timers do not notice, and tells
 * whether the host should stay awake.
 */
public final class SuspendMonitor implements AutoCloseable {

    /** After a longer suspend the guard is woken at once, and after a shorter one by then. */
    private static final Duration INTERVAL = Duration.ofMillis(100);

    private final Thread thread;
    private volatile boolean closed;

    /**
     * Starts the thread.
     *
     * @param serving told again and again whether the guard has a lease, and {@code false} last
     */
    public SuspendMonitor(Guard guard, BootClock clock, Consumer<Boolean> serving) {
        thread =
                Threads.createUrgent(
                        "guard-suspend",
                        () -> {
                            while (!closed) {
                                serving.accept(guard.checkLeases());
                                clock.sleep(INTERVAL);
                            }
                            serving.accept(false);
                        });
        thread.start();
    }

    @Override
    public void close() {
        closed = true;
        Threads.join(thread, 1000);
    }
}
