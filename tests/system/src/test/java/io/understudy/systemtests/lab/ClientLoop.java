package io.understudy.systemtests.lab;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.understudy.systemtests.Await;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Users of one client program. Each starts it again after an error, and sets no timeout. */
public final class ClientLoop implements AutoCloseable {
    /** Runs the client once, and reports each success. */
    public interface Session {
        void run(Runnable served) throws Exception;
    }

    private record Outcome(int user, long nanos, Exception failure) {}

    final String name;
    private final int users;
    private final Queue<Outcome> outcomes = new ConcurrentLinkedQueue<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    private ClientLoop(String name, int users) {
        this.name = name;
        this.users = users;
    }

    /** Users that keep their connections. */
    public static ClientLoop sessions(String name, int users, Session session) {
        ClientLoop loop = new ClientLoop(name, users);
        IntStream.range(0, users).forEach(user -> loop.repeat(() -> loop.run(user, session)));
        return loop;
    }

    /** Twenty requests a second, whether or not the earlier ones have ended. */
    public static ClientLoop requests(String name, Session session) {
        ClientLoop loop = new ClientLoop(name, 1);
        loop.repeat(
                () -> {
                    synchronized (loop) {
                        if (!loop.threads.isShutdown()) {
                            loop.threads.execute(() -> loop.run(0, session));
                        }
                    }
                });
        return loop;
    }

    /** A program that prints a line for each success. */
    public static Session program(String... command) {
        return served -> {
            Process process = new ProcessBuilder(command).start();
            try {
                Thread reader =
                        new Thread(
                                () ->
                                        process.inputReader(UTF_8)
                                                .lines()
                                                .forEach(line -> served.run()));
                reader.setUncaughtExceptionHandler((thread, closed) -> {});
                reader.start();
                int status = process.waitFor();
                reader.join();
                if (status != 0) {
                    throw new IOException(
                            new String(process.getErrorStream().readAllBytes(), UTF_8));
                }
            } finally {
                process.destroyForcibly();
            }
        };
    }

    private void repeat(Runnable task) {
        threads.execute(
                () -> {
                    while (!threads.isShutdown()) {
                        task.run();
                        LockSupport.parkNanos(50_000_000);
                    }
                });
    }

    private void run(int user, Session session) {
        try {
            session.run(() -> outcomes.add(new Outcome(user, System.nanoTime(), null)));
        } catch (Exception e) {
            outcomes.add(new Outcome(user, System.nanoTime(), e));
        }
    }

    public List<Exception> failuresSince(long nanos) {
        return outcomes.stream()
                .filter(one -> one.nanos() >= nanos)
                .map(Outcome::failure)
                .filter(Objects::nonNull)
                .toList();
    }

    /**
     * Waits until every user has been served after that time, and returns when the last one was.
     */
    public long awaitServed(long nanos) {
        return Await.value(
                name + " works",
                LabPair.LIMIT,
                () -> failuresSince(nanos).stream().limit(3).toList().toString(),
                () -> lastUser(nanos, false));
    }

    /** Returns when the last user had its first failure or success; empty if one has had none. */
    Optional<Long> lastUser(long since, boolean failure) {
        Map<Integer, Long> first =
                outcomes.stream()
                        .filter(one -> one.nanos() >= since && (one.failure() != null) == failure)
                        .collect(Collectors.toMap(Outcome::user, Outcome::nanos, Math::min));
        return first.values().stream().max(Long::compare).filter(last -> first.size() == users);
    }

    @Override
    public synchronized void close() {
        threads.shutdownNow();
    }
}
