package io.understudy.core.config.parse;

import io.understudy.text.Phrase;
import io.understudy.text.TextDecoder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;

/** Reads configuration files, passwords and secrets with {@link TextDecoder}. */
public final class SavedText {

    private static final String MARK = "\uFEFF";
    private static final char INVALID = '\uFFFD';

    private static final Pattern INVALID_COMMENT =
            Pattern.compile("(?<![^\\r\\n])[ \\t\\f]*([#;!])[^\\r\\n\uFFFD]*\uFFFD[^\\r\\n]*");

    private SavedText() {}

    /**
     * Reads the bytes of a file.
     *
     * @return the text without its byte order mark, or the one problem that names the invalid line
     */
    public static Checked<String> read(byte[] bytes) {
        return TextDecoder.strict(bytes)
                .map(text -> withoutNulls(bytes, text))
                .orElseGet(() -> invalid(bytes, TextDecoder.lenient(bytes)));
    }

    /**
     * Reads the bytes of a file whose encoding its sender named. A byte order mark knows better.
     *
     * @return the text, or the one problem that not all of it is in that encoding
     */
    public static Checked<String> read(byte[] bytes, Charset named) {
        if (TextDecoder.declared(bytes).isPresent() || named.equals(StandardCharsets.UTF_8)) {
            return read(bytes);
        }
        return TextDecoder.strict(bytes, named)
                .map(Checked::of)
                .orElseGet(() -> refused("", Phrase.of("not-in-encoding", named), "save"));
    }

    /**
     * Reads a file of keys and values that a member needs in order to start. Comment lines with
     * invalid bytes are emptied, because a comment must not keep a site down.
     */
    public static Checked<String> settings(byte[] bytes) {
        Checked<String> strict = read(bytes);
        if (strict.isGood()) {
            return strict;
        }
        String text = INVALID_COMMENT.matcher(TextDecoder.lenient(bytes)).replaceAll("$1");
        return text.indexOf(INVALID) < 0 ? withoutNulls(bytes, text) : invalid(bytes, text);
    }

    /**
     * Reads a file whose first line is a password. Blanks at the end of the line are no part of it.
     *
     * @return the password, empty for an empty file; or the one problem, which says nothing of it
     */
    public static Checked<String> password(byte[] bytes) {
        Checked<String> text = read(bytes);
        return text.isGood()
                ? Checked.of(text.orThrow().lines().findFirst().orElse("").stripTrailing())
                : text;
    }

    /**
     * Returns the bytes of a secret without what an editor or a shell put around it: white space at
     * the ends, and a byte order mark. A key that was saved in UTF-16 is the same as in UTF-8;
     * random bytes stay as they are.
     */
    public static byte[] secret(byte[] bytes) {
        return TextDecoder.declared(bytes)
                .flatMap(charset -> TextDecoder.strict(bytes, charset))
                .map(text -> text.replace(MARK, "").strip())
                .filter(text -> text.chars().allMatch(c -> c >= ' ' && c < 0x7f))
                .orElseGet(() -> new String(bytes, StandardCharsets.ISO_8859_1).strip())
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    private static Checked<String> withoutNulls(byte[] bytes, String text) {
        return text.indexOf('\0') < 0 || TextDecoder.declared(bytes).isPresent()
                ? Checked.of(text)
                : refused("", Phrase.of("has-zeros"), "save");
    }

    private static Checked<String> invalid(byte[] bytes, String lenient) {
        String line = "line " + lenient.substring(0, lenient.indexOf(INVALID) + 1).lines().count();
        return TextDecoder.declared(bytes)
                .map(charset -> refused(line, Phrase.of("ends-otherwise", charset), "save"))
                .orElseGet(() -> refused(line, Phrase.of("foreign-letters"), "save-or-convert"));
    }

    private static Checked<String> refused(String where, Phrase problem, String nextStep) {
        return Checked.failed(List.of(new Problem(where, problem, Phrase.of(nextStep))));
    }
}
