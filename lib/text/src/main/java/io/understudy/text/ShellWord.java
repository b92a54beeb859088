package io.understudy.text;

import java.util.regex.Pattern;

/** Quotes values for commands that people paste into a POSIX shell. */
public final class ShellWord {

    private static final Pattern SAFE = Pattern.compile("[\\w/.,:@%+-]+");

    private ShellWord() {}

    /** Returns the value as one word of a command, in single quotes unless it needs none. */
    public static String of(Object value) {
        String text = value.toString();
        return SAFE.matcher(text).matches() ? text : quoted(text);
    }

    /** Returns the value as one word of a command, always in single quotes. */
    public static String quoted(Object value) {
        return "'" + value.toString().replace("'", "'\\''") + "'";
    }
}
