package io.understudy.access.account.model;

import java.time.Duration;
import java.time.Instant;

/**
 * The signed content of a session cookie. Times are in epoch seconds.
 *
 * @param id the session ID
 * @param account the user; empty for root, who signs in with a one-time link
 * @param count the account's version at sign-in
 * @param half the hash of the second secret, which the page sends apart from the cookie
 * @param began the time of sign-in
 * @param active the time of the last user activity
 * @param proven the time of the last authentication
 * @param granted the role of an external user; null for a local account
 * @param subject the {@link Identity#id} of the user
 */
public record SessionTicket(
        String id,
        String account,
        long count,
        String half,
        long began,
        long active,
        long proven,
        ExternalRole granted,
        String subject) {

    /** Lifetime of a session. */
    public static final Duration LONGEST = Duration.ofHours(12);

    /** Lifetime of a root session from a one-time link. */
    public static final Duration BY_LINK = Duration.ofHours(1);

    /** Inactivity after which a session becomes read-only. */
    public static final Duration IDLE = Duration.ofMinutes(30);

    /** How long an authentication counts as recent. */
    public static final Duration PROVEN = Duration.ofMinutes(10);

    /** Minimum interval between renewals of the ticket for user activity. */
    private static final Duration NOTED = Duration.ofMinutes(1);

    /** Returns whether it belongs to root and to no account. */
    public boolean ofRoot() {
        return account.isEmpty();
    }

    /** Returns whether its owner is this one, and not an earlier one with the same name. */
    public boolean belongsTo(Identity owner) {
        return owner.id().equals(subject);
    }

    /** Returns the expiry time. */
    public Instant end() {
        return Instant.ofEpochSecond(began).plus(ofRoot() ? BY_LINK : LONGEST);
    }

    /** Returns whether the session has expired. */
    public boolean isOver(Instant now) {
        return !now.isBefore(end());
    }

    /** Returns whether the session is read-only because of inactivity. */
    public boolean isIdle(Instant now) {
        return passed(active, now, IDLE);
    }

    /** Returns whether the user authenticated recently; always true for root. */
    public boolean isProven(Instant now) {
        return ofRoot() || !passed(proven, now, PROVEN);
    }

    /** Returns whether user activity should renew the ticket. */
    public boolean isStale(Instant now) {
        return !isIdle(now) && passed(active, now, NOTED);
    }

    /** Returns a copy that records user activity. */
    public SessionTicket used(Instant now) {
        return new SessionTicket(
                id, account, count, half, began, now.getEpochSecond(), proven, granted, subject);
    }

    /** Returns a copy that records a re-authentication. */
    public SessionTicket proven(Instant now) {
        long second = now.getEpochSecond();
        return new SessionTicket(id, account, count, half, began, second, second, granted, subject);
    }

    /** Returns a copy with a rechecked role. */
    public SessionTicket with(ExternalRole fresh) {
        return new SessionTicket(id, account, count, half, began, active, proven, fresh, subject);
    }

    private static boolean passed(long second, Instant now, Duration limit) {
        return now.getEpochSecond() - second >= limit.toSeconds();
    }
}
