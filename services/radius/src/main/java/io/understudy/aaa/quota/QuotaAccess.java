package io.understudy.aaa.quota;

import java.util.List;

/** The level of access that a user's quotas allow. */
public enum QuotaAccess {
    FULL,
    THROTTLED,
    NONE;

    public static QuotaAccess of(List<Balance> balances, boolean throttles) {
        if (Balance.denying(balances, throttles).isPresent()) {
            return NONE;
        }
        return balances.stream().anyMatch(Balance::isUsedUp) ? THROTTLED : FULL;
    }
}
