package io.understudy.cli.freeradius;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Gives all rows that the source treats as one user, or one group, the same spelling of its name.
 */
final class SqlNames {

    /** FreeRADIUS writes characters outside its {@code safe_characters} as {@code =XX}. */
    private static final Pattern ESCAPE = Pattern.compile("=(2[1-9A-C]|3[B-F]|5[B-E]|60|7[B-E])");

    private final Map<String, String> spellings = new HashMap<>();
    private final boolean ignoresCase;

    SqlNames(boolean ignoresCase) {
        this.ignoresCase = ignoresCase;
    }

    static String unescape(String text) {
        return ESCAPE.matcher(text)
                .replaceAll(
                        escape ->
                                Matcher.quoteReplacement(
                                        Character.toString(Integer.parseInt(escape.group(1), 16))));
    }

    /** Returns the spelling that was registered first. MariaDB ignores trailing spaces too. */
    String register(String stored) {
        String name = unescape(stored);
        return ignoresCase
                ? spellings.computeIfAbsent(key(name), key -> name.stripTrailing())
                : name;
    }

    /** Returns the registered spelling of an unescaped name, or else the name. */
    String find(String name) {
        return spellings.getOrDefault(key(name), name);
    }

    private static String key(String name) {
        return name.stripTrailing().toLowerCase(Locale.ROOT);
    }
}
