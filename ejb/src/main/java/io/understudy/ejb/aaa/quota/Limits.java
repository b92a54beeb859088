package io.understudy.ejb.aaa.quota;

import io.understudy.aaa.policy.PoolType;
import io.understudy.aaa.policy.Quota;
import io.understudy.aaa.policy.QuotaType;
import io.understudy.aaa.policy.RuleValues;
import io.understudy.aaa.policy.Throttle;
import io.understudy.ejb.aaa.rule.AttributeRule;
import io.understudy.ejb.management.Versions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * The quotas and pools that a user or group has in its own rows. Texts are null if not set.
 *
 * @param throttle the reply attributes that slow the user down once a quota is used up
 * @param pool the pool of IPv4 addresses
 */
@Schema(name = "RadiusLimits")
public record Limits(
        String name,
        List<QuotaSetting> quotas,
        String throttle,
        String pool,
        String framedPrefixPool,
        String delegatedPrefixPool,
        String version) {

    static Limits of(String name, List<AttributeRule> checks) {
        return new Limits(
                name,
                QuotaSetting.of(checks),
                AttributeRule.firstValue(checks, Throttle.ATTRIBUTE),
                AttributeRule.firstValue(checks, PoolType.ADDRESS.attribute()),
                AttributeRule.firstValue(checks, PoolType.FRAMED_PREFIX.attribute()),
                AttributeRule.firstValue(checks, PoolType.DELEGATED_PREFIX.attribute()),
                Versions.of(checks.stream().filter(Limits::isLimit).toList()));
    }

    /** Returns whether a check row is a quota, a throttle or a pool. */
    static boolean isLimit(AttributeRule row) {
        return QuotaType.named(row.attribute()).isPresent()
                || PoolType.named(row.attribute()).isPresent()
                || row.is(Throttle.ATTRIBUTE);
    }

    /** Returns the row that counts for each type of quota, which is the first. */
    public static Map<QuotaType, AttributeRule> quotaRows(List<AttributeRule> checks) {
        Map<QuotaType, AttributeRule> rows = new LinkedHashMap<>();
        checks.forEach(
                row ->
                        QuotaType.named(row.attribute())
                                .ifPresent(type -> rows.putIfAbsent(type, row)));
        return rows;
    }

    /** Returns the quota of a row; empty if it is none, or invalid. */
    public static Optional<Quota> quota(AttributeRule row) {
        try {
            return QuotaType.named(row.attribute())
                    .map(type -> Quota.parse(type, RuleValues.unquote(row.value()), ""));
        } catch (IllegalArgumentException invalid) {
            return Optional.empty();
        }
    }
}
