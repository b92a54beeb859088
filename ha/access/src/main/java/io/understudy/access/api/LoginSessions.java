package io.understudy.access.api;

import io.understudy.core.config.node.ProxySettings;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import java.util.Optional;

/** Authenticates users and API tokens. Sessions are stateless and valid on every node. */
public interface LoginSessions {

    /**
     * The credentials of a login attempt.
     *
     * @param address the client address
     * @param known the device cookie from an earlier sign-in, or null
     */
    record Credentials(String name, String password, String address, String known) {

        /** Omits the password. */
        @Override
        public String toString() {
            return "Credentials[" + name + " from " + address + "]";
        }
    }

    /**
     * The values that a browser stores for a session.
     *
     * @param ticket the session cookie
     * @param half a second secret, held by the page; the ticket is invalid without it
     * @param known the device cookie, which identifies the browser at the next sign-in
     * @param name the user name
     */
    record Session(String ticket, String half, String known, String name) {

        /** Omits the secrets. */
        @Override
        public String toString() {
            return "Session[" + name + "]";
        }
    }

    /**
     * Validates a session; empty if it is expired, revoked or invalid. Never blocks.
     *
     * @param half the page's second secret; null if it was not sent
     * @param personThere whether the request comes from user activity rather than polling
     */
    Optional<AuthenticatedUser> session(String ticket, String half, boolean personThere);

    /** Validates an API token; empty if it is expired or unknown. Never blocks. */
    Optional<AuthenticatedUser> program(String token);

    /**
     * Verifies credentials and starts a session.
     *
     * @param code the one-time code, or null; an account with a token needs it, see {@link
     *     SecondFactors#verify}
     * @throws RefusedException with {@link ErrorCode#WRONG_PASSWORD} (also for an unknown name),
     *     {@link ErrorCode#TOO_MANY_ATTEMPTS}, or for directory users {@link
     *     ErrorCode#DIRECTORY_SILENT} or {@link ErrorCode#NO_ROLE}
     */
    Session signIn(Credentials credentials, String code) throws RefusedException;

    /**
     * Replaces a session that its user has ended by changing the own account, with the password.
     *
     * @param version the account's version after that change
     */
    Session resume(AuthenticatedUser user, long version);

    /**
     * Re-authenticates a session with the password.
     *
     * @return the new ticket
     * @throws RefusedException as {@link #signIn}
     */
    String prove(AuthenticatedUser visitor, String password, String address)
            throws RefusedException;

    /**
     * Revokes a session, or all sessions of its user.
     *
     * @return whether a quorum stored it; if not, only this node enforces it, until it restarts
     */
    boolean signOut(AuthenticatedUser visitor, boolean everywhere);

    /**
     * A redirect to the OpenID Connect provider.
     *
     * @param url the authorization request
     * @param kept the encrypted state, which the browser holds in a cookie
     */
    record Departure(String url, String kept) {}

    /** Returns the display name of the provider, if one is configured. */
    Optional<String> provider();

    /**
     * Starts the authorization code flow.
     *
     * @param back the redirect URI
     * @param again whether the provider must authenticate the user again
     * @throws RefusedException with {@link ErrorCode#PROVIDER_SILENT}
     */
    Departure leave(String back, boolean again) throws RefusedException;

    /**
     * Completes the authorization code flow and starts a session.
     *
     * @param code the authorization code
     * @param state the state parameter of the callback
     * @param kept the state cookie, or null
     * @throws RefusedException with {@link ErrorCode#PROVIDER_REFUSED}, {@link
     *     ErrorCode#PROVIDER_SILENT}, {@link ErrorCode#CLOCK_OFF} or {@link ErrorCode#NO_ROLE}
     */
    Session arrive(String code, String state, String kept) throws RefusedException;

    /**
     * Re-authenticates a session through the provider.
     *
     * @return the new ticket
     * @throws RefusedException as {@link #arrive}, or if a different user signed in
     */
    String prove(AuthenticatedUser visitor, String code, String state, String kept)
            throws RefusedException;

    /** Returns the HTTPS port of this node; 0 if HTTPS is off. */
    int httpsPort();

    /** Returns the settings of this node for a reverse proxy. */
    ProxySettings proxy();

    /**
     * Returns a one-time link that creates the first administrator or, if there is one, grants an
     * administrator session for an hour. It is valid for an hour on this node, until a restart.
     */
    String link(String by) throws RefusedException;

    /**
     * Returns whether there is no administrator yet, so that a link needs a name and a password.
     */
    boolean lacksAdministrator();

    /**
     * Checks a link's code without consuming it.
     *
     * @throws RefusedException with {@link ErrorCode#LINK_VOID}
     */
    void requireGood(String code) throws RefusedException;

    /**
     * Consumes a link's code and starts a session.
     *
     * @param credentials name and password of the first administrator; ignored if there is one
     * @throws RefusedException with {@link ErrorCode#LINK_VOID}, or as {@link AdminAccounts#add}
     */
    Session follow(String code, Credentials credentials) throws RefusedException;
}
