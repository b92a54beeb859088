package io.understudy.testsupport;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;

/**
 * Samples what this JVM and its descendants cost. The figures are approximate: a process that ends
 * or detaches between two samples is not seen.
 */
final class ProcessMonitor {

    private static final Duration INTERVAL = Duration.ofMillis(300);
    private static final long TICK_MILLIS = 10;
    private static final int CORES = Runtime.getRuntime().availableProcessors();
    private static final Set<String> COUNTED_PROGRAMS =
            Set.of("(java)", "(dpkg-deb)", "(rpmbuild)");

    private final Set<Long> own = new HashSet<>(Set.of(ProcessHandle.current().pid()));
    private final Set<Long> foreign = new HashSet<>();
    private final Set<Long> counted = new HashSet<>();
    private Cost total = Cost.NONE;
    private long lastNanos = System.nanoTime();
    private long lastTicks;

    /** Samples until the JVM ends. */
    void start() {
        Thread thread =
                new Thread(
                        () -> {
                            while (true) {
                                sample();
                                LockSupport.parkNanos(INTERVAL.toNanos());
                            }
                        },
                        "process-monitor");
        thread.setDaemon(true);
        thread.start();
    }

    /** Takes a sample, and returns the cost so far. */
    synchronized Cost sample() {
        Set<Long> living = processes();
        own.retainAll(living);
        foreign.retainAll(living);
        counted.retainAll(living);
        living.removeAll(foreign);
        long ticks = 0;
        for (long pid : living) {
            ticks += inspect(pid);
        }
        long now = System.nanoTime();
        long millis = Duration.ofNanos(now - lastNanos).toMillis();
        // The sum jumps when a process ends during a sample, or without a parent of ours.
        long cpu = Math.min(Math.max(0, ticks - lastTicks) * TICK_MILLIS, millis * CORES);
        total = total.plus(new Cost(millis, cpu, cpu < millis / 4 ? millis : 0, 0, 0, 0));
        lastNanos = now;
        lastTicks = ticks;
        return total;
    }

    /** Returns the CPU ticks of a descendant and of its ended children; see proc_pid_stat(5). */
    private long inspect(long pid) {
        String stat = read(pid, "stat");
        if (stat.isEmpty()) {
            return 0;
        }
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", 16);
        if (!own.contains(pid) && !own.contains(Long.parseLong(fields[1]))) {
            foreign.add(pid);
            return 0;
        }
        own.add(pid);
        if (!counted.contains(pid) && COUNTED_PROGRAMS.stream().anyMatch(stat::contains)) {
            String line = read(pid, "cmdline");
            // Until it executes its own program, a child looks like its parent.
            if (!line.isEmpty() && !line.equals(read(Long.parseLong(fields[1]), "cmdline"))) {
                counted.add(pid);
                total = total.plus(startOf(line.replace('\0', ' ')));
            }
        }
        long ticks = 0;
        for (int field = 11; field <= 14; field++) {
            ticks += Long.parseLong(fields[field]);
        }
        return ticks;
    }

    /** Returns what the start of a process with this command line counts as. */
    private static Cost startOf(String line) {
        boolean server =
                line.matches(
                        "(?s).*( -jar \\S*payara-micro\\S* .*--|\\.(ASMain|GlassFishMain) ).*");
        boolean command = line.contains(" io.understudy.cli.Main ") && !line.contains(" --config ");
        boolean build = line.matches("(?s)(dpkg-deb .*--build|rpmbuild) .*");
        return new Cost(0, 0, 0, server ? 1 : 0, command ? 1 : 0, build ? 1 : 0);
    }

    /** In ascending order, so that a parent usually comes before its child. */
    private static Set<Long> processes() {
        Set<Long> pids = new TreeSet<>();
        String[] names = new File("/proc").list();
        for (String name : names == null ? new String[0] : names) {
            if (Character.isDigit(name.charAt(0))) {
                pids.add(Long.parseLong(name));
            }
        }
        return pids;
    }

    private static String read(long pid, String file) {
        try {
            return Files.readString(Path.of("/proc/" + pid, file), StandardCharsets.ISO_8859_1);
        } catch (IOException ended) {
            return "";
        }
    }
}
