package io.understudy.aaa.policy;

import java.util.Optional;

/**
 * The check row that makes a user's logins need a one-time code. Earlier releases do not know the
 * attribute, and therefore reject the user.
 *
 * @param user the name as it is stored
 * @param rule the row, such as {@code radcheck 4}
 */
public record TotpRequirement(String user, String rule) {
    public static final String ATTRIBUTE = "TOTP-Required";

    /** The reason for rejecting a user without a token. */
    public static final String DEMANDED =
            "a one-time code is required here, and the user has no token";

    /** Finds the row. It applies even if other entries stand in for the user's own rules. */
    static Optional<TotpRequirement> of(UserRows rows) {
        for (PolicyTables.AttributeRow row : rows.checks()) {
            if (row.attribute() != null && row.attribute().strip().equalsIgnoreCase(ATTRIBUTE)) {
                return Optional.of(new TotpRequirement(rows.name(), "radcheck " + row.id()));
            }
        }
        return Optional.empty();
    }

    /** Throws IllegalArgumentException if such a row would have no clear meaning. */
    static void validate(String value) {
        if (!value.equalsIgnoreCase("Yes")) {
            throw new IllegalArgumentException(ATTRIBUTE + " takes only the value Yes");
        }
    }
}
