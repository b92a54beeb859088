package io.understudy.core.https;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;

/**
 * From when to when a certificate counts.
 *
 * @param from its first second
 * @param to its last
 */
public record Validity(Instant from, Instant to) {

    /** A clock that shows less has lost its battery: whatever is made by it would be refused. */
    public static final Instant CLOCKS_BEGIN = Instant.parse("2026-01-01T00:00:00Z");

    /** For hosts and browsers whose clocks are behind. */
    private static final Duration BEFORE = Duration.ofDays(2);

    /** The longest that browsers take without asking who signed it. */
    private static final Duration OF_NODE = Duration.ofDays(397);

    private static final int YEARS_OF_AUTHORITY = 20;

    /** Returns that of a node's certificate made now. */
    public static Validity ofNode(Instant now) {
        Instant from = now.minus(BEFORE);
        return new Validity(from, from.plus(OF_NODE));
    }

    /** Returns that of an authority made now. */
    public static Validity ofAuthority(Instant now) {
        Instant from = now.minus(BEFORE);
        return new Validity(
                from, from.atOffset(ZoneOffset.UTC).plusYears(YEARS_OF_AUTHORITY).toInstant());
    }

    /** Returns whether a new one should be made: two thirds are over, or it does not count yet. */
    public boolean worn(Instant now) {
        Duration whole = Duration.between(from, to);
        return now.isBefore(from) || now.isAfter(from.plus(whole.multipliedBy(2).dividedBy(3)));
    }
}
