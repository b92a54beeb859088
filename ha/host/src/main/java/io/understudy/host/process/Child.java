package io.understudy.host.process;

import io.understudy.os.process.ProcessId;
import io.understudy.os.process.ProcessTable;
import io.understudy.os.process.ProcessTree;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** A process that this node started. Safe for use by several threads. */
public final class Child {

    private static final Duration LEFT_LIMIT = Duration.ofSeconds(1);

    private final String name;
    private final Process process;
    private final ProcessId identity;
    private final Enclosure enclosure;
    private final CompletableFuture<Integer> ended;
    private final CompletableFuture<Void> over = new CompletableFuture<>();
    private volatile List<Long> left = List.of();

    Child(String name, Process process, ProcessId identity, Enclosure enclosure) {
        this.name = name;
        this.process = process;
        this.identity = identity;
        this.enclosure = enclosure;
        this.ended = process.onExit().thenApply(Process::exitValue);
    }

    /** Returns its process number. */
    public long pid() {
        return identity.pid();
    }

    /** Returns number and start time. */
    public ProcessId identity() {
        return identity;
    }

    /** Returns whether it runs; a zombie does not. */
    public boolean isAlive() {
        return process.isAlive() && identity.isAlive();
    }

    /** Returns whether it has ended and its exit status is known; moments after its death. */
    public boolean hasEnded() {
        return !process.isAlive();
    }

    /** Returns what it was started in. */
    public Enclosure enclosure() {
        return enclosure;
    }

    /**
     * Looks for what it left in the background, now that it has ended; then it is {@link #over}.
     *
     * @return the numbers of those processes
     */
    public List<Long> lookBehind() {
        left = enclosure.staying();
        over.complete(null);
        return left;
    }

    /** Returns the numbers of the processes that it left in the background, once it is over. */
    public List<Long> leftBehind() {
        return left;
    }

    /** Completes when it has ended and it is known what it left behind; moments after its end. */
    public CompletionStage<Void> over() {
        return over.minimalCompletionStage();
    }

    /** Returns whether {@link #over} has completed. */
    public boolean isOver() {
        return over.isDone();
    }

    /** Completes with the exit status (128 + signal for a killed one) when the process ends. */
    public CompletionStage<Integer> ended() {
        return ended.minimalCompletionStage();
    }

    /**
     * Returns the exit status.
     *
     * @throws IllegalThreadStateException if it still runs
     */
    public int exitStatus() {
        return process.exitValue();
    }

    /**
     * Waits for its end.
     *
     * @return whether it ended within {@code limit}
     */
    public boolean awaitEnd(Duration limit) throws InterruptedException {
        return process.waitFor(Math.max(0, limit.toNanos()), TimeUnit.NANOSECONDS);
    }

    /** Sends a signal by name, without SIG. */
    public void signal(String signal) throws IOException, InterruptedException {
        identity.signal(signal);
    }

    /**
     * Ends it: SIGTERM, and when {@code limit} passes SIGKILL to it and all it started. Whatever it
     * left behind after ending by itself is killed too.
     */
    public void end(Duration limit) throws InterruptedException {
        Set<ProcessId> others = ProcessTable.read().descendants(Set.of(identity));
        identity.terminate();
        if (!awaitEnd(limit)) {
            kill();
        }
        for (ProcessId other : others) {
            if (other.isAlive()) {
                ProcessTree.kill(other);
            }
        }
        enclosure.kill(LEFT_LIMIT);
    }

    /**
     * Sends SIGKILL to it and all it started and waits until they are gone or doomed, at most 4
     * seconds.
     */
    public void kill() throws InterruptedException {
        if (ProcessTree.kill(identity) || !identity.isDoomed()) {
            awaitEnd(Duration.ofSeconds(2));
        }
        enclosure.kill(LEFT_LIMIT);
    }

    /**
     * Returns whether it runs or will run again: neither ended nor {@linkplain #isDoomed doomed}.
     */
    public boolean canAct() {
        return isAlive() && !isDoomed();
    }

    /** Returns whether it has been killed and hangs in the kernel, never to run again. */
    public boolean isDoomed() {
        return identity.isDoomed();
    }

    @Override
    public String toString() {
        return name + " (process " + pid() + ")";
    }
}
