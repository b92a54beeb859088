package io.understudy.access.audit.model;

import java.time.Instant;
import java.util.Locale;
import java.util.Objects;

/**
 * Search criteria for audit records. An empty criterion matches every record.
 *
 * @param text a substring of any field, ignoring case
 * @param who the user, ignoring case
 * @param since the earliest time, ISO 8601
 * @param until the latest time, ISO 8601
 * @param after the cursor of the last record on the previous page
 * @param limit the page size
 */
public record AuditSearch(
        String text, String who, String since, String until, String after, int limit) {

    /** Maximum page size. */
    public static final int MOST = 500;

    /** Returns a copy with another cursor. */
    public AuditSearch after(String place) {
        return new AuditSearch(text, who, since, until, place, limit);
    }

    /** Returns whether no record from {@code begin} to {@code end} can match. */
    public boolean isPast(Instant begin, Instant end) {
        return !since.isEmpty() && end.isBefore(Instant.parse(since))
                || !until.isEmpty() && begin.isAfter(Instant.parse(until))
                || !after.isEmpty() && begin.isAfter(Instant.parse(after.split("/")[0]));
    }

    /** Returns whether a line of JSON can match, without parsing it. */
    public boolean mayFit(String line) {
        // Characters that JSON escapes do not appear literally in the line.
        boolean plain = text.chars().allMatch(c -> c >= ' ' && c != '"' && c != '\\');
        return !plain || lower(line).contains(lower(text));
    }

    /** Returns whether a record matches. */
    public boolean fits(AuditRecord record) {
        Instant at = record.instant();
        return (who.isEmpty() || who.equalsIgnoreCase(record.who()))
                && (since.isEmpty() || !at.isBefore(Instant.parse(since)))
                && (until.isEmpty() || !at.isAfter(Instant.parse(until)))
                && (text.isEmpty() || lower(words(record)).contains(lower(text)))
                && (after.isEmpty() || comesAfter(record));
    }

    private boolean comesAfter(AuditRecord record) {
        String[] place = after.split("/");
        int order = record.instant().compareTo(Instant.parse(place[0]));
        order = order == 0 ? record.member().compareTo(place[1]) : order;
        order = order == 0 ? Long.compare(record.number(), Long.parseLong(place[2])) : order;
        return order < 0;
    }

    private static String words(AuditRecord record) {
        return String.join(
                "\n",
                record.time(),
                record.member(),
                record.who(),
                record.how(),
                record.from(),
                record.permission(),
                record.object(),
                record.before(),
                record.after(),
                record.outcome(),
                record.comment(),
                Objects.toString(record.action(), ""),
                Objects.toString(record.operation(), ""));
    }

    private static String lower(String text) {
        return text.toLowerCase(Locale.ROOT);
    }
}
