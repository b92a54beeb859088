package io.understudy.aaa.password;

import io.understudy.os.io.Digests;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The digest of a password followed by a salt, which may be empty. */
public final class SaltedDigest {

    private static final Pattern HEX = Pattern.compile("(?:0[xX])?(\\p{XDigit}+)");

    private final MessageDigest algorithm;
    private final byte[] stored;

    private SaltedDigest(MessageDigest algorithm, byte[] stored) {
        this.algorithm = algorithm;
        this.stored = stored;
    }

    /**
     * Parses the digest and salt, for use by one thread; empty if they are malformed.
     *
     * @param algorithms the candidates, which the length tells apart
     */
    public static Optional<SaltedDigest> parse(
            String text, List<String> algorithms, boolean salted) {
        for (String name : algorithms) {
            MessageDigest algorithm = Digests.of(name);
            int length = algorithm.getDigestLength();
            byte[] bytes = decode(text, length);
            if (salted ? bytes.length > length : bytes.length == length) {
                return Optional.of(new SaltedDigest(algorithm, bytes));
            }
        }
        return Optional.empty();
    }

    /**
     * Decodes hexadecimal of at least {@code length} bytes, or else Base64; no bytes if neither.
     */
    public static byte[] decode(String text, int length) {
        Matcher hex = HEX.matcher(text.strip());
        try {
            return hex.matches() && hex.group(1).length() >= 2 * length
                    ? HexFormat.of().parseHex(hex.group(1))
                    // PostgreSQL and MariaDB break long Base64 into lines.
                    : Base64.getDecoder().decode(text.strip().replace("\n", ""));
        } catch (IllegalArgumentException malformed) {
            return new byte[0];
        }
    }

    /** Returns whether this is the digest of a password. */
    public boolean matches(byte[] password) {
        int length = algorithm.getDigestLength();
        algorithm.update(password);
        algorithm.update(stored, length, stored.length - length);
        return MessageDigest.isEqual(algorithm.digest(), Arrays.copyOf(stored, length));
    }
}
