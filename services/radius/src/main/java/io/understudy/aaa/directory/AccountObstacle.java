package io.understudy.aaa.directory;

import com.unboundid.ldap.sdk.BindResult;
import com.unboundid.ldap.sdk.Entry;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.ResultCode;
import com.unboundid.ldap.sdk.experimental.DraftBeheraLDAPPasswordPolicy10ResponseControl;
import java.time.Instant;
import java.util.List;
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

    private static final String FLAGS = "userAccountControl";
    private static final String COMPUTED_FLAGS = "msDS-User-Account-Control-Computed";
    private static final String END = "accountExpires";
    private static final String LOCK_OF_389 = "nsAccountLock";
    private static final String LOCK_OF_OPENLDAP = "pwdAccountLockedTime";

    /** The attributes that {@link #of(Entry, Instant)} looks at. */
    static final List<String> ATTRIBUTES =
            List.of(FLAGS, COMPUTED_FLAGS, END, LOCK_OF_389, LOCK_OF_OPENLDAP);

    private static final long DISABLED_FLAG = 0x2;
    private static final long LOCKED_FLAG = 0x10;

    /** Any other time is a lock that may have run out: only a bind tells. */
    private static final String FOR_GOOD = "000001010000Z";

    /** Active Directory counts tenths of microseconds from 1601 on; 0 is never. */
    private static final Instant FIRST_TICK = Instant.parse("1601-01-01T00:00:00Z");

    private static final long TICKS_PER_SECOND = 10_000_000;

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
        if ((number(user, FLAGS) & DISABLED_FLAG) != 0
                || "true".equalsIgnoreCase(user.getAttributeValue(LOCK_OF_389))
                || FOR_GOOD.equals(user.getAttributeValue(LOCK_OF_OPENLDAP))) {
            return Optional.of(DISABLED);
        }
        long end = number(user, END);
        if (end > 0 && !now.isBefore(FIRST_TICK.plusSeconds(end / TICKS_PER_SECOND))) {
            return Optional.of(EXPIRED);
        }
        return (number(user, COMPUTED_FLAGS) & LOCKED_FLAG) != 0
                ? Optional.of(LOCKED)
                : Optional.empty();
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

    private static long number(Entry user, String attribute) {
        Long value = user.getAttributeValueAsLong(attribute);
        return value == null ? 0 : value;
    }
}
