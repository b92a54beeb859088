package io.understudy.part.health;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Identifies a key without revealing it, so that two nodes can compare theirs. */
public final class KeyFingerprint {

    private static final byte[] PURPOSE =
            "understudy key fingerprint ".getBytes(StandardCharsets.US_ASCII);
    private static final int LENGTH = 8;

    private KeyFingerprint() {}

    /** Returns 16 hexadecimal digits. */
    public static String of(byte[] key) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            digest.update(PURPOSE);
            return HexFormat.of().formatHex(digest.digest(key), 0, LENGTH);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java runtime has SHA-256", e);
        }
    }
}
