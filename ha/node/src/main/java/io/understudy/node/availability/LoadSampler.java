package io.understudy.node.availability;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * Reads the host's processor and memory usage; see proc(5). The JVM would count the page cache as
 * used.
 */
final class LoadSampler {

    /** User, nice, system, idle, iowait, irq, softirq and steal. Guest time is part of user. */
    private static final int TIME_COLUMNS = 8;

    private static final int IDLE = 3;
    private static final int IO_WAIT = 4;

    private final Path proc;
    private long lastTotal;
    private long lastIdle;

    LoadSampler(Path proc) {
        this.proc = proc;
    }

    /** Records the usage since the last call; the first call records nothing. */
    void sample(HostHistory history) throws IOException {
        long[] ticks = numbers(Files.readAllLines(proc.resolve("stat")), "cpu ");
        long total = Arrays.stream(ticks).limit(TIME_COLUMNS).sum();
        long idle = ticks[IDLE] + ticks[IO_WAIT];
        if (lastTotal > 0 && total > lastTotal) {
            List<String> memory = Files.readAllLines(proc.resolve("meminfo"));
            history.recordLoad(
                    usedShare(idle - lastIdle, total - lastTotal),
                    usedShare(
                            numbers(memory, "MemAvailable:")[0], numbers(memory, "MemTotal:")[0]));
        }
        lastTotal = total;
        lastIdle = idle;
    }

    private static double usedShare(long free, long total) {
        return Math.max(0, Math.min(1, 1 - (double) free / total));
    }

    private long[] numbers(List<String> lines, String label) throws IOException {
        String line =
                lines.stream()
                        .filter(one -> one.startsWith(label))
                        .findFirst()
                        .orElseThrow(() -> new IOException(label + " is missing in " + proc));
        return Stream.of(line.split("\\D+")).skip(1).mapToLong(Long::parseLong).toArray();
    }
}
