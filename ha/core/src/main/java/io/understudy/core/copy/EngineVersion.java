package io.understudy.core.copy;

import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A version of an engine or of its programs. How much of it is the major version is the engine's
 * custom: PostgreSQL counts 15, 16, 17; MariaDB and Understudy 10.6, 10.11, 11.4. Of H2 the
 * versions count as one whose files are alike: 1.x, those from 2.0 on, and those from {@link
 * #H2_FILES} on.
 *
 * @param numbers without what packagers append; {@code major} the first one or two of them
 */
record EngineVersion(String numbers, String major) {

    /** From this version on, H2 writes files as the one in Understudy does, and reads no others. */
    static final String H2_FILES = "2.2";

    private static final Pattern NUMBERS = Pattern.compile("[0-9]{1,9}(\\.[0-9]{1,9})*");

    /** Reads it; a text without numbers counts as a whole. */
    static EngineVersion of(String product, String text) {
        Matcher matcher = NUMBERS.matcher(text);
        if (!matcher.find()) {
            return new EngineVersion(text, text);
        }
        String numbers = matcher.group();
        String[] parts = numbers.split("\\.");
        if (product.equalsIgnoreCase("H2")) {
            return new EngineVersion(numbers, files(parts));
        }
        boolean one = product.equalsIgnoreCase("PostgreSQL") && Integer.parseInt(parts[0]) >= 10;
        int count = Math.min(parts.length, one ? 1 : 2);
        return new EngineVersion(numbers, String.join(".", Arrays.copyOf(parts, count)));
    }

    private static String files(String[] parts) {
        int first = Integer.parseInt(parts[0]);
        int second = parts.length == 1 ? 0 : Integer.parseInt(parts[1]);
        if (first < 2) {
            return "1";
        }
        return first == 2 && second < 2 ? "2.0" : H2_FILES;
    }

    /** Returns whether this is of an earlier major version. */
    boolean before(EngineVersion other) {
        if (!NUMBERS.matcher(major).matches() || !NUMBERS.matcher(other.major).matches()) {
            return false;
        }
        int[] own = Arrays.stream(major.split("\\.")).mapToInt(Integer::parseInt).toArray();
        int[] theirs =
                Arrays.stream(other.major.split("\\.")).mapToInt(Integer::parseInt).toArray();
        return Arrays.compare(own, theirs) < 0;
    }
}
