package io.understudy.text;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Decodes files: as UTF-8, unless the first character declares a charset or the user names one. */
public final class TextDecoder {

    private static final String MARK = "\uFEFF";

    /** UTF-32LE precedes UTF-16LE, whose byte order mark is a prefix of its own. */
    private static final List<String> MARKED =
            List.of("UTF-8", "UTF-32LE", "UTF-32BE", "UTF-16LE", "UTF-16BE", "GB18030");

    private TextDecoder() {}

    /**
     * Returns the charset that the first character declares: a byte order mark, or ASCII in UTF-16.
     * The keys of existing secrets and passphrases depend on this rule, so it must not change.
     *
     * @param bytes the whole file, or an even number of its first bytes, at least four
     */
    public static Optional<Charset> declared(byte[] bytes) {
        for (String name : MARKED) {
            Charset charset = Charset.forName(name);
            byte[] mark = MARK.getBytes(charset);
            if (Arrays.equals(
                    bytes, 0, Math.min(bytes.length, mark.length), mark, 0, mark.length)) {
                return Optional.of(charset);
            }
        }
        if (bytes.length < 2 || bytes.length % 2 != 0) {
            return Optional.empty();
        }
        if (bytes[0] > 0 && bytes[1] == 0) {
            return Optional.of(UTF_16LE);
        }
        return bytes[0] == 0 && bytes[1] > 0 ? Optional.of(UTF_16BE) : Optional.empty();
    }

    /** Returns the text without its byte order mark; empty if any byte is invalid. */
    public static Optional<String> strict(byte[] bytes) {
        return strict(bytes, declared(bytes).orElse(UTF_8));
    }

    /** Does the same as {@link #strict(byte[])} in the given charset. */
    public static Optional<String> strict(byte[] bytes, Charset charset) {
        try {
            return Optional.of(
                    withoutMark(charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString()));
        } catch (CharacterCodingException invalid) {
            return Optional.empty();
        }
    }

    /**
     * Returns the text with {@code U+FFFD} for invalid bytes. This is for parsers that skip the
     * text around their content, such as comments, and refuse that character elsewhere.
     */
    public static String lenient(byte[] bytes) {
        return withoutMark(new String(bytes, declared(bytes).orElse(UTF_8)));
    }

    private static String withoutMark(String text) {
        return text.startsWith(MARK) ? text.substring(1) : text;
    }
}
