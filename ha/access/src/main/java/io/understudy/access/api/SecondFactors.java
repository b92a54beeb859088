package io.understudy.access.api;

import io.understudy.node.face.RefusedException;
import io.understudy.otp.Totp;
import java.util.List;

/**
 * Manages the TOTP tokens of local accounts. Every method but {@link #status} needs a quorum, as
 * {@link AdminAccounts} describes.
 */
public interface SecondFactors {

    /** Whether an account has a token. */
    record TotpState(boolean enabled, int recoveryCodesLeft) {}

    /**
     * The result of an enrolment.
     *
     * @param recoveryCodes shown only once
     */
    record Enrolled(AdminAccounts.AccountView account, List<String> recoveryCodes) {
        /** Omits the codes. */
        @Override
        public String toString() {
            return "Enrolled[" + account + "]";
        }
    }

    TotpState status(String name) throws RefusedException;

    /**
     * Gives an account its first token, and ends its sessions.
     *
     * @param code proves that the user's authenticator has the secret
     */
    Enrolled enrol(String name, Totp secret, String code, String by) throws RefusedException;

    /**
     * Uses up a code on all nodes.
     *
     * @param code null if the user has sent none
     * @throws RefusedException with {@link ErrorCode#CODE_NEEDED}, {@link ErrorCode#WRONG_CODE},
     *     {@link ErrorCode#TOO_MANY_ATTEMPTS} or {@link ErrorCode#NO_MAJORITY}
     */
    void verify(String name, String code) throws RefusedException;

    /** Removes an account's token, if it has one, and then ends its sessions. */
    AdminAccounts.AccountView reset(String name, String by) throws RefusedException;
}
