package io.understudy.core.people;

import io.understudy.core.access.Role;

/**
 * A person's account.
 *
 * @param name as it is shown
 * @param role what it may do
 * @param password proves who it is
 * @param count raised by every change; sessions and changes made from an earlier one are void
 * @param since when it was made, ISO 8601; the fraction of the second is random, so that the value
 *     also serves as its {@link Identity}. Older members would drop a separate field.
 * @param here the last day on which the person was here, ISO 8601; null: never
 */
public record PersonAccount(
        String name, Role role, StoredPassword password, long count, String since, String here) {

    /** Returns the same account with another role and no session. */
    public PersonAccount with(Role other) {
        return new PersonAccount(name, other, password, count + 1, since, here);
    }

    /** Returns the same account with another password and no session. */
    public PersonAccount with(StoredPassword other) {
        return new PersonAccount(name, role, other, count + 1, since, here);
    }

    /** Returns the same account without any session. */
    public PersonAccount signedOut() {
        return new PersonAccount(name, role, password, count + 1, since, here);
    }

    /** Returns the same account after its person was here. */
    public PersonAccount seen(String day) {
        return new PersonAccount(name, role, password, count, since, day);
    }

    /** Says nothing of the password. */
    @Override
    public String toString() {
        return "PersonAccount[" + name + ", " + role + ", " + count + "]";
    }
}
