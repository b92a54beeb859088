package io.understudy.core.peer;

import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How far the versions of two members may lie apart. Versions are {@code MAJOR.MINOR.PATCH}, with
 * anything after a dash or a plus sign. One minor apart is what a rolling upgrade makes: everything
 * goes on, failover included, so that members can be upgraded one after the other. Versions 1.0 and
 * 1.1 both work with 0.3.
 */
public enum VersionSkew {
    /** The same text. */
    SAME,
    /** The same minor version: any two work together. */
    PATCH,
    /** Neighbouring minor versions: they work together; meant for the time of an upgrade. */
    MINOR,
    /** Further apart, another major version, or not to be read: they do not speak to each other. */
    REFUSED;

    private static final Pattern FORM =
            Pattern.compile("([0-9]{1,6})\\.([0-9]{1,6})(?:\\.[0-9]{1,6})?(?:[-+].*)?");

    private static final int[] LAST_BEFORE_1 = {0, 3};
    private static final int LAST_MINOR_FOR_0_3 = 1;

    /** Version 0.3 refuses another major version, so 1.0 and 1.1 announce themselves as 0.4. */
    private static final String ALIAS_OF_1 = "0.4.0-";

    /** Returns how two versions stand to each other; the order does not matter. */
    public static VersionSkew between(String one, String other) {
        if (one.equals(other)) {
            return SAME;
        }
        Optional<int[]> first = numbers(one);
        Optional<int[]> second = numbers(other);
        if (first.isEmpty() || second.isEmpty()) {
            return REFUSED;
        }
        if (first.get()[0] != second.get()[0]) {
            return crossesTo1(first.get(), second.get()) || crossesTo1(second.get(), first.get())
                    ? MINOR
                    : REFUSED;
        }
        int apart = Math.abs(first.get()[1] - second.get()[1]);
        return apart == 0 ? PATCH : apart == 1 ? MINOR : REFUSED;
    }

    private static boolean crossesTo1(int[] from, int[] to) {
        return Arrays.equals(from, LAST_BEFORE_1) && worksWith03(to);
    }

    private static boolean worksWith03(int[] version) {
        return version[0] == 1 && version[1] <= LAST_MINOR_FOR_0_3;
    }

    /** Returns a version as a member sends it when it connects. */
    public static String announced(String version) {
        return numbers(version).filter(VersionSkew::worksWith03).isPresent()
                ? ALIAS_OF_1 + version
                : version;
    }

    /** Reverses {@link #announced}. */
    public static String ofAnnounced(String text) {
        return text.startsWith(ALIAS_OF_1 + "1.") ? text.substring(ALIAS_OF_1.length()) : text;
    }

    /** Returns whether one is of an earlier minor or major version than the other. */
    public static boolean isEarlier(String one, String other) {
        Optional<int[]> later = numbers(other);
        return numbers(one)
                .flatMap(first -> later.map(second -> Arrays.compare(first, second) < 0))
                .orElse(false);
    }

    /** Returns whether two members so far apart work together. */
    public boolean allowed() {
        return this != REFUSED;
    }

    private static Optional<int[]> numbers(String version) {
        Matcher matcher = FORM.matcher(version);
        return matcher.matches()
                ? Optional.of(
                        new int[] {
                            Integer.parseInt(matcher.group(1)), Integer.parseInt(matcher.group(2))
                        })
                : Optional.empty();
    }
}
