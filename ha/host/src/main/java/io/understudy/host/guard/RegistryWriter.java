package io.understudy.host.guard;

import io.understudy.core.config.address.VirtualAddress;
import io.understudy.host.process.Enclosure;
import io.understudy.os.process.ProcessId;
import io.understudy.os.threads.Threads;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ThreadPoolExecutor;

/**
 * Writes the registry on a thread of its own, {@code guard-registry-1}, which {@link #close} ends:
 * a disk that hangs must not keep the guard from killing. Of states that wait only the newest is
 * written. Safe for use by several threads; no method but {@link #close} blocks.
 */
final class RegistryWriter implements AutoCloseable {

    private static final long CLOSE_MILLIS = 1000;

    private final Registry registry;
    private final Sentinel sentinel;
    private final ThreadPoolExecutor thread = latestOnly();

    /**
     * @param sentinel started when there are addresses or enclosures; here, as it takes longer than
     *     a move may
     */
    RegistryWriter(Registry registry, Sentinel sentinel) {
        this.registry = registry;
        this.sentinel = sentinel;
    }

    /** Has a server process that has just been started, and has no children yet, written down. */
    void jvm(ProcessId process) {
        registry.remember(process);
        write(List.of(), List.of(), List.of());
    }

    /** Has these children, groups and addresses written down, soon. */
    void write(
            Collection<GuardedChild> children,
            Collection<Enclosure> groups,
            Collection<VirtualAddress> addresses) {
        List<GuardedChild> all = List.copyOf(children);
        List<Enclosure> held = List.copyOf(groups);
        List<VirtualAddress> kept = List.copyOf(addresses);
        thread.execute(
                () -> {
                    registry.write(all, held, kept);
                    if (!kept.isEmpty() || !held.isEmpty()) {
                        sentinel.ensure();
                    }
                });
    }

    /** Writes what waits and ends the thread; waits a second at most, for the disk may hang. */
    @Override
    public void close() {
        thread.shutdown();
        Threads.awaitTermination(thread, CLOSE_MILLIS);
    }

    private static ThreadPoolExecutor latestOnly() {
        ThreadPoolExecutor pool = Threads.pool("guard-registry", 1, 1);
        pool.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardOldestPolicy());
        return pool;
    }
}
