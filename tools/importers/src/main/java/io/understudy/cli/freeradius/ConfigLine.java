package io.understudy.cli.freeradius;

import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A scanner over one line of a FreeRADIUS file. Its errors never quote the line, which may hold a
 * secret.
 */
public final class ConfigLine {

    private static final Pattern BARE = Pattern.compile("[^\\s,\"'`][^\\s,]*");
    private static final Pattern QUOTED = Pattern.compile("([\"'`])((?:\\\\.|(?!\\1).)*+)\\1");
    private static final Pattern UNTIL_COMMENT =
            Pattern.compile(
                    "(?:[=!]~\\s*/(?:\\\\.|[^/])*+/|([\"'`])(?:\\\\.|(?!\\1).)*+\\1|[^#])*+");
    private static final Pattern ESCAPE =
            Pattern.compile("(?:\\\\[0-3][0-7]{2})++|\\\\[\\\\\"nrt]");

    private final Console console;
    private final String source;
    private final String text;
    private int position;

    public ConfigLine(Console console, String source, String text) {
        this.console = console;
        this.source = source;
        this.text = text;
    }

    /** Returns the file and line number. */
    String source() {
        return source;
    }

    boolean isIndented() {
        return Character.isWhitespace(text.charAt(0));
    }

    /** Returns whether anything but white space and a comment is left. */
    public boolean hasMore() {
        while (position < text.length() && Character.isWhitespace(text.charAt(position))) {
            position++;
        }
        return position < text.length() && text.charAt(position) != '#';
    }

    boolean isAt(String token) {
        return hasMore() && text.startsWith(token, position);
    }

    /** Consumes a token if it comes next. */
    public boolean skip(String token) {
        boolean found = isAt(token);
        position += found ? token.length() : 0;
        return found;
    }

    /** Consumes a pattern if it comes next. */
    public Optional<Matcher> take(Pattern pattern) {
        Matcher matcher = pattern.matcher(text);
        if (!hasMore() || !matcher.region(position, text.length()).lookingAt()) {
            return Optional.empty();
        }
        position = matcher.end();
        return Optional.of(matcher);
    }

    /** Consumes a word or a quoted string. Backticks are kept, since they mark an expansion. */
    public String value() {
        return take(QUOTED)
                .map(ConfigLine::unquote)
                .or(() -> take(BARE).map(Matcher::group))
                .orElseThrow(() -> expected("\"VALUE\""));
    }

    /** Consumes the rest of the line, up to a comment. */
    String rest() {
        return take(UNTIL_COMMENT).map(found -> found.group().strip()).orElse("");
    }

    private static String unquote(Matcher quoted) {
        return switch (quoted.group(1)) {
            case "`" -> quoted.group();
            case "'" -> quoted.group(2).replaceAll("\\\\(['\\\\])", "$1");
            default ->
                    ESCAPE.matcher(quoted.group(2))
                            .replaceAll(
                                    escape -> Matcher.quoteReplacement(unescape(escape.group())));
        };
    }

    /** Octal escapes are bytes of UTF-8. */
    private static String unescape(String escapes) {
        return new String(
                escapes.translateEscapes().getBytes(StandardCharsets.ISO_8859_1),
                StandardCharsets.UTF_8);
    }

    Failure expected(String syntax) {
        return failure("migrate.syntax", syntax);
    }

    Failure failure(String key, Object detail) {
        return console.failure(ExitCode.FAILED, key, source, detail);
    }
}
