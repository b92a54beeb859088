package io.understudy.presence.home;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ArrivalsTest {

    private final Arrivals arrivals = new Arrivals();

    private List<String> dueAt(int seconds, String... served) {
        return arrivals.due(List.of(served), TimeUnit.SECONDS.toNanos(seconds));
    }

    @Test
    void aHomeIsDueTwiceAfterEachArrival() {
        assertEquals(List.of(), dueAt(0, "a"));
        assertEquals(List.of("a"), dueAt(3, "a", "b"));
        assertEquals(List.of(), dueAt(4, "a", "b"));
        assertEquals(List.of("a"), dueAt(45, "a"));
        assertEquals(List.of(), dueAt(500, "a", "b"));
        assertEquals(List.of("b"), dueAt(503, "a", "b"));
    }
}
