package io.understudy.devices.visit;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** Lets so many devices be visited at once; the others wait for their turn, without a thread. */
final class Turns {

    private final int atOnce;
    private final int mostWaiting;
    private final Executor starts;
    private final Deque<Runnable> waiting = new ArrayDeque<>();
    private int running;

    /**
     * @param starts on which each turn begins, so that long rows of them need no deep stack
     */
    Turns(int atOnce, int mostWaiting, Executor starts) {
        this.atOnce = atOnce;
        this.mostWaiting = mostWaiting;
        this.starts = starts;
    }

    /** Does something when its turn has come; empty if too many wait already. */
    <T> Optional<CompletableFuture<T>> take(Supplier<CompletableFuture<T>> work) {
        CompletableFuture<T> done = new CompletableFuture<>();
        Runnable turn =
                () ->
                        start(work)
                                .whenComplete(
                                        (result, failure) -> {
                                            next();
                                            if (failure == null) {
                                                done.complete(result);
                                            } else {
                                                done.completeExceptionally(failure);
                                            }
                                        });
        synchronized (this) {
            if (running >= atOnce) {
                if (waiting.size() >= mostWaiting) {
                    return Optional.empty();
                }
                waiting.add(turn);
                return Optional.of(done);
            }
            running++;
        }
        starts.execute(turn);
        return Optional.of(done);
    }

    private static <T> CompletableFuture<T> start(Supplier<CompletableFuture<T>> work) {
        try {
            return work.get();
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private void next() {
        Runnable turn;
        synchronized (this) {
            turn = waiting.poll();
            if (turn == null) {
                running--;
                return;
            }
        }
        starts.execute(turn);
    }
}
