package io.understudy.access.api;

import io.understudy.access.account.model.Identity;
import io.understudy.access.role.Role;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Manages local accounts and API tokens. Reads are local. A change waits up to 10 s for a quorum,
 * then fails with {@link ErrorCode#NO_MAJORITY} or {@link ErrorCode#OUTCOME_UNKNOWN}.
 */
public interface AdminAccounts {

    /**
     * An account without its password.
     *
     * @param since creation time
     * @param here the day of last use; empty if never used
     * @param version increased by every change
     * @param totp whether signing in needs a one-time code
     */
    record AccountView(
            String name, String role, String since, String here, long version, boolean totp) {}

    /**
     * An API token without its secret.
     *
     * @param permissions granted permissions for which a user would have to re-enter the password
     * @param by the owning account; empty for root
     * @param since creation time
     * @param until expiry
     */
    record TokenView(
            String name,
            String role,
            List<String> permissions,
            String by,
            String since,
            String until) {}

    /**
     * A newly created token.
     *
     * @param token the secret, which is shown only once
     * @param view the stored attributes
     */
    record NewToken(String token, TokenView view) {

        /** Omits the secret. */
        @Override
        public String toString() {
            return "NewToken[" + view + "]";
        }
    }

    /**
     * A request for a new token.
     *
     * @param permissions granted permissions for which a user would have to re-enter the password
     * @param lasts the lifetime
     * @param owner the owning account; empty for root
     */
    record TokenSpec(
            String name, Role role, Set<String> permissions, Duration lasts, String owner) {}

    /** Returns all accounts, sorted by name. */
    List<AccountView> accounts();

    /** Returns all tokens. */
    List<TokenView> tokens();

    /** Returns the account that has this name now, however the name is written. */
    Optional<Identity> accountIdentity(String name);

    /** Returns the token that has this name now, however the name is written. */
    Optional<Identity> tokenIdentity(String name);

    /**
     * Creates an account.
     *
     * @param by the requesting user
     */
    AccountView add(String name, Role role, String password, String by) throws RefusedException;

    /**
     * Changes an account and ends its sessions.
     *
     * @param version the expected version; empty to skip the check
     * @param role empty to keep it
     * @param password empty to keep it
     * @param by the requesting user
     */
    AccountView change(
            String name,
            Optional<Long> version,
            Optional<Role> role,
            Optional<String> password,
            String by)
            throws RefusedException;

    /** Removes an account with its tokens. */
    void remove(String name, Optional<Long> version, String by) throws RefusedException;

    /** Creates a token. */
    NewToken token(TokenSpec order, String by) throws RefusedException;

    /** Removes a token. */
    void removeToken(String name, String by) throws RefusedException;
}
