package io.understudy.aaa.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Parses and formats conditions on one line, such as {@code NAS-Identifier == "a, b", NAS-Port <
 * 8}. Between double quotes, a backslash escapes a quote or a backslash.
 */
public final class ConditionLine {

    /** The line without conditions, which every request meets. */
    public static final String ANY = "*";

    private static final Pattern TERM =
            Pattern.compile(
                    "\\s*([\\w./-]+?)\\s*((?>[:+<>!=]=|[=!][~*]|[=<>]))\\s*+"
                            + "(?:\"((?:[^\"\\\\]|\\\\.)*+)\"\\s*|(?!\")([^,]*+))(?:,|\\z)",
                    Pattern.DOTALL);

    private static final Pattern ESCAPE = Pattern.compile("\\\\([\"\\\\])");
    private static final Pattern PLAIN = Pattern.compile("[\\w.:@/-]+");

    private ConditionLine() {}

    /** One condition; its value is written as in a table. */
    public record Term(String attribute, String op, String value) {}

    /** Returns the conditions of a line, or throws IllegalArgumentException. */
    static List<Term> parse(String line) {
        List<Term> terms = new ArrayList<>();
        String text = line.strip();
        if (text.equals(ANY)) {
            return terms;
        }
        Matcher term = TERM.matcher(text);
        int at = 0;
        do {
            if (!term.region(at, text.length()).lookingAt()) {
                throw new IllegalArgumentException(
                        "write conditions like NAS-Identifier == sw1, NAS-Port < 8");
            }
            String value =
                    term.group(3) == null
                            ? term.group(4).strip()
                            : ESCAPE.matcher(term.group(3)).replaceAll("$1");
            terms.add(new Term(term.group(1), term.group(2), value));
            at = term.end();
        } while (at < text.length());
        return terms;
    }

    /** Returns the line that holds these conditions. */
    public static String format(List<Term> terms) {
        return terms.isEmpty()
                ? ANY
                : terms.stream()
                        .map(term -> term.attribute() + " " + term.op() + " " + quote(term.value()))
                        .collect(Collectors.joining(", "));
    }

    private static String quote(String value) {
        return PLAIN.matcher(value).matches()
                ? value
                : '"' + value.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
