package io.understudy.ejb.aaa.user;

import io.understudy.aaa.store.UnverifiedAccounts;

/**
 * The criteria of a user search.
 *
 * @param text part of the name, note or sponsor, or a MAC address; empty for all
 * @param guests only users with an expiry date
 * @param unverified only {@link UnverifiedAccounts}
 * @param group only its members; empty for all
 */
public record UserFilter(
        String text,
        boolean guests,
        boolean unverified,
        String group,
        State state,
        boolean withoutVouchers) {

    /** A state that the user's own rows or sessions show. */
    public enum State {
        ANY,
        BLOCKED,
        ONLINE,
        TOKEN,
        VOUCHER
    }

    public UserFilter(String text, boolean guests, boolean unverified) {
        this(text, guests, unverified, "", State.ANY, false);
    }

    /** Whether it matches every user, apart from {@link #withoutVouchers}. */
    boolean matchesAll() {
        return text.isEmpty() && isTextOnly();
    }

    boolean isTextOnly() {
        return !guests && !unverified && group.isEmpty() && state == State.ANY;
    }
}
