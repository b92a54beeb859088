package io.understudy.otp;

import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.text.Normalizer;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** A TOTP secret with the parameters that every authenticator supports: SHA-1, 6 digits, 30 s. */
public final class Totp {
    static final int DIGITS = 6;

    static final int STEP_SECONDS = 30;
    private static final int MODULUS = 1_000_000;
    private static final int SECRET_BYTES = 20;
    private static final String ALGORITHM = "HmacSHA1";

    /** From 80 bits, which older tokens have, to 512. */
    private static final Pattern SECRET = Pattern.compile("[A-Z2-7]{16,103}");

    private final byte[] secret;

    private Totp(byte[] secret) {
        this.secret = secret;
    }

    /** Creates a secret of 160 bits. */
    public static Totp generate(SecureRandom random) {
        byte[] secret = new byte[SECRET_BYTES];
        random.nextBytes(secret);
        return new Totp(secret);
    }

    /** Parses a Base32 secret in any letter case, with or without spaces and padding. */
    public static Optional<Totp> parse(String text) {
        return Optional.of(normalize(text).replace("=", ""))
                .filter(SECRET.asMatchPredicate())
                .map(base32 -> new Totp(Base32.decode(base32)));
    }

    /** Converts full-width and lower-case characters, and removes spaces and hyphens. */
    static String normalize(String typed) {
        return Normalizer.normalize(typed, Normalizer.Form.NFKC)
                .replaceAll("[\\s-]", "")
                .toUpperCase(Locale.ROOT);
    }

    public String base32() {
        return Base32.encode(secret);
    }

    /** Returns the {@code otpauth} URI that an authenticator app reads from a QR code. */
    public String uri(String issuer, String account) {
        return "otpauth://totp/%1$s:%2$s?secret=%3$s&issuer=%1$s"
                .formatted(escape(issuer), escape(account), base32());
    }

    private static String escape(String label) {
        return URLEncoder.encode(label.replace(':', '-'), StandardCharsets.UTF_8)
                .replace("+", "%20");
    }

    /** Returns the code that is current at a time. */
    public String code(Instant time) {
        byte[] hash = hmac(step(time));
        int truncated =
                ByteBuffer.wrap(hash).getInt(hash[hash.length - 1] & 0xf) & Integer.MAX_VALUE;
        return Integer.toString(MODULUS + truncated % MODULUS).substring(1);
    }

    /** Returns the latest time step with this code. One step of clock drift is allowed each way. */
    OptionalLong match(String code, Instant now) {
        OptionalLong found = OptionalLong.empty();
        for (int drift = -1; drift <= 1; drift++) {
            Instant time = now.plusSeconds((long) drift * STEP_SECONDS);
            if (same(code(time), code)) {
                found = OptionalLong.of(step(time));
            }
        }
        return found;
    }

    /** Compares in constant time. */
    static boolean same(String expected, String typed) {
        return MessageDigest.isEqual(
                expected.getBytes(StandardCharsets.UTF_8), typed.getBytes(StandardCharsets.UTF_8));
    }

    private static long step(Instant time) {
        return Math.floorDiv(time.getEpochSecond(), STEP_SECONDS);
    }

    byte[] hmac(long counter) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(secret, ALGORITHM));
            return mac.doFinal(ByteBuffer.allocate(Long.BYTES).putLong(counter).array());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime lacks " + ALGORITHM, e);
        }
    }
}
