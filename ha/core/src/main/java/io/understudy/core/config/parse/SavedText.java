package io.understudy.core.config.parse;

import io.understudy.encoding.EncodingDetector;
import io.understudy.encoding.TextEncoding;
import io.understudy.text.Phrase;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * Text out of the bytes that a person's editor saved. UTF-8 is read, and what a byte order mark or
 * the bytes themselves show to be UTF-16 or UTF-32. The older encodings cannot be told from one
 * another with certainty, and a name misread would be worse than a question: such text is refused
 * by the name of the likely encoding, unless only comments have it.
 */
public final class SavedText {

    private static final String MARK = "\uFEFF";

    private static final int MAX_SUGGESTED_ENCODINGS = 2;

    /** With one of these a line begins that is a comment, in one kind of file or another. */
    private static final String COMMENT = "#;!";

    private SavedText() {}

    /**
     * Reads the bytes of a file.
     *
     * @return the text without its byte order mark, or the one problem that names the encoding
     */
    public static Checked<String> read(byte[] bytes) {
        Optional<TextEncoding> unicode = EncodingDetector.byFirstCharacter(bytes);
        if (unicode.isPresent()) {
            return unicode.get()
                    .decode(bytes)
                    .map(Checked::of)
                    .orElseGet(() -> refused(Phrase.of("ends-otherwise", unicode.get().label())));
        }
        Optional<String> text = TextEncoding.UTF_8.decode(bytes);
        if (text.isPresent()) {
            return text.get().indexOf('\0') < 0
                    ? Checked.of(text.get())
                    : refused(Phrase.of("has-zeros"));
        }
        int line = foreignLine(bytes);
        return line == 0
                ? Checked.of(new String(bytes, StandardCharsets.UTF_8))
                : Checked.failed(List.of(foreign(bytes, line)));
    }

    /**
     * Reads the bytes of a file whose encoding its sender named. A byte order mark knows better.
     *
     * @return the text, or the one problem that not all of it is in that encoding
     */
    public static Checked<String> read(byte[] bytes, Charset named) {
        if (EncodingDetector.byFirstCharacter(bytes).isPresent()
                || named.equals(StandardCharsets.UTF_8)) {
            return read(bytes);
        }
        return TextEncoding.decode(bytes, named)
                .map(Checked::of)
                .orElseGet(() -> refused(Phrase.of("not-in-encoding", named)));
    }

    /**
     * Reads the bytes of a file of which only names and numbers matter: letters of an older
     * encoding become {@code U+FFFD}, and the rest stays.
     */
    public static String readAll(byte[] bytes) {
        return read(bytes).value().orElseGet(() -> new String(bytes, StandardCharsets.UTF_8));
    }

    /**
     * Reads a file whose first line is a password. Blanks at the end of the line are no part of it.
     *
     * @return the password, empty for an empty file; or the one problem, which says nothing of it
     */
    public static Checked<String> password(byte[] bytes) {
        if (EncodingDetector.byFirstCharacter(bytes).isEmpty()
                && TextEncoding.UTF_8.decode(bytes).isEmpty()) {
            return Checked.failed(List.of(foreign(bytes, 1)));
        }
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
        return EncodingDetector.byFirstCharacter(bytes)
                .flatMap(encoding -> encoding.decode(bytes))
                .map(text -> text.replace(MARK, "").strip())
                .filter(text -> text.chars().allMatch(c -> c >= ' ' && c < 0x7f))
                .orElseGet(() -> new String(bytes, StandardCharsets.ISO_8859_1).strip())
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    /**
     * Returns the first line, counted from 1, that is neither UTF-8 nor a comment; 0 if there is
     * none. No letter of an older encoding has a byte that ends a line.
     */
    private static int foreignLine(byte[] bytes) {
        String[] lines = new String(bytes, StandardCharsets.ISO_8859_1).split("\r\n|\r|\n");
        for (int i = 0; i < lines.length; i++) {
            String line = lines[i].strip();
            boolean comment = !line.isEmpty() && COMMENT.indexOf(line.charAt(0)) >= 0;
            byte[] own = lines[i].getBytes(StandardCharsets.ISO_8859_1);
            if (!comment && TextEncoding.UTF_8.decode(own).isEmpty()) {
                return i + 1;
            }
        }
        return 0;
    }

    private static Checked<String> refused(Phrase problem) {
        return Checked.failed(List.of(new Problem("", problem, Phrase.of("save"))));
    }

    private static Problem foreign(byte[] bytes, int line) {
        List<String> likely =
                EncodingDetector.likelyLegacy(bytes).stream()
                        .limit(MAX_SUGGESTED_ENCODINGS)
                        .map(TextEncoding::label)
                        .toList();
        return new Problem(
                "line " + line,
                likely.isEmpty()
                        ? Phrase.of("foreign-letters")
                        : likely.size() == 1
                                ? Phrase.of("likely-in", likely.get(0))
                                : Phrase.of("likely-in-one-of", likely.toArray()),
                likely.isEmpty()
                        ? Phrase.of("save")
                        : Phrase.of(
                                "save-or-run",
                                "iconv -f " + likely.get(0) + " -t UTF-8 OLD > NEW"));
    }
}
