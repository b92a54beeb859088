package io.understudy.systemtests;

import io.understudy.testsupport.WaitTimeoutError;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waiting for conditions, always with a limit. */
public final class Await {

    private static final long SHORTEST_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long LONGEST_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private Await() {}

    /**
     * Waits until {@code condition} holds.
     *
     * @param what the condition in words, for the error
     * @throws WaitTimeoutError if it does not hold within {@code limit}
     */
    public static void until(String what, Duration limit, BooleanSupplier condition) {
        until(what, limit, () -> "", condition);
    }

    /**
     * Waits until {@code condition} holds.
     *
     * @param state says in the error how things are instead
     * @throws WaitTimeoutError if it does not hold within {@code limit}
     */
    public static void until(
            String what, Duration limit, Supplier<String> state, BooleanSupplier condition) {
        long began = System.nanoTime();
        long end = began + limit.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - end > 0) {
                throw new WaitTimeoutError(
                        "not within " + limit.toSeconds() + " s: " + what + "; " + state.get());
            }
            pause(System.nanoTime() - began);
        }
    }

    /**
     * Waits for a value.
     *
     * @throws WaitTimeoutError if there is none within {@code limit}
     */
    public static <T> T value(String what, Duration limit, Supplier<Optional<T>> source) {
        return value(what, limit, () -> "", source);
    }

    /**
     * Waits for a value.
     *
     * @param state says in the error how things are instead; not asked before, as that takes time
     * @throws WaitTimeoutError if there is none within {@code limit}
     */
    public static <T> T value(
            String what, Duration limit, Supplier<String> state, Supplier<Optional<T>> source) {
        long began = System.nanoTime();
        long end = began + limit.toNanos();
        Optional<T> found = source.get();
        while (found.isEmpty()) {
            if (System.nanoTime() - end > 0) {
                throw new WaitTimeoutError(
                        "not within " + limit.toSeconds() + " s: " + what + "; " + state.get());
            }
            pause(System.nanoTime() - began);
            found = source.get();
        }
        return found.get();
    }

    /**
     * Runs a wait whose timeout could mean lost data or two active nodes, so that it is a failure
     * that is never retried.
     */
    public static <T> T withoutRetry(Supplier<T> wait) {
        try {
            return wait.get();
        } catch (WaitTimeoutError e) {
            throw new AssertionError(e.getMessage(), e);
        }
    }

    /** As {@link #withoutRetry(Supplier)}, for a wait without a result. */
    public static void withoutRetry(Runnable wait) {
        withoutRetry(
                () -> {
                    wait.run();
                    return null;
                });
    }

    /**
     * The longer the wait, the rarer the looks: each at a node's state takes 12 ms of processor.
     */
    private static void pause(long waited) {
        LockSupport.parkNanos(Math.max(SHORTEST_NANOS, Math.min(waited / 20, LONGEST_NANOS)));
    }

    /** Lets a clean-up wait for its commands after JUnit's timeout has interrupted the test. */
    public static void clearInterrupt() {
        Thread.interrupted();
    }

    /** Lets {@code time} pass while something is watched; not a way to wait for a condition. */
    public static void pass(Duration time) {
        long end = System.nanoTime() + time.toNanos();
        for (long left = time.toNanos(); left > 0; left = end - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }
}
