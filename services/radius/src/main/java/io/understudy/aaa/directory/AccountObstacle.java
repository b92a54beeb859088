package io.understudy.aaa.directory;

import com.unboundid.ldap.sdk.BindResult;
import com.unboundid.ldap.sdk.Entry;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.ResultCode;
import com.unboundid.ldap.sdk.experimental.DraftBeheraLDAPPasswordPolicy10ResponseControl;
import io.understudy.ldap.AccountStatus;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The directory's reasons against a user, and how its makers say them. */
public enum AccountObstacle {
    UNKNOWN("no user of this name is known, here or in the directory"),
    SEVERAL("the directory has several users of this name"),
    DISABLED("the account is disabled in the directory"),
    EXPIRED("the account has expired in the directory"),
    LOCKED("the account is locked in the directory"),
    RESTRICTED("the directory allows the account no login at this time or from here"),
    NO_GROUP("the user is in none of the directory's groups that directory.groups names"),
    OLD_PASSWORD("the password has to be changed in the directory"),
    WRONG_PASSWORD("the password is wrong");

    /** Active Directory puts the number of Windows's error into the text of a refused bind. */
    private static final Pattern WINDOWS_ERROR = Pattern.compile("\\bdata (\\p{XDigit}+)");

    private final String words;

    AccountObstacle(String words) {
        this.words = words;
    }

    /** Returns the reason as it is recorded. */
    public String words() {
        return words;
    }

    /** Returns what a user's entry says against them. */
    static Optional<AccountObstacle> of(Entry user, Instant now) {
        if (AccountStatus.isDisabled(user)) {
            return Optional.of(DISABLED);
        }
        if (AccountStatus.isExpired(user, now)) {
            return Optional.of(EXPIRED);
        }
        return AccountStatus.isLocked(user) ? Optional.of(LOCKED) : Optional.empty();
    }

    /**
     * Returns what a user's bind says against them.
     *
     * @throws LDAPException if it says that the directory is in trouble, and nothing of the user
     */
    static Optional<AccountObstacle> of(BindResult bind) throws LDAPException {
        var policy = DraftBeheraLDAPPasswordPolicy10ResponseControl.get(bind);
        if (policy != null && policy.getErrorType() != null) {
            return Optional.of(
                    switch (policy.getErrorType()) {
                        case ACCOUNT_LOCKED -> LOCKED;
                        default -> OLD_PASSWORD;
                    });
        }
        return switch (bind.getResultCode().intValue()) {
            case ResultCode.SUCCESS_INT_VALUE -> Optional.empty();
            case ResultCode.INVALID_CREDENTIALS_INT_VALUE ->
                    Optional.of(ofWindows(String.valueOf(bind.getDiagnosticMessage())));
            case ResultCode.INAPPROPRIATE_AUTHENTICATION_INT_VALUE -> Optional.of(WRONG_PASSWORD);
            case ResultCode.CONSTRAINT_VIOLATION_INT_VALUE -> Optional.of(LOCKED);
            default -> throw new LDAPException(bind);
        };
    }

    private static AccountObstacle ofWindows(String message) {
        Matcher error = WINDOWS_ERROR.matcher(message);
        return switch (error.find() ? error.group(1) : "") {
            case "530", "531" -> RESTRICTED;
            case "532", "773" -> OLD_PASSWORD;
            case "533" -> DISABLED;
            case "701" -> EXPIRED;
            case "775" -> LOCKED;
            default -> WRONG_PASSWORD;
        };
    }
}
