package io.understudy.part.health;

import io.understudy.os.io.Digests;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;

/** Identifies a key without revealing it, so that two nodes can compare theirs. */
public final class KeyFingerprint {

    private static final byte[] PURPOSE =
            "understudy key fingerprint ".getBytes(StandardCharsets.US_ASCII);
    private static final int LENGTH = 8;

    private KeyFingerprint() {}

    /** Returns 16 hexadecimal digits. */
    public static String of(byte[] key) {
        MessageDigest digest = Digests.sha256();
        digest.update(PURPOSE);
        return HexFormat.of().formatHex(digest.digest(key), 0, LENGTH);
    }
}
