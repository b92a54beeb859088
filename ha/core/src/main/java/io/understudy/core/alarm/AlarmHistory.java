package io.understudy.core.alarm;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BinaryOperator;

/**
 * When alarms began, and what operators noted on them, by alarm ID. Nodes merge their histories in
 * any order with the same result, so this needs no quorum.
 */
public record AlarmHistory(Map<String, Incident> incidents, Map<String, AlarmNote> notes) {

    public static final AlarmHistory EMPTY = new AlarmHistory(Map.of(), Map.of());

    /** An alarm that recurs within this time, as after a failover, is the same incident. */
    public static final Duration RECURRENCE = Duration.ofMinutes(1);

    static final int MAX_NOTES = 500;

    /** A node that was off for longer cannot tell whether its incidents went on. */
    private static final Duration MAX_DOWNTIME = Duration.ofMinutes(30);

    private static final Comparator<AlarmNote> NEWEST_LAST =
            Comparator.comparing(AlarmNote::time).thenComparing(AlarmNote::toString);

    /** The time for which this node has seen an alarm open. */
    public record Incident(Instant since, Instant lastSeen) {
        private boolean wasSeenWithin(Duration time, Instant now) {
            return Duration.between(lastSeen, now).abs().compareTo(time) <= 0;
        }

        private Incident notAfter(Instant start) {
            return start.isBefore(since) ? new Incident(start, lastSeen) : this;
        }
    }

    public AlarmHistory {
        incidents = Map.copyOf(incidents);
        notes = Map.copyOf(notes);
    }

    /** Records that these alarms are open now, and forgets what has expired. */
    AlarmHistory seen(Collection<String> ids, Instant now) {
        Map<String, Incident> open = new HashMap<>(incidents);
        open.values().removeIf(incident -> !incident.wasSeenWithin(RECURRENCE, now));
        for (String id : ids) {
            open.merge(id, new Incident(now, now), (old, fresh) -> fresh.notAfter(old.since()));
        }
        return pruned(open, new HashMap<>(notes), now);
    }

    /** Adds a note. It replaces the earlier one even if that came from a clock that is ahead. */
    public AlarmHistory with(String id, AlarmNote note) {
        Map<String, AlarmNote> all = new HashMap<>(notes);
        all.merge(id, note, (old, fresh) -> fresh.notBefore(old.time().plusMillis(1)));
        return pruned(incidents, all, note.time());
    }

    /** Takes another node's newer notes, and its earlier start of each alarm that is open here. */
    public AlarmHistory merge(AlarmHistory other, Instant now) {
        Map<String, Incident> open = new HashMap<>(incidents);
        other.incidents.forEach(
                (id, theirs) ->
                        open.computeIfPresent(id, (same, own) -> own.notAfter(theirs.since())));
        Map<String, AlarmNote> all = new HashMap<>(notes);
        other.notes.forEach((id, note) -> all.merge(id, note, BinaryOperator.maxBy(NEWEST_LAST)));
        return pruned(open, all, now);
    }

    /** Returns a saved history for a node that starts, whose checks have yet to run. */
    public AlarmHistory restored(Instant now) {
        Map<String, Incident> open = new HashMap<>(incidents);
        open.values().removeIf(incident -> !incident.wasSeenWithin(MAX_DOWNTIME, now));
        open.replaceAll((id, incident) -> new Incident(incident.since(), now));
        return new AlarmHistory(open, notes);
    }

    private static AlarmHistory pruned(
            Map<String, Incident> open, Map<String, AlarmNote> notes, Instant now) {
        Instant oldest = now.minus(AlarmNote.MAX_SILENCE);
        notes.entrySet()
                .removeIf(
                        n -> n.getValue().time().isBefore(oldest) && !open.containsKey(n.getKey()));
        notes.keySet().stream()
                .sorted(Comparator.comparing(notes::get, NEWEST_LAST))
                .limit(Math.max(0, notes.size() - MAX_NOTES))
                .toList()
                .forEach(notes::remove);
        return new AlarmHistory(open, notes);
    }
}
