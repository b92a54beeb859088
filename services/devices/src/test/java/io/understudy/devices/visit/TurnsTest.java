package io.understudy.devices.visit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class TurnsTest {

    private final List<CompletableFuture<String>> running = new ArrayList<>();
    private final Turns turns = new Turns(2, 1, Runnable::run);

    private Optional<CompletableFuture<String>> take() {
        return turns.take(
                () -> {
                    CompletableFuture<String> work = new CompletableFuture<>();
                    running.add(work);
                    return work;
                });
    }

    @Test
    void aFailedVisitFreesItsPlaceForTheNext() {
        CompletableFuture<String> first = take().orElseThrow();
        take().orElseThrow();
        CompletableFuture<String> third = take().orElseThrow();
        assertEquals(2, running.size(), "two at once");
        assertTrue(take().isEmpty(), "one may wait");

        running.get(0).completeExceptionally(new IllegalStateException("gone"));

        assertTrue(first.isCompletedExceptionally());
        assertEquals(3, running.size(), "the third has its turn");
        running.get(2).complete("done");
        assertEquals("done", third.join());
        assertTrue(take().isPresent());
    }
}
