package io.understudy.core.config.parse;

import io.understudy.text.Phrase;
import java.util.Optional;

/**
 * Detects and replaces characters that resemble ASCII syntax: full-width forms from CJK input
 * methods, spaces copied from web pages, and typographic quotation marks.
 */
public final class Lookalikes {

    private static final char FIRST_WIDE = '\uFF01';
    private static final char LAST_WIDE = '\uFF5E';
    private static final int WIDE_TO_PLAIN = FIRST_WIDE - '!';

    private static final String QUOTES = "\u201C\u201D\u201E\u201F\u00AB\u00BB\u300C\u300D";
    private static final String SINGLE_QUOTES = "\u2018\u2019\u201A\u201B";
    private static final String COMMAS = "\u3001\uFF64";

    private Lookalikes() {}

    /**
     * Returns whether {@code c} is a blank, also one that {@link Character#isWhitespace} is not.
     */
    public static boolean isBlank(int c) {
        return Character.isWhitespace(c) || Character.isSpaceChar(c) || c == '\u200B';
    }

    /** Returns {@code text} without blanks of any kind at its ends. */
    public static String strip(String text) {
        int from = 0;
        int to = text.length();
        while (from < to && isBlank(text.charAt(from))) {
            from++;
        }
        while (to > from && isBlank(text.charAt(to - 1))) {
            to--;
        }
        return text.substring(from, to);
    }

    /** Returns a value without blanks and one pair of quotation marks around it, of any kind. */
    public static String bare(String value) {
        String stripped = strip(value);
        String plain = plain(stripped);
        int last = plain.length() - 1;
        boolean quoted =
                last > 0
                        && (plain.charAt(0) == '"' || plain.charAt(0) == '\'')
                        && plain.charAt(last) == plain.charAt(0);
        return quoted ? strip(stripped.substring(1, last)) : stripped;
    }

    /** Replaces lookalike characters with their ASCII equivalents. */
    public static String plain(String text) {
        StringBuilder plain = new StringBuilder();
        text.chars().forEach(c -> plain.append(plain((char) c)));
        return plain.toString();
    }

    private static char plain(char c) {
        if (c >= FIRST_WIDE && c <= LAST_WIDE) {
            return (char) (c - WIDE_TO_PLAIN);
        }
        if (QUOTES.indexOf(c) >= 0) {
            return '"';
        }
        if (SINGLE_QUOTES.indexOf(c) >= 0) {
            return '\'';
        }
        return COMMAS.indexOf(c) >= 0 ? ',' : isBlank(c) ? ' ' : c;
    }

    /** Describes a lookalike character in {@code text}, if there is one. */
    public static Optional<Phrase> said(String text) {
        for (char c : text.toCharArray()) {
            char plain = plain(c);
            if (plain != c && c > 0x7f) {
                return Optional.of(
                        plain == ' '
                                ? Phrase.of("other-blank", "U+%04X".formatted((int) c))
                                : Phrase.of("other-character", c, plain));
            }
        }
        return Optional.empty();
    }

    /** Adds a note to a problem whose text contains a lookalike character. */
    public static Problem explained(Problem problem) {
        return said(problem.field() + problem.problem())
                .map(s -> Phrase.of("and-then", problem.mend(), s))
                .map(mend -> new Problem(problem.field(), problem.problem(), mend))
                .orElse(problem);
    }
}
