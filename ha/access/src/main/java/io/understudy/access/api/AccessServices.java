package io.understudy.access.api;

/**
 * The access control services of a running node. All are thread-safe.
 *
 * @param accounts local accounts and API tokens
 * @param sessions authentication and login sessions
 * @param secondFactors the TOTP tokens of local accounts
 * @param signInSettings the LDAP and OpenID Connect settings
 * @param audit the audit log
 */
public record AccessServices(
        AdminAccounts accounts,
        LoginSessions sessions,
        SecondFactors secondFactors,
        SignInSettings signInSettings,
        AuditLog audit) {}
