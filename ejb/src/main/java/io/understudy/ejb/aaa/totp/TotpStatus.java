package io.understudy.ejb.aaa.totp;

/**
 * The second factor of a RADIUS user.
 *
 * @param enabled whether logins need a one-time code
 * @param since when the token was enrolled; null if there is none
 * @param throttledSeconds how long codes are still refused after too many wrong ones
 */
public record TotpStatus(
        String name, boolean enabled, String since, int recoveryCodesLeft, long throttledSeconds) {}
