package io.understudy.ejb.aaa.user;

import io.understudy.ejb.aaa.rule.AttributeRule;
import io.understudy.ejb.aaa.rule.RuleEntity;
import io.understudy.ejb.management.Versions;
import java.time.ZoneId;
import java.util.List;

/**
 * A user as loaded from the database.
 *
 * @param passwordIds the IDs of the password rows; a new password gets a new row
 */
public record StoredUser(RadiusUser user, List<Long> passwordIds) {

    static StoredUser of(
            UserProfile profile,
            List<UserCheck> checks,
            List<UserReply> replies,
            List<String> groups) {
        return new StoredUser(
                new RadiusUser(
                        profile.username(),
                        RuleEntity.rules(checks),
                        RuleEntity.rules(replies),
                        groups,
                        profile.note(),
                        profile.host()),
                checks.stream()
                        .filter(row -> row.rule().holdsPassword())
                        .map(UserCheck::id)
                        .toList());
    }

    /** Returns a version that covers every editable field, and reveals nothing of the password. */
    String version() {
        return Versions.of(
                passwordIds,
                user.withoutPassword(),
                user.blocked(),
                AttributeRule.firstValue(user.checks(), RadiusUser.EXPIRATION),
                user.policy(),
                user.groups(),
                user.note(),
                user.host());
    }

    public NetworkUser view(ZoneId zone) {
        return user.view(zone, version());
    }
}
