package io.understudy.node.availability;

import io.understudy.node.availability.HistoryEntry.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Turns frequent observations of who serves each instance into spans of time. Never blocks. */
final class UptimeObserver {

    /** A longer pause between two observations, as of a frozen process, stays unrecorded. */
    private static final long MAX_PAUSE_MILLIS = 2_000;

    /** A node that has just started may not have heard the active node yet. */
    private static final long START_MILLIS = 30_000;

    private static final int MAX_PENDING = 10_000;

    private final String node;
    private final long startedAt;
    private final Map<String, HistoryEntry> open = new HashMap<>();
    private final List<HistoryEntry> closed = new ArrayList<>();

    UptimeObserver(String node, long startedAt) {
        this.node = node;
        this.startedAt = startedAt;
    }

    /**
     * Takes one observation.
     *
     * @param cause empty unless the instance is unserved
     * @param silentMillis for how long the node that served last has been silent; else 0
     */
    synchronized void observe(
            String instance, Kind kind, String cause, long now, long silentMillis) {
        HistoryEntry last = open.get(instance);
        if (last == null && kind == Kind.UNSERVED && Math.abs(now - startedAt) < START_MILLIS) {
            return;
        }
        long from = now;
        if (last != null) {
            if (reaches(last, now)) {
                last = last.grownTo(now, 0);
                if (last.kind() == kind && last.subject().equals(cause)) {
                    open.put(instance, last);
                    return;
                }
            }
            if (last.kind() == Kind.SERVED_ELSEWHERE && kind == Kind.UNSERVED) {
                // Silence is noticed late: the outage began with the last heartbeat.
                from = Math.min(now, Math.max(last.from(), now - silentMillis));
            }
            if (closed.size() < MAX_PENDING) {
                closed.add(last);
            }
        }
        open.put(instance, HistoryEntry.span(kind, instance, node, from, now, cause));
    }

    synchronized boolean isObserving(String instance) {
        return open.containsKey(instance);
    }

    private static boolean reaches(HistoryEntry span, long now) {
        return Math.abs(now - span.to()) <= MAX_PAUSE_MILLIS;
    }

    /** Returns the spans that have ended since the last call, and the open ones up to now. */
    synchronized List<HistoryEntry> drain(long now) {
        List<HistoryEntry> spans = new ArrayList<>(closed);
        closed.clear();
        open.values().forEach(span -> spans.add(reaches(span, now) ? span.grownTo(now, 0) : span));
        open.values().removeIf(span -> now - span.to() > START_MILLIS);
        return spans;
    }
}
