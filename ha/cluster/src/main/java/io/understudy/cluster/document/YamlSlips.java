package io.understudy.cluster.document;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.understudy.core.config.parse.Lookalikes;
import io.understudy.core.config.parse.Problem;
import io.understudy.text.Phrase;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Slips of people who write YAML: blanks that are none, tabs, a key without a blank behind its
 * colon. What can only mean one thing is read so; of the rest the parser's words are put into a
 * sentence with the line where the slip is.
 */
final class YamlSlips {

    /** Blanks out of web pages (U+00A0 and its kin) and of input methods (U+3000). */
    private static final String BLANKS = "\\u00A0\\u2000-\\u200A\\u202F\\u3000";

    private static final char WIDE_BLANK = '\u3000';
    private static final Pattern INDENTATION =
            Pattern.compile("(?m)^ *[" + BLANKS + "][ " + BLANKS + "]*");
    private static final Pattern BEHIND =
            Pattern.compile("(?m)^( *(?:- +)*(?:-|[A-Za-z][A-Za-z0-9-]*:))[" + BLANKS + "]+");
    private static final Pattern TAB =
            Pattern.compile("(?m)(?<=[:,\\-\\[{])[ \\t]*\\t[ \\t]*|[ \\t]*\\t[ \\t]*(?=#|$)");
    private static final Pattern PLACE =
            Pattern.compile("in 'reader', line ([0-9]{1,9}), column [0-9]+:");
    private static final Pattern GLUED =
            Pattern.compile("\\s*(?:- +)*([A-Za-z][A-Za-z0-9-]*)(?::(?=[^\\s/])|\uFF1A)(.*)");

    private static final Pattern LEADING_TAB = Pattern.compile(" *\\t");
    private static final Pattern SECOND_COLON = Pattern.compile(": .*:(?: |$)");

    /** The parser notices a key without its blank up to so many lines later. */
    private static final int LINES_BACK = 2;

    private YamlSlips() {}

    /** Returns {@code text} with plain blanks where YAML counts them; its lines stay the same. */
    static String withPlainBlanks(String text) {
        String indented =
                INDENTATION.matcher(text).replaceAll(found -> " ".repeat(width(found.group())));
        String before;
        String after = indented;
        do {
            before = after;
            after = BEHIND.matcher(before).replaceAll("$1 ");
        } while (!after.equals(before));
        return after;
    }

    /** A wide blank takes the room of two, and so it was laid under the line above. */
    private static int width(String blanks) {
        return blanks.length() + (int) blanks.chars().filter(c -> c == WIDE_BLANK).count();
    }

    /** Returns {@code text} without the tabs that indent nothing. */
    static String withoutTabs(String text) {
        return TAB.matcher(text).replaceAll(" ");
    }

    /** Says what is wrong and where. */
    static Problem explain(String text, JsonProcessingException e) {
        String message = e.getOriginalMessage().strip().replaceAll("\\s*\\R\\s*", " ");
        int line = line(message, e);
        if (message.startsWith("Duplicate field")) {
            return new Problem(
                    place(line),
                    Phrase.of("second-key", message.substring("Duplicate field".length()).strip()),
                    Phrase.of("keep-one"));
        }
        String[] lines = text.split("\r\n|\r|\n", -1);
        String own = line >= 1 && line <= lines.length ? lines[line - 1] : "";
        if (message.contains("'\\t(TAB)'")) {
            return new Problem(
                    place(line),
                    Phrase.of(LEADING_TAB.matcher(own).lookingAt() ? "begins-with-tab" : "has-tab"),
                    Phrase.of("write-blanks"));
        }
        for (int i = Math.min(line, lines.length); i >= 1 && i >= line - LINES_BACK; i--) {
            Matcher glued = GLUED.matcher(lines[i - 1]);
            if (glued.matches()) {
                return glued(i, glued);
            }
        }
        if (message.contains("unknown escape character")) {
            return new Problem(
                    place(line), Phrase.of("quoted-backslash"), Phrase.of("write-single-quotes"));
        }
        if (message.startsWith("while scanning a quoted scalar")) {
            return new Problem(
                    place(first(message).orElse(line)),
                    Phrase.of("open-quote"),
                    Phrase.of("write-second-quote"));
        }
        if (message.startsWith("mapping values are not allowed") && SECOND_COLON.matcher(own).find()
                || message.contains("that cannot start any token")) {
            return new Problem(place(line), Phrase.of("means-else"), Phrase.of("write-in-quotes"));
        }
        Phrase mend = Phrase.of("mend-syntax");
        return new Problem(
                place(line),
                Phrase.of("no-yaml", message),
                Lookalikes.said(own).map(s -> Phrase.of("and-then", mend, s)).orElse(mend));
    }

    private static Problem glued(int line, MatchResult key) {
        return new Problem(
                place(line),
                Phrase.of("no-plain-colon", key.group(1)),
                Phrase.of("write", key.group(1) + ": " + Lookalikes.plain(key.group(2)).strip()));
    }

    private static Optional<Integer> first(String message) {
        Matcher place = PLACE.matcher(message);
        return place.find() ? Optional.of(Integer.valueOf(place.group(1))) : Optional.empty();
    }

    private static String place(int line) {
        return line < 1 ? "" : "line " + line;
    }

    /** The parser's own position is where its last good token began; its message knows better. */
    private static int line(String message, JsonProcessingException e) {
        int line = e.getLocation() == null ? 0 : e.getLocation().getLineNr();
        Matcher place = PLACE.matcher(message);
        while (place.find()) {
            line = Integer.parseInt(place.group(1));
        }
        return line;
    }
}
