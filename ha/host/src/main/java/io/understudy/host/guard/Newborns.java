package io.understudy.host.guard;

import io.understudy.os.process.ProcessTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/**
 * Tells whether a process that belongs to certain others may have started since the last look, by
 * reading only those that are new. Reading all of a host's processes costs milliseconds. Used under
 * the guard's lock.
 */
final class Newborns {

    /** The last word in this file is the number that the kernel gave last (proc(5)). */
    private static final Path NUMBERS = Path.of("/proc/loadavg");

    /** With more than so many new ones nothing is won. */
    private static final int MOST = 200;

    /** The kernel gives a number a moment before it shows the process: each is read twice. */
    private long before = Long.MAX_VALUE;

    private long last = Long.MAX_VALUE;

    /**
     * Returns false only if no process that started since the last call is a child of {@code
     * family} or in a session that one of it leads.
     *
     * @param family process numbers; asked for only if there is something new
     */
    boolean mayBelongTo(Supplier<Set<Long>> family) {
        long from = before;
        before = last;
        last = lastNumber();
        if (last < from || last - from > MOST) {
            return true;
        }
        return last > from && anyOf(from + 1, family.get());
    }

    private boolean anyOf(long first, Set<Long> family) {
        return LongStream.rangeClosed(first, last)
                .mapToObj(ProcessTable::entry)
                .flatMap(Optional::stream)
                .anyMatch(e -> family.contains(e.parent()) || family.contains(e.session()));
    }

    /** Returns -1, which is before all others, if it cannot be known. */
    private static long lastNumber() {
        try {
            String all = Files.readString(NUMBERS).strip();
            return Long.parseLong(all.substring(all.lastIndexOf(' ') + 1));
        } catch (IOException | NumberFormatException unknown) {
            return -1;
        }
    }
}
