package io.understudy.ejb.aaa.user;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.understudy.aaa.packet.MacAddress;
import io.understudy.aaa.policy.RuleDates;
import io.understudy.ejb.aaa.rule.AccessPolicy;
import io.understudy.ejb.aaa.rule.AttributeRule;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Stream;

/**
 * A RADIUS user. FreeRADIUS has no user table: a user consists of the {@link UserCheck}, {@link
 * UserReply}, {@link UserMembership} and {@link UserProfile} rows with one name. The import history
 * stores this record as JSON, so its component names must not change.
 */
public record RadiusUser(
        @JsonProperty("name") String name,
        @JsonProperty("checks") List<AttributeRule> checks,
        @JsonProperty("replies") List<AttributeRule> replies,
        @JsonProperty("groups") List<String> groups,
        @JsonProperty("note") String note,
        @JsonProperty("host") String host) {

    static final String EXPIRATION = "Expiration";
    static final AttributeRule ACCEPT = AttributeRule.set("Auth-Type", "Accept");
    static final AttributeRule REJECT = AttributeRule.set("Auth-Type", "Reject");

    /** Returns a user without any rows. */
    static RadiusUser empty(String name) {
        return new RadiusUser(name, List.of(), List.of(), List.of(), null, null);
    }

    /** Returns what identifies a user: all spellings of a MAC address have the same key. */
    static String key(String name) {
        return MacAddress.read(name).map(MacAddress::digits).orElse(name);
    }

    /** Returns a copy with other check attributes. */
    public RadiusUser withChecks(List<AttributeRule> others) {
        return new RadiusUser(name, others, replies, groups, note, host);
    }

    boolean exists() {
        return !equals(empty(name));
    }

    boolean hasProfile() {
        return note != null || host != null;
    }

    List<AttributeRule> passwords() {
        return checks.stream().filter(AttributeRule::holdsPassword).toList();
    }

    /** A password that is compared is the condition of the Accept, which an edit must not lift. */
    boolean withoutPassword() {
        return checks.stream().anyMatch(RadiusUser::alwaysAccepts)
                && passwords().stream().allMatch(rule -> rule.op().matches("[:+]="));
    }

    private static boolean alwaysAccepts(AttributeRule rule) {
        return matches(rule, ACCEPT) && rule.op().equals(ACCEPT.op());
    }

    boolean blocked() {
        return checks.stream().anyMatch(rule -> matches(rule, REJECT));
    }

    AccessPolicy policy() {
        return AccessPolicy.of(checks, replies);
    }

    /** Returns the expiry time in ISO 8601, the stored text if it is not a date, or null. */
    String expiry(ZoneId zone) {
        String text = AttributeRule.firstValue(checks, EXPIRATION);
        try {
            return text == null ? null : RuleDates.read(text, zone).toString();
        } catch (DateTimeException e) {
            return text;
        }
    }

    /** Returns the check attributes that only other tools edit. */
    List<AttributeRule> otherChecks() {
        return AccessPolicy.otherRules(checks).stream()
                .filter(rule -> !rule.holdsPassword() && !rule.is(EXPIRATION))
                .filter(rule -> !alwaysAccepts(rule) && !matches(rule, REJECT))
                .toList();
    }

    /** Returns the reply attributes that only other tools edit. */
    List<AttributeRule> otherReplies() {
        return AccessPolicy.otherRules(replies);
    }

    /** Compares two users, ignoring the order of rules and the format of dates. */
    boolean equivalentTo(RadiusUser other, ZoneId zone) {
        return equals(other)
                || (passwords().equals(other.passwords())
                        && view(zone, null).equals(other.view(zone, null)));
    }

    NetworkUser view(ZoneId zone, String version) {
        AccessPolicy policy = policy();
        List<String> others =
                Stream.concat(otherChecks().stream(), otherReplies().stream())
                        .map(AttributeRule::masked)
                        .sorted()
                        .toList();
        return new NetworkUser(
                name,
                !passwords().isEmpty(),
                withoutPassword(),
                groups,
                expiry(zone),
                blocked(),
                policy.vlan(),
                policy.acl(),
                policy.times(),
                policy.maxSessions(),
                note,
                host,
                others,
                version);
    }

    private static boolean matches(AttributeRule rule, AttributeRule expected) {
        return rule.is(expected.attribute()) && rule.value().equalsIgnoreCase(expected.value());
    }
}
