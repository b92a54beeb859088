package io.understudy.otp;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The second factor of one user: a TOTP secret and ten recovery codes. The recovery codes are
 * derived from a second secret, which the user never gets.
 */
public final class OtpToken {
    static final int RECOVERY_CODES = 10;

    private static final int RECENT_STEPS = 20;
    private static final int RECOVERY_LENGTH = 12;
    private static final Pattern APPENDED =
            Pattern.compile("([0-9]{" + Totp.DIGITS + "}|(\\p{Alnum}{4}-){2}\\p{Alnum}{4})\\z");

    private final Totp totp;
    private final Totp recovery;

    /** The outcome of a verification. */
    public enum Result {
        ACCEPTED,
        /** Accepted, with a recovery code. */
        RECOVERED,
        WRONG,
        /** The code is valid, but it or a later one was accepted before. */
        USED,
        /** There were too many wrong codes, so this one was not checked. */
        THROTTLED
    }

    /** A result counts only once its state has replaced the previous one, atomically. */
    public record Verification(Result result, OtpState state) {}

    private OtpToken(Totp totp, Totp recovery) {
        this.totp = totp;
        this.recovery = recovery;
    }

    /** Creates a token with new recovery codes. */
    public static OtpToken create(Totp totp, SecureRandom random) {
        return new OtpToken(totp, Totp.generate(random));
    }

    /** Returns both secrets as text, for the caller to encrypt and store. */
    public String encode() {
        return totp.base32() + ":" + recovery.base32();
    }

    /** Reverses {@link #encode}; empty for any other text. */
    public static Optional<OtpToken> decode(String text) {
        String[] secrets = text.split(":", -1);
        return secrets.length != 2
                ? Optional.empty()
                : Totp.parse(secrets[0])
                        .flatMap(
                                totp ->
                                        Totp.parse(secrets[1])
                                                .map(recovery -> new OtpToken(totp, recovery)));
    }

    /**
     * Returns the length of the code at the end of a password; 0 if nothing there looks like one.
     */
    public static int appendedLength(byte[] password) {
        Matcher code = APPENDED.matcher(new String(password, StandardCharsets.ISO_8859_1));
        return code.find() ? code.group().length() : 0;
    }

    /** Returns all recovery codes, such as {@code k7qm-2xfa-p5rd}. Each has 60 bits. */
    public List<String> recoveryCodes() {
        return IntStream.range(0, RECOVERY_CODES)
                .mapToObj(this::recoveryCode)
                .map(code -> code.toLowerCase(Locale.ROOT).replaceAll("(.{4})(?=.)", "$1-"))
                .toList();
    }

    /** Returns the codes of the last ten minutes and the next one, and the last accepted code. */
    public List<String> recentCodes(OtpState state, Instant now) {
        List<String> codes = new ArrayList<>();
        for (long step = 1; step >= -RECENT_STEPS; step--) {
            codes.add(totp.code(now.plusSeconds(step * Totp.STEP_SECONDS)));
        }
        codes.add(totp.code(Instant.ofEpochSecond(state.lastStep() * Totp.STEP_SECONDS)));
        return codes;
    }

    /** Returns a keyed hash of typed text, by which its repetition is recognised. */
    public String fingerprint(String typed) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(encode().getBytes(UTF_8), mac.getAlgorithm()));
            return HexFormat.of().formatHex(mac.doFinal(Totp.normalize(typed).getBytes(UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has HmacSHA256", e);
        }
    }

    private String recoveryCode(int index) {
        return Base32.encode(recovery.hmac(index)).substring(0, RECOVERY_LENGTH);
    }

    /**
     * Verifies a TOTP or recovery code. Recovery codes cannot be guessed and are not throttled, so
     * that knowing the password is not enough to lock its owner out.
     */
    public Verification verify(String typed, OtpState state, Instant now) {
        String code = Totp.normalize(typed);
        String letters = code.replace('0', 'O').replace('1', 'L');
        for (int i = 0; i < RECOVERY_CODES; i++) {
            if (Totp.same(recoveryCode(i), letters)) {
                int used = state.usedRecoveryCodes() | 1 << i;
                return used == state.usedRecoveryCodes()
                        ? new Verification(Result.USED, state)
                        : new Verification(
                                Result.RECOVERED, new OtpState(state.lastStep(), used, 0, 0));
            }
        }
        return state.delay(now).isZero()
                ? verifyTotp(code, state, now)
                : new Verification(Result.THROTTLED, state);
    }

    private Verification verifyTotp(String code, OtpState state, Instant now) {
        OptionalLong step = totp.match(code, now);
        int used = state.usedRecoveryCodes();
        if (step.isEmpty()) {
            return new Verification(
                    Result.WRONG,
                    new OtpState(
                            state.lastStep(), used, state.failures() + 1, now.getEpochSecond()));
        }
        return step.getAsLong() <= state.lastStep()
                ? new Verification(Result.USED, state)
                : new Verification(Result.ACCEPTED, new OtpState(step.getAsLong(), used, 0, 0));
    }
}
