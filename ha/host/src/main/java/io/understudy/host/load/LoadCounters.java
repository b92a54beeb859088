package io.understudy.host.load;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The kernel's load counters at one moment; see proc(5).
 *
 * @param memoryStall microseconds for which some task waited; 0 without {@code /proc/pressure}
 */
record LoadCounters(
        long nanos,
        double runnablePerCore,
        long ticks,
        long stolenTicks,
        long memoryStall,
        long ioStall,
        Map<String, Disk> disks) {
    /** Up to this many runnable threads for each core, the usual limits are long enough. */
    static final int TOLERATED_QUEUE = 3;

    private static final double MEMORY_STALL = 0.3;
    private static final double IO_STALL = 0.7;
    private static final int DISK_QUEUE = 8;
    private static final int DISK_FACTOR = 5;

    record Disk(long completed, long inFlight, long queuedMillis) {}

    static LoadCounters read(Path proc, long nanos) throws IOException {
        List<String> stat = Files.readAllLines(proc.resolve("stat"));
        long[] cpu =
                Stream.of(stat.get(0).split(" +"))
                        .skip(1)
                        .limit(8)
                        .mapToLong(Long::parseLong)
                        .toArray();
        long cores = stat.stream().filter(line -> line.startsWith("cpu")).count() - 1;
        double runnable =
                stat.stream()
                        .filter(line -> line.startsWith("procs_running"))
                        .mapToLong(line -> numberAfter(line, ' '))
                        .sum();
        Map<String, Disk> disks = new HashMap<>();
        for (String line : linesIfAny(proc.resolve("diskstats"))) {
            String[] words = line.strip().split(" +", -1);
            disks.put(
                    words[2],
                    new Disk(
                            Long.parseLong(words[3]) + Long.parseLong(words[7]),
                            Long.parseLong(words[11]),
                            Long.parseLong(words[13])));
        }
        return new LoadCounters(
                nanos,
                runnable / cores,
                Arrays.stream(cpu).sum(),
                cpu[7],
                stall(proc, "memory"),
                stall(proc, "io"),
                disks);
    }

    private static long stall(Path proc, String resource) {
        return linesIfAny(proc.resolve("pressure").resolve(resource)).stream()
                .limit(1)
                .mapToLong(line -> numberAfter(line, '='))
                .sum();
    }

    private static List<String> linesIfAny(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException unsupported) {
            return List.of();
        }
    }

    private static long numberAfter(String line, char separator) {
        return Long.parseLong(line.substring(line.lastIndexOf(separator) + 1));
    }

    Optional<Overload> overloadSince(LoadCounters before) {
        double micros = (nanos - before.nanos) / 1e3;
        if (memoryStall - before.memoryStall > MEMORY_STALL * micros) {
            return Optional.of(new Overload(Overload.Resource.MEMORY, Overload.MAX_FACTOR));
        }
        // The CPU's own stall time is near 100 % at any load above the number of cores.
        double queue = Math.min(runnablePerCore, before.runnablePerCore) / TOLERATED_QUEUE;
        double stolen =
                (double) (stolenTicks - before.stolenTicks) / Math.max(1, ticks - before.ticks);
        int cpu = (int) Math.min(Overload.MAX_FACTOR, Math.max(1, queue) / (1 - stolen));
        if (cpu < DISK_FACTOR
                && ioStall - before.ioStall > IO_STALL * micros
                && disksAreBusy(before, micros / 1e3)) {
            return Optional.of(new Overload(Overload.Resource.DISK, DISK_FACTOR));
        }
        return cpu > 1 ? Optional.of(new Overload(Overload.Resource.CPU, cpu)) : Optional.empty();
    }

    /** A disk that has requests and completes none is hung, which must not excuse anything. */
    private boolean disksAreBusy(LoadCounters before, double millis) {
        boolean busy = false;
        for (Map.Entry<String, Disk> entry : disks.entrySet()) {
            Disk now = entry.getValue();
            Disk then = before.disks.getOrDefault(entry.getKey(), now);
            if (then.inFlight() > 0 && now.inFlight() > 0 && now.completed() == then.completed()) {
                return false;
            }
            busy |= now.queuedMillis() - then.queuedMillis() > DISK_QUEUE * millis;
        }
        return busy;
    }
}
