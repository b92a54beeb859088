package io.understudy.core.config.change;

import java.util.Arrays;

/**
 * One difference between two configurations.
 *
 * @param kind what happened to the field
 * @param field its path with names in place of numbers, e.g. {@code
 *     campus.instances[nms].services[web].delay}
 * @param before the value before; empty if added
 * @param after the value after; empty if removed
 */
public record Change(Kind kind, String field, String before, String after) {

    private static final int SHOWN_WHOLE = 80;

    /** What happened to a field. */
    public enum Kind {
        /** It was not there. */
        ADDED,
        /** It is no longer there. */
        REMOVED,
        /** It has another value. */
        CHANGED
    }

    /** Returns the change as one line: {@code + field: after}, {@code - field: before}, or both. */
    public String line() {
        return switch (kind) {
            case ADDED -> "+ " + field + ": " + after;
            case REMOVED -> "- " + field + ": " + before;
            case CHANGED ->
                    "~ "
                            + field
                            + ": "
                            + differingPart(before, after)
                            + " -> "
                            + differingPart(after, before);
        };
    }

    /** Shortens a long value, such as a command, to the words that differ and one on each side. */
    private static String differingPart(String value, String other) {
        if (Math.max(value.length(), other.length()) <= SHOWN_WHOLE) {
            return value;
        }
        String[] words = value.split(" ", -1);
        String[] others = other.split(" ", -1);
        int same = Math.max(0, Arrays.mismatch(words, others));
        int sameAtEnd = 0;
        while (same + sameAtEnd < Math.min(words.length, others.length)
                && words[words.length - 1 - sameAtEnd].equals(
                        others[others.length - 1 - sameAtEnd])) {
            sameAtEnd++;
        }
        int from = Math.max(0, same - 1);
        int to = words.length - Math.max(0, sameAtEnd - 1);
        return (from > 0 ? "... " : "")
                + String.join(" ", Arrays.copyOfRange(words, from, to))
                + (to < words.length ? " ..." : "");
    }
}
