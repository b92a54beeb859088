package io.understudy.presence.server;

import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Tells a cut link to another group's server from a server that has just started or ended. */
final class MissingLinks {

    /** Longer than the last report of a server that has ended counts as current. */
    private static final Duration GRACE = Duration.ofSeconds(10);

    private final Map<String, Long> since = new TreeMap<>();

    /** Takes the nodes whose servers work and are not linked; returns one for which that lasts. */
    Optional<String> lasting(Collection<String> unlinked, long nanos) {
        since.keySet().retainAll(unlinked);
        unlinked.forEach(node -> since.putIfAbsent(node, nanos));
        return since.keySet().stream()
                .filter(node -> nanos - since.get(node) >= GRACE.toNanos())
                .findFirst();
    }
}
