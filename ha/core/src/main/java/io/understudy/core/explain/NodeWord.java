package io.understudy.core.explain;

import io.understudy.text.Phrase;
import java.util.List;

/**
 * A node's last word on an instance, as far as a headline rests on it.
 *
 * @param node who told it
 * @param phase where it is with the instance; null: it is not heard
 * @param stops what stops it from what: an action and an obstacle, as {@code TAKE_OVER PARKED}
 * @param trouble what failed there, in words that outlive the service's own; null: nothing did
 */
public record NodeWord(String node, String phase, List<String> stops, Phrase trouble) {

    /** Among the stops of a node that no longer renews what it reports. */
    public static final String STALE = "REPORT STALE";

    boolean isStopped(String action) {
        return stops.stream().anyMatch(stop -> stop.startsWith(action + " "));
    }

    boolean isStopped(String action, String obstacle) {
        return stops.contains(action + " " + obstacle);
    }
}
