package io.understudy.host.process;

import io.understudy.os.process.ProcessId;
import io.understudy.os.process.ProcessTree;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * The thing that all processes share that are started for one purpose, whoever their parents are by
 * now: a {@linkplain ControlGroup control group}, or a {@linkplain Mark mark} in their environment
 * where the host has none. Safe for use by several threads.
 */
public interface Enclosure {

    /**
     * Returns the one that the app server names so to its guard: a control group by its directory.
     *
     * @throws IllegalArgumentException if others than a node's processes might live in it
     */
    static Enclosure of(String name) {
        if (name.matches(LeaseGate.ROOT + "/[^/.][^/]*")) {
            return new LeaseGate(Path.of(name));
        }
        return name.startsWith("/") ? ControlGroup.of(name) : Mark.of(name);
    }

    /** Returns one that holds nothing: for what is started for no instance. */
    static Enclosure none() {
        return new Open();
    }

    /** Returns its name in the guard's protocol and registry. */
    String name();

    /** Has what {@code builder} starts, and all that it starts, live in here. */
    void around(ProcessBuilder builder);

    /**
     * Returns the numbers of the processes in it.
     *
     * @param now where marks are looked up, if need be: one look serves many enclosures
     */
    List<Long> processes(MarkedProcesses now);

    /** Returns the numbers of the processes in it. */
    default List<Long> processes() {
        return processes(new MarkedProcesses());
    }

    /** Returns whether a process lives in it; false if it is not there. */
    boolean populated(MarkedProcesses now);

    /** Returns whether a process lives in it; false if it is not there. */
    default boolean populated() {
        return populated(new MarkedProcesses());
    }

    /** Sends SIGKILL to all in it; returns at once, the kernel ends them soon after. */
    default void signal(MarkedProcesses now) {
        processes(now).forEach(pid -> ProcessId.of(pid).ifPresent(ProcessId::kill));
    }

    /** Sends SIGKILL to all in it; returns at once, the kernel ends them soon after. */
    default void signal() {
        signal(new MarkedProcesses());
    }

    /** Removes it if nothing lives in it. */
    default void remove() {}

    /** Removes what is empty of it and of its node's place on this host, now that the node ends. */
    default void removeWithNode() {}

    /** Returns for how long not to look into it again if nothing depends on it: looks may cost. */
    default Duration rest() {
        return Duration.ZERO;
    }

    /**
     * Sends SIGKILL to all in it and waits until nothing lives there, or only what is {@linkplain
     * ProcessId#isDoomed() doomed}.
     *
     * @return whether that is so within {@code limit}
     */
    default boolean kill(Duration limit) throws InterruptedException {
        long end = System.nanoTime() + limit.toNanos();
        while (populated()) {
            signal();
            if (System.nanoTime() - end > 0) {
                return !ProcessTree.canAct(identities());
            }
            TimeUnit.MILLISECONDS.sleep(5);
        }
        return true;
    }

    /**
     * Returns the numbers of the processes in it that do not end by themselves within a moment, as
     * the last parts of a pipeline do.
     */
    default List<Long> staying() {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(100);
        List<Long> there = processes();
        while (!there.isEmpty() && System.nanoTime() - end < 0) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
            there = processes();
        }
        return there;
    }

    /** Returns the processes in it. */
    default List<ProcessId> identities() {
        return processes().stream().map(ProcessId::of).flatMap(Optional::stream).toList();
    }
}
