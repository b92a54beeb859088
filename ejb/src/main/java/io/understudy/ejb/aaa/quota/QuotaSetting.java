package io.understudy.ejb.aaa.quota;

import io.understudy.aaa.policy.QuotaType;
import io.understudy.ejb.aaa.rule.AttributeRule;
import java.util.List;

/**
 * A quota as administrators write it.
 *
 * @param attribute such as {@code Max-Monthly-Octets}
 * @param limit with its unit, such as {@code 50 GB} or {@code 90 min}
 * @param reply the attribute that tells the device the remaining volume; null for none
 */
public record QuotaSetting(String attribute, String limit, String reply) {

    /** Returns the quotas among some check rows. A value that is invalid is shown as it is. */
    public static List<QuotaSetting> of(List<AttributeRule> checks) {
        return Limits.quotaRows(checks).entrySet().stream()
                .map(row -> of(row.getKey(), row.getValue()))
                .toList();
    }

    private static QuotaSetting of(QuotaType type, AttributeRule row) {
        return Limits.quota(row)
                .map(
                        quota ->
                                new QuotaSetting(
                                        type.attribute(),
                                        Amounts.format(type, quota.limit()),
                                        quota.reply().orElse(null)))
                .orElseGet(() -> new QuotaSetting(type.attribute(), row.value(), null));
    }
}
