package io.understudy.storage.mariadb;

import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * How far a server has come: the highest sequence number of each replication domain. In strict mode
 * these only grow.
 */
record GtidPosition(Map<Long, Long> sequences) {

    private static final Pattern GTID = Pattern.compile("(\\d+)-\\d+-(\\d+)");

    /** Reads every GTID in a text, such as {@code 0-1-17,2-1-5}. */
    static GtidPosition parse(String text) {
        return new GtidPosition(
                GTID.matcher(text)
                        .results()
                        .collect(
                                Collectors.toUnmodifiableMap(
                                        gtid -> Long.valueOf(gtid.group(1)),
                                        gtid -> Long.valueOf(gtid.group(2)),
                                        Math::max)));
    }

    /** Returns whether this is at or beyond {@code other} in every domain. */
    boolean covers(GtidPosition other) {
        return other.sequences.entrySet().stream()
                .allMatch(
                        domain -> sequences.getOrDefault(domain.getKey(), 0L) >= domain.getValue());
    }
}
