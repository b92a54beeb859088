package io.understudy.storage.mariadb;

import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A set of transactions, as ranges of numbers by source. For MariaDB the source is a replication
 * domain, and its highest number stands for all before it. For MySQL it is a server's UUID.
 *
 * @param ranges the last number by the first; ranges neither overlap nor touch
 */
public record GtidPosition(Map<String, NavigableMap<Long, Long>> ranges) {
    private static final Pattern MARIADB = Pattern.compile("(\\d+)-\\d+-(\\d+)");
    private static final Pattern RANGE = Pattern.compile("(\\d+)(?:-(\\d+))?");

    /** Reads a list such as {@code 0-1-17,2-1-5} or {@code UUID:1-5:7,UUID:tag:1}. */
    public static GtidPosition parse(String text) {
        Map<String, NavigableMap<Long, Long>> ranges = new TreeMap<>();
        if (!text.contains(":")) {
            MARIADB.matcher(text)
                    .results()
                    .forEach(gtid -> add(ranges, gtid.group(1), 1, Long.parseLong(gtid.group(2))));
            return new GtidPosition(ranges);
        }
        for (String set : text.split(",", -1)) {
            String[] parts = set.strip().split(":", -1);
            String source = parts[0];
            for (int i = 1; i < parts.length; i++) {
                Matcher range = RANGE.matcher(parts[i]);
                if (range.matches()) {
                    add(
                            ranges,
                            source,
                            Long.parseLong(range.group(1)),
                            Long.parseLong(range.group(range.group(2) == null ? 1 : 2)));
                } else {
                    source = parts[0] + ":" + parts[i];
                }
            }
        }
        return new GtidPosition(ranges);
    }

    private static void add(
            Map<String, NavigableMap<Long, Long>> all, String source, long from, long to) {
        NavigableMap<Long, Long> ranges = all.computeIfAbsent(source, any -> new TreeMap<>());
        long first = from;
        long last = to;
        for (Map.Entry<Long, Long> other = ranges.floorEntry(last + 1);
                other != null && other.getValue() >= first - 1;
                other = ranges.floorEntry(last + 1)) {
            first = Math.min(first, other.getKey());
            last = Math.max(last, other.getValue());
            ranges.remove(other.getKey());
        }
        ranges.put(first, last);
    }

    /** Returns whether this has every transaction of {@code other}. */
    public boolean covers(GtidPosition other) {
        return other.ranges.entrySet().stream()
                .allMatch(
                        source ->
                                source.getValue().entrySet().stream()
                                        .allMatch(
                                                range ->
                                                        has(
                                                                source.getKey(),
                                                                range.getKey(),
                                                                range.getValue())));
    }

    private boolean has(String source, long first, long last) {
        Map.Entry<Long, Long> range =
                ranges.getOrDefault(source, Collections.emptyNavigableMap()).floorEntry(first);
        return last < first || (range != null && range.getValue() >= last);
    }

    /** Returns the transactions of the sources that match. */
    public GtidPosition from(Predicate<String> source) {
        Map<String, NavigableMap<Long, Long>> kept = new TreeMap<>(ranges);
        kept.keySet().removeIf(source.negate());
        return new GtidPosition(kept);
    }

    /** Returns the set in MySQL's notation. */
    public String asSet() {
        return ranges.entrySet().stream()
                .map(
                        source ->
                                source.getKey()
                                        + source.getValue().entrySet().stream()
                                                .map(
                                                        range ->
                                                                ":"
                                                                        + range.getKey()
                                                                        + "-"
                                                                        + range.getValue())
                                                .collect(Collectors.joining()))
                .collect(Collectors.joining(","));
    }
}
