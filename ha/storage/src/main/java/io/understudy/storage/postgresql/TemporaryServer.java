package io.understudy.storage.postgresql;

import io.understudy.host.process.Child;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A small server on a copy of the data, on loopback only. It ends with this process. */
public record TemporaryServer(Child child, int port) implements AutoCloseable {
    public static final String HOST = "127.0.0.1";

    private static final Duration START_LIMIT = Duration.ofMinutes(10);
    private static final Duration STOP_LIMIT = Duration.ofSeconds(30);
    private static final Duration POLL = Duration.ofMillis(20);

    /**
     * A subscription would take changes away from the live database; an archive would get the
     * copy's.
     */
    private static final List<String> SETTINGS =
            List.of(
                    "listen_addresses=" + HOST,
                    "unix_socket_directories=",
                    "shared_buffers=32MB",
                    "dynamic_shared_memory_type=mmap",
                    "autovacuum=off",
                    "max_logical_replication_workers=0",
                    "archive_mode=off");

    /** Starts a server's process. */
    public interface Starter {
        Child start(List<String> command) throws IOException, InterruptedException;
    }

    /**
     * Starts a server, and returns after crash recovery, when it accepts connections.
     *
     * @param port from {@code RestoredCopy.freePort}
     * @param settings further ones, each as {@code name=value}
     * @return empty if it does not start; its log says why
     */
    public static Optional<TemporaryServer> start(
            PostgresBinaries binaries, Path data, int port, List<String> settings, Starter starter)
            throws IOException, InterruptedException {
        List<String> all = new ArrayList<>(SETTINGS);
        all.add("port=" + port);
        all.addAll(settings);
        TemporaryServer server =
                new TemporaryServer(
                        starter.start(binaries.serverCommand(List.of(), data, all)), port);
        boolean ready = false;
        try {
            ready = server.awaitReady(data);
            return ready ? Optional.of(server) : Optional.empty();
        } finally {
            if (!ready) {
                server.close();
            }
        }
    }

    private boolean awaitReady(Path data) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + START_LIMIT.toNanos();
        while (!PostmasterFile.read(data).ready(child.pid())) {
            if (child.awaitEnd(POLL) || System.nanoTime() - deadline > 0) {
                return false;
            }
        }
        return true;
    }

    @Override
    public void close() {
        try {
            child.end(STOP_LIMIT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
