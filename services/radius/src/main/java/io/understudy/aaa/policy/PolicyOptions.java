package io.understudy.aaa.policy;

import io.understudy.aaa.settings.RadiusKeys;
import java.util.Optional;

/**
 * The settings that affect how rules are evaluated.
 *
 * @param defaultProfile the user whose groups apply to everybody without a {@code User-Profile}
 * @param ignoreCase whether a user name may be typed in any letter case
 */
public record PolicyOptions(Realms realms, Optional<String> defaultProfile, boolean ignoreCase) {

    /** Every realm is local, and there is no default profile. */
    public static final PolicyOptions DEFAULTS =
            new PolicyOptions(Realms.parse(""), Optional.empty());

    /** Creates options with case-sensitive user names. */
    public PolicyOptions(Realms realms, Optional<String> defaultProfile) {
        this(realms, defaultProfile, false);
    }

    /** Parses the value of {@code radius.ignore-case}. */
    public static boolean ignoresCase(Optional<String> setting) {
        String value = setting.orElse(RadiusKeys.IGNORE_CASE.defaultValue());
        if (!value.matches("(?i)yes|true|no|false")) {
            throw new IllegalArgumentException(
                    RadiusKeys.IGNORE_CASE + " is '" + value + "': write yes or no");
        }
        return value.matches("(?i)yes|true");
    }
}
