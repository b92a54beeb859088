package io.understudy.access.account;

import io.understudy.cluster.tls.NativeCrypto;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;

/** Signs cookie values with an HMAC that every node can verify. */
public final class CookieSigner {

    private static final int MOST = 4096;

    private final byte[] key;

    /**
     * @param key the same on all nodes, and used for one purpose only
     */
    public CookieSigner(byte[] key) {
        this.key = key.clone();
    }

    /** Returns the value and its signature in URL-safe Base64. */
    public String sign(byte[] text) {
        Base64.Encoder encoder = Base64.getUrlEncoder().withoutPadding();
        return encoder.encodeToString(text) + "." + encoder.encodeToString(hmac(text));
    }

    /** Returns the signed value, or empty if the signature is invalid. */
    public Optional<byte[]> verify(String signed) {
        int dot = signed == null || signed.length() > MOST ? -1 : signed.indexOf('.');
        if (dot < 0) {
            return Optional.empty();
        }
        try {
            byte[] text = Base64.getUrlDecoder().decode(signed.substring(0, dot));
            byte[] signature = Base64.getUrlDecoder().decode(signed.substring(dot + 1));
            return MessageDigest.isEqual(hmac(text), signature)
                    ? Optional.of(text)
                    : Optional.empty();
        } catch (IllegalArgumentException notOurs) {
            return Optional.empty();
        }
    }

    private byte[] hmac(byte[] text) {
        return NativeCrypto.hmac(key, text);
    }

    /** Returns the SHA-256 of a text, hexadecimal. */
    public static String hash(String text) {
        byte[] hash = NativeCrypto.sha256().digest(text.getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().formatHex(hash);
    }
}
