package io.understudy.node.availability;

import io.understudy.core.view.AvailabilityView.OutagePeriod;
import io.understudy.core.view.AvailabilityView.Uptime;
import io.understudy.node.availability.HistoryEntry.Kind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * When one instance or service was up and down in a period, from the records of all nodes. Pure.
 */
final class Timeline {

    private static final List<Kind> BY_PRECEDENCE =
            List.of(Kind.SERVED_HERE, Kind.UNSERVED, Kind.SERVED_ELSEWHERE, Kind.OUTAGE);

    /** The cause that says only that the instance was being started or moved. */
    private static final String GENERAL_CAUSE = "FAILED";

    private static final long OBSERVATION_SKEW_MILLIS = 500;

    private final String instance;

    /** By their start; they do not overlap, and what none covers is unknown. */
    private final NavigableMap<Long, Segment> segments = new TreeMap<>();

    /** By their end, like {@link #outageEvents}. */
    private final NavigableMap<Long, HistoryEntry> moves = new TreeMap<>();

    private final NavigableMap<Long, HistoryEntry> outageEvents = new TreeMap<>();

    private record Segment(long from, long to, HistoryEntry source) {}

    /**
     * @param entries all that are kept of the instance; those before it was first served are
     *     ignored, as setting it up is no outage
     * @param overrides count before all entries
     */
    Timeline(
            String instance,
            List<HistoryEntry> entries,
            List<HistoryEntry> overrides,
            long from,
            long to) {
        this.instance = instance;
        long firstServed = firstServed(entries, to);
        overrides.forEach(entry -> fillGaps(entry, Math.max(from, firstServed), to));
        for (Kind kind : BY_PRECEDENCE) {
            entries.stream()
                    .filter(entry -> entry.kind() == kind)
                    .sorted(
                            Comparator.comparingLong(HistoryEntry::from)
                                    .thenComparing(HistoryEntry::node))
                    .forEach(entry -> fillGaps(entry, Math.max(from, firstServed), to));
        }
        for (HistoryEntry entry : entries) {
            if (entry.kind() == Kind.MOVE) {
                moves.put(entry.to(), entry);
            } else if (entry.kind() == Kind.OUTAGE) {
                outageEvents.put(entry.to(), entry);
            }
        }
    }

    /**
     * The standby may notice the first start a moment before the active node, which is no outage.
     */
    private static long firstServed(List<HistoryEntry> entries, long otherwise) {
        long seen =
                entries.stream()
                        .filter(Timeline::isUp)
                        .mapToLong(HistoryEntry::from)
                        .min()
                        .orElse(otherwise);
        return entries.stream()
                .filter(entry -> entry.kind() == Kind.SERVED_HERE)
                .mapToLong(HistoryEntry::from)
                .filter(own -> own - seen < OBSERVATION_SKEW_MILLIS)
                .min()
                .orElse(seen);
    }

    private static boolean isUp(HistoryEntry entry) {
        return entry.kind() == Kind.SERVED_HERE || entry.kind() == Kind.SERVED_ELSEWHERE;
    }

    /** Adds the parts of an entry that nothing covers yet. */
    private void fillGaps(HistoryEntry entry, long from, long to) {
        long at = Math.max(from, entry.from());
        long end = Math.min(to, entry.to());
        for (Segment known : List.copyOf(near(at, end))) {
            if (at < known.from()) {
                segments.put(at, new Segment(at, known.from(), entry));
            }
            at = Math.max(at, known.to());
        }
        if (at < end) {
            segments.put(at, new Segment(at, end, entry));
        }
    }

    /** Returns the segments that start in a range, and the one before them. */
    private Collection<Segment> near(long from, long to) {
        Long before = segments.floorKey(from);
        return from >= to
                ? List.of()
                : segments.subMap(before == null ? from : before, to).values();
    }

    boolean isEmpty() {
        return segments.isEmpty();
    }

    /** Returns the first and the last recorded moment, if there are any. */
    LongStream bounds() {
        return isEmpty()
                ? LongStream.empty()
                : LongStream.of(segments.firstKey(), segments.lastEntry().getValue().to());
    }

    /** Returns the downtime as entries for another timeline. */
    List<HistoryEntry> downtime() {
        return segments.values().stream()
                .filter(part -> !isUp(part.source()))
                .map(
                        part ->
                                HistoryEntry.span(
                                        Kind.UNSERVED,
                                        instance,
                                        part.source().node(),
                                        part.from(),
                                        part.to(),
                                        part.source().subject()))
                .toList();
    }

    Uptime uptime(long from, long to) {
        long up = 0;
        long down = 0;
        for (Segment segment : near(from, to)) {
            long millis = Math.max(0, Math.min(to, segment.to()) - Math.max(from, segment.from()));
            if (isUp(segment.source())) {
                up += millis;
            } else {
                down += millis;
            }
        }
        return Uptime.of(up, down, to - from - up - down);
    }

    /**
     * Returns the outages, oldest first. One that reaches {@code now} is still going on.
     *
     * @param services by name; each outage lists those that were down in it
     */
    List<OutagePeriod> outages(long now, Map<String, Timeline> services) {
        List<OutagePeriod> outages = new ArrayList<>();
        List<Segment> parts = new ArrayList<>();
        for (Segment segment : segments.values()) {
            if (!isUp(segment.source())) {
                // The two nodes, and an instance and its services, see one move at different times.
                if (!parts.isEmpty()
                        && segment.from() - parts.get(parts.size() - 1).to()
                                > 2 * OBSERVATION_SKEW_MILLIS) {
                    outages.add(outage(parts, now, services));
                    parts.clear();
                }
                parts.add(segment);
            }
        }
        if (!parts.isEmpty()) {
            outages.add(outage(parts, now, services));
        }
        return outages;
    }

    private OutagePeriod outage(List<Segment> parts, long now, Map<String, Timeline> services) {
        long from = parts.get(0).from();
        long to = parts.get(parts.size() - 1).to();
        Optional<HistoryEntry> move = overlapping(moves, from, to);
        // What blocks a node for a moment during a quick move is not its cause.
        String cause =
                overlapping(outageEvents, from, to)
                        .map(HistoryEntry::subject)
                        .orElseGet(() -> move.isPresent() ? GENERAL_CAUSE : longestCause(parts));
        return new OutagePeriod(
                instance,
                Instant.ofEpochMilli(from).toString(),
                to >= now ? null : Instant.ofEpochMilli(to).toString(),
                parts.stream().mapToLong(part -> part.to() - part.from()).sum(),
                cause,
                move.map(HistoryEntry::subject).orElse(null),
                move.map(HistoryEntry::detail).orElse(null),
                services.keySet().stream()
                        .filter(name -> services.get(name).uptime(from, to).downMillis() > 0)
                        .toList());
    }

    /** Returns the entry that ends first after the middle of an outage, if it overlaps that. */
    private static Optional<HistoryEntry> overlapping(
            NavigableMap<Long, HistoryEntry> byEnd, long from, long to) {
        return Optional.ofNullable(byEnd.ceilingEntry(from + (to - from) / 2))
                .map(Map.Entry::getValue)
                .filter(entry -> entry.from() < to);
    }

    private static String longestCause(List<Segment> parts) {
        Map<String, Long> millis =
                parts.stream()
                        .collect(
                                Collectors.groupingBy(
                                        part -> part.source().subject(),
                                        TreeMap::new,
                                        Collectors.summingLong(part -> part.to() - part.from())));
        return millis.entrySet().stream().max(Map.Entry.comparingByValue()).orElseThrow().getKey();
    }
}
