package io.understudy.cluster.peer;

import io.understudy.core.node.NodeName;
import io.understudy.os.threads.Threads;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * One {@link Line} to each port of each member, opened when it is first needed, or kept open so
 * that no handshake lies between a loss and what follows from it.
 */
final class Lines implements AutoCloseable {

    /** A line that carries nothing is looked at so often; members end one that is silent longer. */
    private static final Duration PING_EVERY = Duration.ofSeconds(5);

    private static final int OPENING = 32;

    private final Dialling dialling;
    private final ThreadFactory names;
    private final Executor answers;
    private final ExecutorService openers;
    private final Map<Target, CompletableFuture<Line>> lines = new ConcurrentHashMap<>();
    private final Set<Target> kept = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    /** Where a line leads. */
    private record Target(NodeName peer, String host, int port) {}

    /**
     * @param answers completes what was asked; must not be blocked
     * @param timer looks after the lines; owned by the caller
     */
    Lines(Dialling dialling, String name, Executor answers, ScheduledExecutorService timer) {
        this.dialling = dialling;
        this.names = Threads.named(name);
        this.answers = answers;
        this.openers = Threads.unqueued(name + "-open", OPENING);
        long every = PING_EVERY.toMillis();
        timer.scheduleWithFixedDelay(this::lookAfter, every, every, TimeUnit.MILLISECONDS);
    }

    /** Returns the line to a port of a member; one that is being opened serves all who ask. */
    CompletableFuture<Line> to(NodeName peer, String host, int port) {
        return lines.compute(
                new Target(peer, host, port),
                (target, known) -> known != null && isOfUse(known) ? known : opening(target));
    }

    /** Opens a line for one call, and closes it when {@code call} is complete. */
    CompletableFuture<Line> once(NodeName peer, String host, int port, CompletableFuture<?> call) {
        return opening(new Target(peer, host, port))
                .thenApply(
                        line -> {
                            var unused = call.whenComplete((answer, error) -> line.close());
                            return line;
                        });
    }

    private static boolean isOfUse(CompletableFuture<Line> line) {
        return !line.isDone() || !line.isCompletedExceptionally() && line.join().isGood();
    }

    private CompletableFuture<Line> opening(Target target) {
        return run(
                () -> {
                    Line line =
                            new Line(
                                    target.peer(),
                                    dialling.open(target.peer(), target.host(), target.port()),
                                    names,
                                    answers);
                    if (closed) {
                        line.close();
                    }
                    return line;
                });
    }

    /** Does something that waits for the network on a thread of its own. */
    <T> CompletableFuture<T> run(Supplier<T> work) {
        try {
            return CompletableFuture.supplyAsync(work, openers);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(
                    new PeerException(
                            PeerException.Kind.NOT_CONNECTED,
                            Phrase.of("peer.too-many-connections"),
                            e));
        }
    }

    /** Keeps a line open from now on, and opens it again whenever it ends. */
    void keep(NodeName peer, String host, int port) {
        Target target = new Target(peer, host, port);
        if (kept.add(target)) {
            to(peer, host, port);
        }
    }

    /** Closes the lines to the chosen members, and no longer keeps them open. */
    void drop(Predicate<NodeName> chosen) {
        kept.removeIf(target -> chosen.test(target.peer()));
        lines.forEach(
                (target, line) -> {
                    if (chosen.test(target.peer()) && lines.remove(target, line)) {
                        line.thenAccept(Line::close);
                    }
                });
    }

    private void lookAfter() {
        lines.forEach(
                (target, line) -> {
                    if (line.isDone() && isOfUse(line)) {
                        line.join().ping();
                    } else if (line.isDone() && !kept.contains(target)) {
                        lines.remove(target, line);
                    }
                });
        kept.forEach(target -> to(target.peer(), target.host(), target.port()));
    }

    @Override
    public void close() {
        closed = true;
        openers.shutdownNow();
        lines.values().forEach(line -> line.thenAccept(Line::close));
    }
}
