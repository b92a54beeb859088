package io.understudy.ejb.aaa.selfservice;

import io.understudy.aaa.policy.KnownPassword;
import io.understudy.ejb.aaa.totp.TotpStatus;

/**
 * A user who may use self-service.
 *
 * @param ends the expiry time, or null
 * @param credentials changes whenever the password or the token does; may hold the password
 */
public record OwnAccount(
        String name, KnownPassword password, TotpStatus totp, String ends, String credentials) {
    /** Omits the password. */
    @Override
    public String toString() {
        return "OwnAccount[" + name + "]";
    }
}
