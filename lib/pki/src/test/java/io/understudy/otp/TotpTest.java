package io.understudy.otp;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TotpTest {
    /** The ASCII digits 1234567890, twice: the secret of RFC 6238, appendix B. */
    private static final Totp RFC = Totp.parse("GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ").orElseThrow();

    private static final Instant NOW = Instant.ofEpochSecond(1_234_567_890);

    private final OtpToken token = OtpToken.create(RFC, new SecureRandom());
    private OtpState state = OtpState.UNUSED;

    private OtpToken.Result verify(String code, long secondsLater) {
        OtpToken.Verification verification =
                token.verify(code, state, NOW.plusSeconds(secondsLater));
        state = verification.state();
        return verification.result();
    }

    private static String code(long secondsLater) {
        return RFC.code(NOW.plusSeconds(secondsLater));
    }

    @ParameterizedTest
    @CsvSource({
        "59, 94287082",
        "1111111109, 07081804",
        "1111111111, 14050471",
        "1234567890, 89005924",
        "2000000000, 69279037",
        "20000000000, 65353130"
    })
    void codesAreTheLastSixDigitsOfTheRfcVectors(long time, String eightDigits) {
        assertEquals(eightDigits.substring(2), RFC.code(Instant.ofEpochSecond(time)));
    }

    @Test
    @Tag("full")
    void oathtoolComputesTheSameCodesForSecretsOfEveryLength() throws Exception {
        Random random = new Random(6238);
        for (int length = 10; length <= 64; length++) {
            byte[] secret = new byte[length];
            random.nextBytes(secret);
            long time = random.nextLong(8_000_000_000L);
            Totp totp = Totp.parse(Base32.encode(secret)).orElseThrow();
            String code = totp.code(Instant.ofEpochSecond(time));
            assertEquals(code, oathtool(time, "--base32", totp.base32()));
            assertEquals(code, oathtool(time, "--", HexFormat.of().formatHex(secret)));
        }
    }

    private static String oathtool(long time, String option, String secret) throws IOException {
        Process process =
                new ProcessBuilder("oathtool", "--totp", "--now=@" + time, option, secret)
                        .redirectErrorStream(true)
                        .start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    }

    @Test
    void eachCodeOfTheWindowIsAcceptedOnceAndNoEarlierOneAfterIt() {
        assertEquals(OtpToken.Result.WRONG, verify(code(-60), 0));
        assertEquals(OtpToken.Result.WRONG, verify(code(60), 0));
        assertEquals(OtpToken.Result.ACCEPTED, verify(code(-30), 0));
        assertEquals(OtpToken.Result.ACCEPTED, verify(code(30), 0));
        assertEquals(OtpToken.Result.USED, verify(code(30), 30));
        assertEquals(OtpToken.Result.USED, verify(code(0), 0));
    }

    @Test
    void wrongCodesDoubleTheDelayUpToFifteenMinutes() {
        long time = 0;
        List<Long> delays = new ArrayList<>();
        for (int i = 0; i < 11; i++) {
            assertEquals(OtpToken.Result.WRONG, verify("wrong", time));
            delays.add(state.delay(NOW.plusSeconds(time)).toSeconds());
            time += delays.get(i);
        }
        assertEquals(List.of(0L, 0L, 0L, 0L, 30L, 60L, 120L, 240L, 480L, 900L, 900L), delays);
        assertEquals(OtpToken.Result.THROTTLED, verify(code(time - 1), time - 1));
        assertEquals(OtpToken.Result.ACCEPTED, verify(code(time), time));
        assertEquals(0, state.failures());
    }

    @Test
    void aRecoveryCodeWorksOnceEvenWhileCodesAreThrottled() {
        state = new OtpState(0, 0, 9, NOW.getEpochSecond());
        List<String> codes = OtpToken.decode(token.encode()).orElseThrow().recoveryCodes();
        assertEquals(10, Set.copyOf(codes).size());
        assertEquals(
                OtpToken.Result.RECOVERED,
                verify(codes.get(9).replace("-", " ").toUpperCase(Locale.ROOT), 0));
        assertEquals(OtpToken.Result.USED, verify(codes.get(9), 0));
        assertEquals(9, state.recoveryCodesLeft());
        assertEquals(
                OtpToken.Result.WRONG,
                verify(OtpToken.create(RFC, new SecureRandom()).recoveryCodes().get(0), 0));
    }

    @Test
    void inputIsReadAsItIsTyped() {
        assertEquals(OtpToken.Result.ACCEPTED, verify("００５　９２４", 0));
        assertEquals(
                RFC.base32(),
                Totp.parse("gezd gnbv gy3t qojq gezd gnbv gy3t qojq==").orElseThrow().base32());
        assertEquals(Optional.empty(), Totp.parse("GEZDGNBV"));
        assertEquals(Optional.empty(), Totp.parse("3132333435363738393031323334"));
    }

    @ParameterizedTest
    @CsvSource({"secret2024123456, 6", "密码k7qm-2xfa-p5rd, 14", "secret12345, 0", "123456x, 0"})
    void anAppendedCodeIsFound(String password, int length) {
        assertEquals(length, OtpToken.appendedLength(password.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void theUriEscapesItsLabels() {
        assertEquals(
                "otpauth://totp/Campus%20A:a-b%26c?secret=" + RFC.base32() + "&issuer=Campus%20A",
                RFC.uri("Campus A", "a:b&c"));
    }
}
