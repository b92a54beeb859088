package io.understudy.ldap;

import com.unboundid.ldap.sdk.Entry;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;

/** Reads from a user's entry whether the account can be used. */
public final class AccountStatus {
    private static final String FLAGS = "userAccountControl";
    private static final String COMPUTED_FLAGS = "msDS-User-Account-Control-Computed";
    private static final String END = "accountExpires";
    private static final String LOCK_OF_389 = "nsAccountLock";
    private static final String LOCK_OF_OPENLDAP = "pwdAccountLockedTime";

    /** The attributes that this class reads. */
    public static final List<String> ATTRIBUTES =
            List.of(FLAGS, COMPUTED_FLAGS, END, LOCK_OF_389, LOCK_OF_OPENLDAP);

    /** The permanent ID in Active Directory, in RFC 4530, and in 389 Directory Server. */
    public static final List<String> IDS = List.of("objectGUID", "entryUUID", "nsUniqueId");

    private static final long DISABLED_FLAG = 0x2;
    private static final long LOCKED_FLAG = 0x10;

    /** Any other time is a lock that may have run out: only a bind tells. */
    private static final String FOR_GOOD = "000001010000Z";

    /** Active Directory counts tenths of microseconds from 1601 on; 0 is never. */
    private static final Instant FIRST_TICK = Instant.parse("1601-01-01T00:00:00Z");

    private static final long TICKS_PER_SECOND = 10_000_000;

    private AccountStatus() {}

    public static boolean isDisabled(Entry user) {
        return (number(user, FLAGS) & DISABLED_FLAG) != 0
                || "true".equalsIgnoreCase(user.getAttributeValue(LOCK_OF_389))
                || FOR_GOOD.equals(user.getAttributeValue(LOCK_OF_OPENLDAP));
    }

    public static boolean isExpired(Entry user, Instant now) {
        long end = number(user, END);
        return end > 0 && !now.isBefore(FIRST_TICK.plusSeconds(end / TICKS_PER_SECOND));
    }

    public static boolean isLocked(Entry user) {
        return (number(user, COMPUTED_FLAGS) & LOCKED_FLAG) != 0;
    }

    private static long number(Entry user, String attribute) {
        Long value = user.getAttributeValueAsLong(attribute);
        return value == null ? 0 : value;
    }

    /** Returns the ID that a new entry with the same name does not have; empty if there is none. */
    public static String id(Entry entry) {
        return IDS.stream()
                .map(entry::getAttributeValueBytes)
                .filter(Objects::nonNull)
                .findFirst()
                .map(HexFormat.of()::formatHex)
                .orElse("");
    }
}
