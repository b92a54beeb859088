package io.understudy.ejb.aaa.voucher;

import io.understudy.aaa.policy.Quota;
import io.understudy.aaa.policy.QuotaType;
import io.understudy.aaa.policy.RuleDates;
import io.understudy.aaa.quota.Credits;
import io.understudy.aaa.quota.Usage;
import io.understudy.ejb.aaa.quota.Limits;
import io.understudy.ejb.aaa.rule.AttributeRule;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A voucher as loaded from the database.
 *
 * @param checks the user's check rows; none if the user was deleted
 * @param code as it is stored; empty if the password has been changed since
 * @param usage by the period that it covers, for {@code TOTAL} and the periods of its quotas
 */
record StoredVoucher(
        String name,
        List<AttributeRule> checks,
        Optional<String> code,
        Map<QuotaType.Period, Usage> usage,
        Credits credits,
        boolean online) {

    static final String EXPIRATION = "Expiration";
    static final AttributeRule REJECT = AttributeRule.set("Auth-Type", "Reject");

    List<Quota> quotas() {
        return Limits.quotaRows(checks).values().stream()
                .flatMap(row -> Limits.quota(row).stream())
                .toList();
    }

    boolean isRevoked() {
        return checks.stream()
                .anyMatch(
                        row ->
                                row.is(REJECT.attribute())
                                        && row.value().equalsIgnoreCase(REJECT.value()));
    }

    /** A date that cannot be read rejects the user, so it counts as past. */
    Optional<Instant> expiry(ZoneId zone) {
        try {
            return Optional.ofNullable(AttributeRule.firstValue(checks, EXPIRATION))
                    .map(date -> RuleDates.read(date, zone));
        } catch (DateTimeException e) {
            return Optional.of(Instant.EPOCH);
        }
    }

    Voucher view(ZonedDateTime now) {
        Usage total = usage.get(QuotaType.Period.TOTAL);
        return new Voucher(
                name,
                state(now),
                total.firstStart().map(Instant::toString).orElse(null),
                total.seconds(),
                total.input() + total.output(),
                online);
    }

    Voucher.State state(ZonedDateTime now) {
        if (checks.isEmpty()) {
            return Voucher.State.DELETED;
        }
        if (isRevoked()) {
            return Voucher.State.REVOKED;
        }
        List<QuotaType> usedUp =
                quotas().stream()
                        .filter(
                                quota ->
                                        usage.get(quota.type().period())
                                                        .amount(quota.type(), now.toInstant())
                                                >= credits.applyTo(quota, now).limit())
                        .map(Quota::type)
                        .toList();
        if (usedUp.stream().anyMatch(type -> !type.equals(QuotaType.VALIDITY))) {
            return Voucher.State.USED_UP;
        }
        if (!usedUp.isEmpty()
                || expiry(now.getZone()).filter(end -> !end.isAfter(now.toInstant())).isPresent()) {
            return Voucher.State.EXPIRED;
        }
        return usage.get(QuotaType.Period.TOTAL).firstStart().isEmpty()
                        && credits.entries().isEmpty()
                ? Voucher.State.UNUSED
                : Voucher.State.ACTIVE;
    }
}
