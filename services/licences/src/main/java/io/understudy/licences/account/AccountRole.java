package io.understudy.licences.account;

/** The console's roles, within one account; each may do what those before it may. */
public enum AccountRole {
    /** Sees the account and its registrations. */
    VIEWER,
    /** Makes and revokes tokens, and removes registrations. */
    OPERATOR,
    /** Names the account's people. */
    ADMINISTRATOR
}
