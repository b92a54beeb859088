package io.understudy.cli.node;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/**
 * A startup timeout that each new milestone resets, so that a slow start on a busy host is not
 * taken for a hung one. A milestone that was reached before is no progress. Times are values of
 * {@link System#nanoTime()}. Not thread safe.
 */
public final class StartupProgress {

    /** How long a start may go without a new milestone. */
    public static final Duration STALL_LIMIT = Duration.ofSeconds(180);

    /** How long a start may take in total. */
    static final Duration TOTAL_LIMIT = Duration.ofMinutes(30);

    /** Ten times what an app server needs to start. A process that takes more is looping. */
    static final Duration CPU_LIMIT = Duration.ofSeconds(120);

    private final Set<String> milestones = new HashSet<>();
    private final long started;
    private long lastProgress;

    public StartupProgress(long now) {
        this.started = now;
        this.lastProgress = now;
    }

    /** Records a state of the start. */
    public void reached(String milestone, long now) {
        if (milestones.add(milestone)) {
            lastProgress = now;
        }
    }

    /** Records the CPU time of a process that is still booting: each second is a milestone. */
    public void booting(String name, ProcessHandle process, long now) {
        process.info().totalCpuDuration().ifPresent(cpu -> booting(name, cpu, now));
    }

    void booting(String name, Duration cpu, long now) {
        reached(name + " CPU " + Math.min(cpu.toSeconds(), CPU_LIMIT.toSeconds()), now);
    }

    /** Returns whether it is time to give up. */
    public boolean hasStalled(long now) {
        return now - lastProgress > STALL_LIMIT.toNanos() || now - started > TOTAL_LIMIT.toNanos();
    }
}
