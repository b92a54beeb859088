package io.understudy.ejb.aaa.quota;

import io.understudy.aaa.control.RadiusControl;
import io.understudy.aaa.policy.QuotaType;
import io.understudy.aaa.quota.Credits;
import io.understudy.aaa.quota.UsageReporter;
import io.understudy.aaa.view.QuotaUsage;
import io.understudy.aaa.view.UserAccess;
import io.understudy.aaa.view.UserUsage;
import io.understudy.ejb.aaa.Updated;
import io.understudy.ejb.aaa.rule.RadiusFields;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.ControlClient;
import io.understudy.ejb.management.Manages;
import io.understudy.ejb.management.ServiceTransactions;
import io.understudy.part.control.ServiceException;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.validation.constraints.NotNull;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** Reports, renews and tops up the quotas of RADIUS users. */
@Stateless
@Manages(BuiltInService.AAA)
public class UsageService {

    @Inject private ControlClient daemon;
    @Inject private ServiceTransactions transactions;

    /**
     * Returns a user's effective quotas with their use, and this month's totals. This node's daemon
     * answers, as it knows realms, profiles and the directory. An unknown name has no quotas.
     */
    @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
    public UserUsage usage(String name) throws ServiceException {
        return daemon.call(
                BuiltInService.AAA,
                "POST",
                RadiusControl.USAGE,
                new UsageReporter.Request(RadiusFields.validName(name)),
                UserUsage.class);
    }

    /** Returns the effective policy of each user, as this node's daemon applies it. */
    @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
    public List<UserAccess> access(List<String> names) throws ServiceException {
        return List.of(
                daemon.call(
                        BuiltInService.AAA,
                        "POST",
                        RadiusControl.ACCESS,
                        new UsageReporter.AccessRequest(names),
                        UserAccess[].class));
    }

    /** Makes all of a user's quotas start again at zero. */
    @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
    public Updated<UserUsage> renew(String name) throws ServiceException {
        UserUsage before = withQuotas(name);
        transactions.write(
                BuiltInService.AAA,
                connection -> {
                    Credits.renew(connection, List.of(before.account()));
                    return null;
                });
        return new Updated<>(before, usage(name));
    }

    /** Adds to what is left of a quota. Usage beyond the former limit is not deducted. */
    @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
    public Updated<UserUsage> topUp(
            String name, @NotNull(message = "part-body-wrong") TopUpRequest request)
            throws ServiceException {
        UserUsage before = withQuotas(name);
        String text = Objects.toString(request.amount(), "");
        List<QuotaUsage> fitting =
                before.quotas().stream()
                        .filter(
                                quota ->
                                        request.attribute() == null
                                                || request.attribute()
                                                        .equalsIgnoreCase(quota.attribute()))
                        .filter(
                                quota ->
                                        Amounts.parse(type(quota), text)
                                                .filter(
                                                        amount ->
                                                                amount > 0
                                                                        && amount
                                                                                < Long.MAX_VALUE
                                                                                        / 2)
                                                .isPresent())
                        .toList();
        if (fitting.size() != 1) {
            throw new ServiceException(
                    ServiceException.Kind.MALFORMED_REQUEST,
                    "aaa-top-up-which",
                    text,
                    name,
                    before.quotas().stream()
                            .map(QuotaUsage::attribute)
                            .collect(Collectors.joining(", ")));
        }
        QuotaUsage quota = fitting.get(0);
        long amount =
                Amounts.parse(type(quota), text).orElseThrow()
                        + Math.max(0, quota.used() - quota.limit());
        transactions.write(
                BuiltInService.AAA,
                connection -> {
                    Credits.topUp(connection, before.account(), type(quota), amount);
                    return null;
                });
        return new Updated<>(before, usage(name));
    }

    private static QuotaType type(QuotaUsage quota) {
        return QuotaType.named(quota.attribute()).orElseThrow();
    }

    private UserUsage withQuotas(String name) throws ServiceException {
        UserUsage usage = usage(name);
        if (usage.quotas().isEmpty()) {
            throw new ServiceException(ServiceException.Kind.NOT_FOUND, "aaa-no-quota", name);
        }
        return usage;
    }
}
