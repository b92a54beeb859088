package io.understudy.text;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Keeps text from users and other systems from starting a line or controlling a terminal. */
public final class SingleLine {

    /** Control characters except the tab, and Unicode's line and paragraph separators. */
    private static final String UNSAFE = "[\\p{Cc}\\p{Zl}\\p{Zp}&&[^\\t]]";

    private static final Pattern ONE = Pattern.compile(UNSAFE);
    private static final Pattern RUN = Pattern.compile(UNSAFE + "+");

    private SingleLine() {}

    /** Replaces each run of such characters with a space; for sentences that people read. */
    public static String of(String text) {
        return RUN.matcher(text).replaceAll(" ");
    }

    /** Replaces each such character with its Java escape; for logs. */
    public static String escaped(String text) {
        return ONE.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(escape(found.group().charAt(0))));
    }

    private static String escape(char unsafe) {
        return switch (unsafe) {
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            default -> String.format(Locale.ROOT, "\\u%04x", (int) unsafe);
        };
    }
}
