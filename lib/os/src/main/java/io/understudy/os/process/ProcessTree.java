package io.understudy.os.process;

import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Ends a process together with everything it started. */
public final class ProcessTree {

    private static final int ROUNDS = 20;

    /** A write to a healthy disk makes a thread wait in the kernel, too: not for as long. */
    private static final long SURELY = TimeUnit.MILLISECONDS.toNanos(150);

    private ProcessTree() {}

    /**
     * Sends SIGKILL to {@code root} and all its descendants. Returns when none that was seen runs
     * any more, when those that are left are {@linkplain ProcessId#isDoomed doomed}, or after about
     * a second. Does nothing to a process that merely has the same number.
     *
     * @return whether all of them are gone
     * @throws InterruptedException if interrupted while waiting for them to be gone; the signals
     *     have been sent
     */
    public static boolean kill(ProcessId root) throws InterruptedException {
        Set<ProcessId> seen = new LinkedHashSet<>(Set.of(root));
        Set<ProcessId> complete = new HashSet<>();
        long begun = System.nanoTime();
        long pause = 1;
        for (int round = 0; round < ROUNDS; round++) {
            // Children that were forked between the listing and the signal show in the next round.
            Set<ProcessId> parents =
                    seen.stream()
                            .filter(known -> known.isAlive() && !complete.contains(known))
                            .collect(Collectors.toSet());
            if (!parents.isEmpty()) {
                // A doomed process gets no more children, and to look for them takes milliseconds.
                parents.stream().filter(ProcessId::isDoomed).forEach(complete::add);
                seen.addAll(ProcessTable.read().descendants(parents));
            }
            seen.forEach(ProcessId::kill);
            if (seen.stream().noneMatch(ProcessId::isAlive)) {
                return true;
            }
            if (System.nanoTime() - begun > SURELY && !canAct(seen)) {
                return false;
            }
            TimeUnit.MILLISECONDS.sleep(pause);
            pause = Math.min(pause * 2, 100);
        }
        return seen.stream().noneMatch(ProcessId::isAlive);
    }

    /** Returns whether one of these runs or will: neither gone nor doomed. */
    public static boolean canAct(Collection<ProcessId> processes) {
        return processes.stream().anyMatch(p -> p.isAlive() && !p.isDoomed());
    }
}
