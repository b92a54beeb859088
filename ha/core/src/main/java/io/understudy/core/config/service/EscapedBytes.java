package io.understudy.core.config.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The bytes of a probe's text: UTF-8, with a backslash before n, r, t, xHH or another backslash.
 */
public final class EscapedBytes {

    private static final Pattern PIECE =
            Pattern.compile("([^\\\\]+)|\\\\x(\\p{XDigit}{2})|\\\\([nrt\\\\])");

    private EscapedBytes() {}

    /** Returns the bytes; empty if the text has an unknown escape. */
    public static Optional<byte[]> parse(String text) {
        ByteBuffer bytes = ByteBuffer.allocate(text.getBytes(UTF_8).length);
        Matcher piece = PIECE.matcher(text);
        for (int at = 0; at < text.length(); at = piece.end()) {
            if (!piece.region(at, text.length()).lookingAt()) {
                return Optional.empty();
            } else if (piece.group(1) != null) {
                bytes.put(piece.group(1).getBytes(UTF_8));
            } else if (piece.group(2) != null) {
                bytes.put((byte) Integer.parseInt(piece.group(2), 16));
            } else {
                bytes.put(piece.group().translateEscapes().getBytes(UTF_8));
            }
        }
        return Optional.of(Arrays.copyOf(bytes.array(), bytes.position()));
    }
}
