package io.understudy.testsupport;

import java.time.Duration;

/**
 * Benchmark figures measured during a test. Wall time depends on the host's load, so a figure never
 * fails a test: {@code bin/verify} collects the figures and lists those that miss their aim.
 */
public final class Timing {

    private Timing() {}

    /** Records how long something took, beside what it should take on an idle host. */
    public static void record(String what, Duration took, Duration aim) {
        System.out.printf("%s: %d ms (aim: %d ms)%n", what, took.toMillis(), aim.toMillis());
        ResultFile.ofThisRun().append("timing", what, took.toMillis(), aim.toMillis());
    }

    /** Records the time since {@code startNanos}, a value of {@link System#nanoTime()}. */
    public static void recordSince(String what, long startNanos, Duration aim) {
        record(what, Duration.ofNanos(System.nanoTime() - startNanos), aim);
    }
}
