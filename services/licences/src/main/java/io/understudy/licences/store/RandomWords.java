package io.understudy.licences.store;

import io.understudy.os.io.Digests;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Random;

/** Tokens and secrets: so random that the database keeps a plain hash of them. */
public final class RandomWords {

    private static final int BYTES = 24;

    private RandomWords() {}

    /** Returns 48 hexadecimal digits. */
    public static String next(Random random) {
        byte[] bytes = new byte[BYTES];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /** Returns the SHA-256 of a text, in hexadecimal digits. */
    public static String hash(String text) {
        return HexFormat.of()
                .formatHex(Digests.sha256().digest(text.getBytes(StandardCharsets.UTF_8)));
    }
}
