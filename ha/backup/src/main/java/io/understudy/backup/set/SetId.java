package io.understudy.backup.set;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import io.understudy.core.node.NodeName;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.ResolverStyle;
import java.util.regex.Pattern;

/**
 * The name of a set, unique in the cluster: moment, node and four random digits, such as {@code
 * 20261218T040000123Z-alpha-7f3a}. Sorts by time. Also the name of its directory, so nothing else
 * is ever let in.
 *
 * @param text as written
 */
public record SetId(@JsonValue String text) implements Comparable<SetId> {

    private static final Pattern RULE =
            Pattern.compile("[0-9]{8}T[0-9]{9}Z-[A-Za-z][A-Za-z0-9-]{0,62}-[0-9a-f]{4}");
    private static final DateTimeFormatter MOMENT =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmssSSS'Z'")
                    .withResolverStyle(ResolverStyle.STRICT);
    private static final int MOMENT_LENGTH = 19;

    /**
     * Checks the rule.
     *
     * @throws IllegalArgumentException if {@code text} breaks it
     */
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public SetId {
        if (!isValid(text)) {
            throw new IllegalArgumentException(
                    "not a backup set name: expected one like 20261218T040000123Z-alpha-7f3a");
        }
    }

    /** Returns whether {@code text} may be the name of a set. */
    public static boolean isValid(String text) {
        if (!RULE.matcher(text).matches()) {
            return false;
        }
        try {
            LocalDateTime.parse(text.substring(0, MOMENT_LENGTH), MOMENT);
            return true;
        } catch (DateTimeException e) {
            return false;
        }
    }

    /**
     * Makes a new one.
     *
     * @param taken the moment whose data the set holds
     * @param from who makes it
     * @param random any number: tells apart what begins in the same millisecond
     */
    public static SetId of(Instant taken, NodeName from, int random) {
        return new SetId(
                MOMENT.format(taken.atOffset(ZoneOffset.UTC))
                        + "-"
                        + from
                        + String.format("-%04x", random & 0xffff));
    }

    @Override
    public int compareTo(SetId other) {
        return text.compareTo(other.text);
    }

    @Override
    public String toString() {
        return text;
    }
}
