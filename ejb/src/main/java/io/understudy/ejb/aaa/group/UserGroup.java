package io.understudy.ejb.aaa.group;

import io.understudy.ejb.aaa.rule.AccessPolicy;
import io.understudy.ejb.aaa.rule.AttributeRule;
import io.understudy.ejb.management.Versions;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** A group of users. It exists as long as it has members or rules. */
public record UserGroup(
        String name, long members, List<AttributeRule> checks, List<AttributeRule> replies) {

    /**
     * Part of the policy. Its operator tells it from the rows of other tools, which the view lists.
     */
    private static final AttributeRule FALL_THROUGH =
            new AttributeRule("Fall-Through", "+=", "Yes");

    /**
     * Returns this group with another policy, keeping the rules of other tools. The replies are
     * written as defaults, so that a user's own VLAN or filter takes precedence.
     */
    UserGroup with(AccessPolicy policy) {
        return new UserGroup(
                name,
                members,
                Stream.concat(policy.checks(checks).stream(), otherRules(checks)).toList(),
                Stream.concat(
                                policy.replies(replies).stream().map(AttributeRule::asDefault),
                                otherRules(replies))
                        .toList());
    }

    /**
     * Returns an edit of this group as it is to be stored. A group without rules lets a member's
     * later groups apply, and its first rule must not end that.
     */
    public UserGroup editedTo(UserGroup edited) {
        List<AttributeRule> stored = edited.replies;
        if (!hasRules() && edited.hasRules()) {
            stored = Stream.concat(stored.stream(), Stream.of(FALL_THROUGH)).toList();
        } else if (edited.checks.isEmpty()
                && stored.equals(List.of(FALL_THROUGH))
                && !edited.equals(this)) {
            stored = List.of();
        }
        return new UserGroup(name, members, edited.checks, stored);
    }

    /**
     * Returns the replies with which a group gets its first attributes, so that it hides no later
     * one.
     */
    public static List<AttributeRule> firstReplies(
            List<AttributeRule> checks, List<AttributeRule> replies) {
        boolean asWritten =
                (checks.isEmpty() && replies.isEmpty())
                        || checks.stream()
                                .anyMatch(rule -> !Set.of(":=", "=", "+=").contains(rule.op()))
                        || replies.stream()
                                .anyMatch(
                                        rule ->
                                                rule.attribute()
                                                        .equalsIgnoreCase(
                                                                FALL_THROUGH.attribute()));
        return asWritten
                ? replies
                : Stream.concat(replies.stream(), Stream.of(FALL_THROUGH)).toList();
    }

    /** Returns this group with a row that has no effect, if it would otherwise not exist. */
    UserGroup stored() {
        return exists() ? this : new UserGroup(name, members, checks, List.of(FALL_THROUGH));
    }

    private boolean hasRules() {
        return !checks.isEmpty() || !replies.isEmpty();
    }

    public boolean exists() {
        return members > 0 || hasRules();
    }

    String version() {
        return Versions.of(AccessPolicy.of(checks, replies));
    }

    NetworkGroup view() {
        AccessPolicy policy = AccessPolicy.of(checks, replies);
        return new NetworkGroup(
                name,
                members,
                policy.vlan(),
                policy.acl(),
                policy.times(),
                policy.maxSessions(),
                Stream.concat(otherRules(checks), otherRules(replies))
                        .filter(rule -> !rule.equals(FALL_THROUGH))
                        .map(AttributeRule::masked)
                        .toList(),
                version());
    }

    private static Stream<AttributeRule> otherRules(List<AttributeRule> rules) {
        return AccessPolicy.otherRules(rules).stream();
    }
}
