package io.understudy.presence.home;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides when the users of a home that has arrived on this node are redirected to its virtual
 * address. They came ahead of it to the node's own address, which would not move in a failover.
 */
public final class Arrivals {

    /**
     * The first leaves time for the address to come up; the second finds clients that were slow.
     */
    private static final List<Duration> DELAYS =
            List.of(Duration.ofSeconds(3), Duration.ofSeconds(45));

    private final Map<String, Deque<Long>> deadlines = new HashMap<>();

    /** Takes the homes that are served here and will stay, and returns those that are due. */
    public List<String> due(List<String> served, long nanos) {
        deadlines.keySet().retainAll(served);
        List<String> due = new ArrayList<>();
        for (String home : served) {
            Deque<Long> left =
                    deadlines.computeIfAbsent(
                            home,
                            any ->
                                    new ArrayDeque<>(
                                            DELAYS.stream()
                                                    .map(delay -> nanos + delay.toNanos())
                                                    .toList()));
            if (!left.isEmpty() && nanos - left.peek() >= 0) {
                left.remove();
                due.add(home);
            }
        }
        return due;
    }
}
