package io.understudy.aaa.policy;

import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A row that allows or denies commands on devices.
 *
 * @param allows what becomes of a command that fits
 * @param rule the row
 */
public record CommandRule(boolean allows, Pattern commands, String rule) {

    /**
     * Reads {@code allow show *} or {@code deny reload}; {@code *} stands for any words. A row that
     * is not understood denies everything: it may have been meant as a limit.
     */
    static CommandRule read(String value, String rule) {
        String[] parts = value.strip().split("\\s+", 2);
        String word = parts[0].toLowerCase(Locale.ROOT);
        boolean understood = parts.length == 2 && word.matches("allow|permit|deny");
        return new CommandRule(
                understood && !word.equals("deny"),
                understood ? pattern(parts[1]) : Pattern.compile(".*", Pattern.DOTALL),
                rule);
    }

    private static Pattern pattern(String words) {
        // "show *" is meant for "show" too.
        String end = words.endsWith(" *") ? "( .*)?" : "";
        String begin = end.isEmpty() ? words : words.substring(0, words.length() - 2);
        return Pattern.compile(
                Arrays.stream(begin.split("\\*", -1))
                                .map(Pattern::quote)
                                .collect(Collectors.joining(".*"))
                        + end,
                Pattern.CASE_INSENSITIVE | Pattern.DOTALL);
    }

    /** Returns whether the rule speaks of a command, written with single blanks. */
    public boolean isOf(String command) {
        return commands.matcher(command).matches();
    }
}
