package io.understudy.access.account.model;

import io.understudy.access.role.Role;

/**
 * A local user account.
 *
 * @param name the display name
 * @param role its role
 * @param password the password hash
 * @param count the version; an increase invalidates earlier sessions and pending edits
 * @param since creation time, ISO 8601. The fraction of the second is random, so that the value
 *     also serves as its {@link Identity}. Older members would drop a separate field.
 * @param here the day of last use, ISO 8601; null if never used
 */
public record LocalAccount(
        String name, Role role, StoredPassword password, long count, String since, String here) {

    /** Returns a copy with another role and all sessions invalidated. */
    public LocalAccount with(Role other) {
        return new LocalAccount(name, other, password, count + 1, since, here);
    }

    /** Returns a copy with another password, the same TOTP token and all sessions invalidated. */
    public LocalAccount with(StoredPassword other) {
        return new LocalAccount(
                name, role, other.withToken(password.token()), count + 1, since, here);
    }

    /** Returns a copy with another {@link StoredPassword#token}. Sessions stay valid. */
    public LocalAccount withToken(String token) {
        return new LocalAccount(name, role, password.withToken(token), count, since, here);
    }

    /** Returns whether signing in needs a one-time code. */
    public boolean needsCode() {
        return !password.token().isEmpty();
    }

    /** Returns a copy with all sessions invalidated. */
    public LocalAccount signedOut() {
        return new LocalAccount(name, role, password, count + 1, since, here);
    }

    /** Returns a copy with another day of last use. */
    public LocalAccount seen(String day) {
        return new LocalAccount(name, role, password, count, since, day);
    }

    /** Omits the password hash. */
    @Override
    public String toString() {
        return "LocalAccount[" + name + ", " + role + ", " + count + "]";
    }
}
