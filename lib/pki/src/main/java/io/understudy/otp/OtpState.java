package io.understudy.otp;

import java.time.Duration;
import java.time.Instant;

/**
 * What a token has accepted and refused so far.
 *
 * @param lastStep the time step of the last accepted code; this and earlier ones are used up
 * @param usedRecoveryCodes one bit for each recovery code
 * @param failures wrong codes since the last accepted one
 * @param failedAt the time of the last wrong code, in epoch seconds
 */
public record OtpState(long lastStep, int usedRecoveryCodes, int failures, long failedAt) {
    /** The state of a new token. */
    public static final OtpState UNUSED = new OtpState(0, 0, 0, 0);

    private static final int FREE_FAILURES = 5;
    private static final long FIRST_DELAY_SECONDS = 30;
    private static final long MAX_DELAY_SECONDS = 900;

    public int recoveryCodesLeft() {
        return OtpToken.RECOVERY_CODES - Integer.bitCount(usedRecoveryCodes);
    }

    /** Returns how long codes are still refused unchecked. A clock that is set back ends that. */
    public Duration delay(Instant now) {
        if (failures < FREE_FAILURES) {
            return Duration.ZERO;
        }
        long delay =
                Math.min(
                        MAX_DELAY_SECONDS,
                        FIRST_DELAY_SECONDS << Math.min(failures - FREE_FAILURES, Byte.SIZE));
        return Duration.ofSeconds(Math.max(0, delay - Math.abs(now.getEpochSecond() - failedAt)));
    }
}
