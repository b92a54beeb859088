package io.understudy.host.process;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.understudy.os.process.ProcessTable;
import java.io.FileInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * The processes of this host at one moment that carry a mark in their environment: read when first
 * asked for, which takes some milliseconds, and once for all who ask. Not thread safe. A child
 * inherits the mark, whatever its session and its parent are later. A program that clears or
 * overwrites its environment loses it, as does one of another account where this process may not
 * read it.
 */
public final class MarkedProcesses {

    /** The variable that holds the mark. */
    public static final String VARIABLE = "UNDERSTUDY_STARTED_FOR";

    private static final String ASSIGNMENT = VARIABLE + "=";

    /** The kernel's own threads are children of this one, and have no environment. */
    private static final long KERNEL = 2;

    /** A process that is just being replaced by another program shows no environment for less. */
    private static final long REPLACED_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final int LOOKS = 6;

    /** On a busy host it may have to wait for a processor in the midst of that. */
    private static final int LOOKS_WHILE_RUNNABLE = 100;

    private final Map<String, List<Long>> numbers = new HashMap<>();
    private byte[] buffer = new byte[8192];
    private boolean read;

    /** Returns the numbers of those that carry exactly {@code mark}; zombies carry none. */
    public List<Long> with(String mark) {
        if (!read) {
            read = true;
            readAll();
        }
        return List.copyOf(numbers.getOrDefault(mark, List.of()));
    }

    private void readAll() {
        List<Long> blank = new ArrayList<>(ProcessTable.numbers());
        for (int look = 0; look < LOOKS_WHILE_RUNNABLE && !blank.isEmpty(); look++) {
            if (look > 0) {
                LockSupport.parkNanos(REPLACED_NANOS);
            }
            blank.removeIf(this::sort);
            if (look >= LOOKS) {
                blank.removeIf(pid -> !isRunnable(pid));
            }
        }
    }

    private static boolean isRunnable(long pid) {
        return ProcessTable.entry(pid).filter(e -> "RD".indexOf(e.state()) >= 0).isPresent();
    }

    /** Notes the process under its mark; returns false if it is to be looked at again. */
    private boolean sort(long pid) {
        String environment;
        try {
            environment = environmentOf(pid);
        } catch (IOException goneOrNotOurs) {
            return true;
        }
        if (environment.isEmpty()) {
            return !mayHaveOne(pid);
        }
        String all = '\0' + environment;
        int begin = all.indexOf('\0' + ASSIGNMENT);
        if (begin >= 0) {
            String mark = all.substring(begin + 1 + ASSIGNMENT.length()).split("\0", 2)[0];
            numbers.computeIfAbsent(mark, m -> new ArrayList<>()).add(pid);
        }
        return true;
    }

    /**
     * Reads the environment with one system call. If the process executes another program between
     * two calls, the second reports the end of the file, and the mark may be in the missing part.
     */
    private String environmentOf(long pid) throws IOException {
        while (true) {
            try (FileInputStream in = new FileInputStream("/proc/" + pid + "/environ")) {
                int length = Math.max(0, in.read(buffer));
                if (length < buffer.length) {
                    return new String(buffer, 0, length, ISO_8859_1);
                }
            }
            // The kernel limits an environment to 6 MiB.
            buffer = new byte[buffer.length * 2];
        }
    }

    private static boolean mayHaveOne(long pid) {
        return ProcessTable.entry(pid)
                .filter(e -> e.isAlive() && pid != KERNEL && e.parent() != KERNEL)
                .isPresent();
    }
}
