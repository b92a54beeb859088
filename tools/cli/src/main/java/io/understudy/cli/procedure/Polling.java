package io.understudy.cli.procedure;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Failure;
import io.understudy.cli.remote.NodeClient;
import java.time.Duration;
import java.util.function.Predicate;

/** Follows something that the nodes run by themselves, also while they restart. */
public final class Polling {

    private static final long INTERVAL_MILLIS = 1_000;
    private static final Duration SILENCE_LIMIT = Duration.ofMinutes(20);

    private Polling() {}

    /**
     * Reads a resource until {@code goesOn} returns false, and returns its last state.
     *
     * @throws Failure if no node has answered for a long time
     */
    public static JsonNode follow(
            NodeClient client, String path, JsonNode first, Predicate<JsonNode> goesOn)
            throws InterruptedException {
        JsonNode state = first;
        long answered = System.nanoTime();
        while (goesOn.test(state)) {
            Thread.sleep(INTERVAL_MILLIS);
            try {
                state = client.get(path);
                answered = System.nanoTime();
            } catch (Failure restarting) {
                if (System.nanoTime() - answered > SILENCE_LIMIT.toNanos()) {
                    throw restarting;
                }
            }
        }
        return state;
    }
}
