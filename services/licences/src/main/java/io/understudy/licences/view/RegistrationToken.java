package io.understudy.licences.view;

/**
 * A token with which products register.
 *
 * @param product the only one that may; empty: any
 * @param state USABLE, EXPIRED, USED_UP or REVOKED
 * @param token its text, only in the answer that makes it
 */
public record RegistrationToken(
        long id,
        String product,
        String note,
        String ends,
        int most,
        int used,
        String state,
        String maker,
        String token) {}
