package io.understudy.aaa.quota;

import io.understudy.aaa.policy.Quota;
import io.understudy.aaa.policy.QuotaType;
import java.util.List;
import java.util.Optional;

/** A quota, and the seconds or bytes of it that are used in its current period. */
public record Balance(Quota quota, long used) {

    /** Returns whether nothing is left. */
    public boolean isUsedUp() {
        return used >= quota.limit();
    }

    /**
     * Returns the quota that ends a user's access, if there is one. With a throttle that can only
     * be the end of the account's validity.
     */
    public static Optional<Quota> denying(List<Balance> balances, boolean throttles) {
        return balances.stream()
                .filter(Balance::isUsedUp)
                .map(Balance::quota)
                .filter(quota -> !throttles || quota.type().equals(QuotaType.VALIDITY))
                .findFirst();
    }
}
