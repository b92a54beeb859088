package io.understudy.ejb.aaa.quota;

import io.understudy.aaa.policy.PoolType;
import io.understudy.aaa.policy.Quota;
import io.understudy.aaa.policy.QuotaType;
import io.understudy.aaa.policy.RuleValues;
import io.understudy.aaa.policy.Throttle;
import io.understudy.ejb.aaa.rule.AttributeRule;
import io.understudy.ejb.aaa.rule.RadiusFields;
import io.understudy.part.control.ServiceException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Applies a request to check rows. Other rows, and limits that do not change, stay as they are. */
final class LimitsEditor {

    private final List<AttributeRule> stored;
    private final String operator;
    private final List<AttributeRule> rows = new ArrayList<>();

    /**
     * @param operator for new rows
     */
    LimitsEditor(List<AttributeRule> stored, String operator) {
        this.stored = stored;
        this.operator = operator;
    }

    /** Returns all check rows after the change. */
    List<AttributeRule> apply(LimitsRequest request) throws ServiceException {
        stored.stream().filter(row -> !Limits.isLimit(row)).forEach(rows::add);
        Set<QuotaType> given = new HashSet<>();
        for (QuotaSetting setting :
                Objects.requireNonNullElse(request.quotas(), List.<QuotaSetting>of())) {
            String name = setting == null ? "" : Objects.toString(setting.attribute(), "").strip();
            QuotaType type =
                    QuotaType.named(name)
                            .filter(given::add)
                            .orElseThrow(() -> invalid("aaa-quota-unknown", name));
            addQuota(type, setting);
        }
        RadiusFields fields = new RadiusFields();
        String throttle = fields.text("throttle", request.throttle());
        for (PoolType type : PoolType.values()) {
            add(type.attribute(), fields.text(type.attribute(), request.poolOf(type)));
        }
        fields.throwIfInvalid();
        if (throttle != null) {
            try {
                Throttle.parse(RuleValues.unquote(throttle));
            } catch (IllegalArgumentException e) {
                throw invalid("aaa-quota-throttle", e.getMessage());
            }
        }
        add(Throttle.ATTRIBUTE, throttle);
        return rows;
    }

    private void addQuota(QuotaType type, QuotaSetting setting) throws ServiceException {
        String text = Objects.toString(setting.limit(), "");
        long limit =
                Amounts.parse(type, text)
                        .orElseThrow(
                                () ->
                                        invalid(
                                                type.isTime()
                                                        ? "aaa-quota-time"
                                                        : "aaa-quota-volume",
                                                type.attribute(),
                                                text));
        Optional<String> reply =
                Optional.ofNullable(setting.reply())
                        .map(String::strip)
                        .filter(name -> !name.isEmpty());
        AttributeRule old = Limits.quotaRows(stored).get(type);
        AttributeRule row =
                new AttributeRule(
                        type.attribute(),
                        old == null ? operator : old.op(),
                        Quota.value(Long.toString(limit), reply));
        Optional<Quota> quota = Limits.quota(row);
        if (quota.isEmpty()) {
            throw invalid("aaa-quota-reply", type.attribute(), reply.orElse(""));
        }
        rows.add(old != null && Limits.quota(old).equals(quota) ? old : row);
    }

    private void add(String attribute, String value) {
        Optional<AttributeRule> old = stored.stream().filter(row -> row.is(attribute)).findFirst();
        if (value != null) {
            rows.add(
                    new AttributeRule(
                            old.map(AttributeRule::attribute).orElse(attribute),
                            old.map(AttributeRule::op).orElse(operator),
                            value));
        }
    }

    private static ServiceException invalid(String key, Object... values) {
        return new ServiceException(ServiceException.Kind.MALFORMED_REQUEST, key, values);
    }
}
