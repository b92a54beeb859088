package io.understudy.aaa.policy;

import java.util.List;
import java.util.Optional;

/**
 * The rules of an accepted login that still have to be applied with the database.
 *
 * @param throttle empty if a quota that is used up ends the user's access
 */
public record LoginTerms(List<Quota> quotas, Optional<Throttle> throttle, List<Pool> pools) {
    public static final LoginTerms NONE = new LoginTerms(List.of(), Optional.empty(), List.of());

    /** An IP pool, and the row that names it. */
    public record Pool(PoolType type, String name, String rule) {}

    /** Returns the same quotas without any pool. */
    public LoginTerms withoutPools() {
        return new LoginTerms(quotas, throttle, List.of());
    }
}
