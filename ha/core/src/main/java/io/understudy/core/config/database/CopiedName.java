package io.understudy.core.config.database;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * Validates the names of an operator's existing databases. They may use any script and are
 * case-sensitive.
 */
public final class CopiedName {

    /** The rule as shown to users. */
    public static final String RULE =
            "letters and digits of any script, inner spaces, and any of _ - . $ # @ + ~ ("
                    + " ); do not start with - or a dot";

    /** Excludes quotes, slashes and separators, so a name never needs escaping. */
    private static final Pattern NAME =
            Pattern.compile("(?![-. ])[\\p{L}\\p{M}\\p{N}_$#@+~(). -]{1,64}(?<! )");

    private CopiedName() {}

    /** Returns whether the name is valid. */
    public static boolean isValid(String name) {
        return NAME.matcher(name).matches();
    }

    /** Returns the length in bytes. */
    public static int bytes(String name) {
        return name.getBytes(StandardCharsets.UTF_8).length;
    }

    /**
     * Returns how many bytes MariaDB's directory of that name takes: five for each character that
     * is no letter, digit or underscore of ASCII.
     */
    public static int bytesAsDirectory(String name) {
        return name.chars().map(c -> isPlain(c) ? 1 : 5).sum();
    }

    private static boolean isPlain(int c) {
        return c < 128 && (Character.isLetterOrDigit(c) || c == '_');
    }
}
