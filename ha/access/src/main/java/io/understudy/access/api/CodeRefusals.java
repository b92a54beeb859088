package io.understudy.access.api;

import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.otp.OtpToken;
import io.understudy.text.Phrase;

/** The errors for one-time codes, which the console and self-service share. */
public final class CodeRefusals {
    private CodeRefusals() {}

    /** Throws if the user has sent no code. */
    public static void requirePresent(String code) throws RefusedException {
        if (code == null || code.isBlank()) {
            throw new RefusedException(ErrorCode.CODE_NEEDED, Phrase.of("totp-code-needed"));
        }
    }

    /** Throws unless a code was accepted. */
    public static void requireAccepted(OtpToken.Result result) throws RefusedException {
        switch (result) {
            case ACCEPTED, RECOVERED -> {}
            case WRONG ->
                    throw new RefusedException(ErrorCode.WRONG_CODE, Phrase.of("totp-code-wrong"));
            case USED ->
                    throw new RefusedException(
                            ErrorCode.WRONG_CODE,
                            Phrase.of("totp-code-used"),
                            Phrase.of("totp-next-code"));
            case THROTTLED ->
                    throw new RefusedException(
                            ErrorCode.TOO_MANY_ATTEMPTS,
                            Phrase.of("totp-throttled"),
                            Phrase.of("totp-wait-or-recover"));
        }
    }
}
