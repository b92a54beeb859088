package io.understudy.os.process;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A process that cannot be mistaken for another one: numbers are used again, the pair of number and
 * start time is not.
 *
 * @param startTicks field 22 of {@code /proc/PID/stat}: when it started, in clock ticks since boot
 */
public record ProcessId(long pid, long startTicks) {

    /** Signal 9 in the masks of proc_pid_status(5). */
    private static final long KILL_BIT = 1L << 8;

    /** Returns the process that has the number {@code pid} now; empty if none lives. */
    public static Optional<ProcessId> of(long pid) {
        return ProcessTable.entry(pid)
                .filter(ProcessTable.Entry::isAlive)
                .map(ProcessTable.Entry::id);
    }

    /**
     * Returns whether this very process still runs. A zombie does not: where PID 1 reaps slowly, a
     * killed process stays one for seconds.
     */
    public boolean isAlive() {
        return ProcessTable.entry(pid)
                .filter(e -> e.startTicks() == startTicks && e.isAlive())
                .isPresent();
    }

    /**
     * Returns whether this process is still there and yet will never run again: it has been sent
     * SIGKILL, and each of its threads waits in the kernel, uninterruptible, as for a disk that
     * hangs. The kernel ends such a thread before it returns to the program, so that nothing is
     * answered, acknowledged or started any more; only the call that it waits in may still be
     * finished. See signal(7) and the states of proc_pid_stat(5).
     */
    public boolean isDoomed() {
        return isAlive() && killPending() && allWaitInKernel() && isAlive();
    }

    private boolean killPending() {
        try (Stream<String> lines =
                Files.lines(Path.of("/proc", Long.toString(pid), "status"), ISO_8859_1)) {
            return lines.filter(l -> l.startsWith("SigPnd:") || l.startsWith("ShdPnd:"))
                    .map(l -> l.substring(l.indexOf(':') + 1).strip())
                    .anyMatch(mask -> (Long.parseUnsignedLong(mask, 16) & KILL_BIT) != 0);
        } catch (IOException | UncheckedIOException gone) {
            return false;
        }
    }

    private boolean allWaitInKernel() {
        String directory = "/proc/" + pid + "/task/";
        String[] threads = new File(directory).list();
        return threads != null
                && Stream.of(threads)
                        .flatMap(thread -> StatLine.read(directory + thread + "/stat").stream())
                        .map(StatLine::state)
                        .allMatch(state -> state == 'D' || ProcessTable.isOver(state));
    }

    /**
     * Sends SIGKILL if exactly this process still runs; nothing otherwise. Returns at once; the
     * kernel ends it soon after.
     */
    public void kill() {
        if (isAlive()) {
            ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
        }
    }

    /** Sends SIGTERM if exactly this process still runs; nothing otherwise. */
    public void terminate() {
        if (isAlive()) {
            ProcessHandle.of(pid).ifPresent(ProcessHandle::destroy);
        }
    }

    /**
     * Sends any signal if exactly this process still runs. Java itself can only send TERM and KILL;
     * the shell's built-in {@code kill} is on every host, the program of that name is not.
     *
     * @param name the signal's, without SIG, for example {@code INT}
     * @throws IOException if the shell cannot be started
     * @throws InterruptedException if interrupted while it runs
     */
    public void signal(String name) throws IOException, InterruptedException {
        if (!isAlive()) {
            return;
        }
        String[] command = {
            "/bin/sh", "-c", "kill -\"$1\" \"$2\"", "kill", name, Long.toString(pid)
        };
        CommandResult kill = Command.of(command).run(Duration.ofSeconds(2));
        if (kill.timedOut()) {
            throw new IOException("sending " + name + " to process " + pid + " took over 2 s");
        }
        if (!kill.succeeded() && isAlive()) {
            throw new IOException(
                    "process %s could not be sent %s; check that it belongs to this node's user"
                            .formatted(pid, name));
        }
    }
}
