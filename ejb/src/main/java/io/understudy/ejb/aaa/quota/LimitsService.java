package io.understudy.ejb.aaa.quota;

import io.understudy.aaa.policy.PoolType;
import io.understudy.ejb.aaa.RadiusConfiguration;
import io.understudy.ejb.aaa.Updated;
import io.understudy.ejb.aaa.group.RadiusGroupRepository;
import io.understudy.ejb.aaa.group.UserGroup;
import io.understudy.ejb.aaa.pool.IpPoolRepository;
import io.understudy.ejb.aaa.rule.AttributeRule;
import io.understudy.ejb.aaa.rule.RadiusFields;
import io.understudy.ejb.aaa.user.RadiusUser;
import io.understudy.ejb.aaa.user.RadiusUserRepository;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.Manages;
import io.understudy.ejb.management.ReadOnly;
import io.understudy.ejb.management.Versions;
import io.understudy.part.control.ServiceException;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import jakarta.validation.constraints.NotNull;
import java.util.List;

/** Manages the quotas and pools of users and groups, which are among their check rows. */
@Stateless
@Manages(BuiltInService.AAA)
public class LimitsService {

    @Inject private RadiusUserRepository users;
    @Inject private RadiusGroupRepository groups;
    @Inject private IpPoolRepository pools;
    @Inject private RadiusConfiguration configuration;

    /** Returns the limits of every group, sorted by name. */
    @ReadOnly
    public List<Limits> ofGroups() throws ServiceException {
        configuration.refreshDictionary();
        return groups.findAll().stream()
                .map(group -> Limits.of(group.name(), group.checks()))
                .toList();
    }

    /** Returns a user's own limits, or fails with {@code NOT_FOUND}. */
    @ReadOnly
    public Limits ofUser(String name) throws ServiceException {
        configuration.refreshDictionary();
        RadiusUser user = require(name);
        return Limits.of(user.name(), user.checks());
    }

    /**
     * Sets the limits of a new or existing group. They are defaults, which a user's own replace.
     */
    public Updated<Limits> updateGroup(
            String name, @NotNull(message = "part-body-wrong") LimitsRequest request)
            throws ServiceException {
        UserGroup group = groups.get(RadiusFields.validName(name));
        List<AttributeRule> checks =
                edit(group.name(), group.exists(), group.checks(), request, "=");
        groups.save(
                group.editedTo(
                        new UserGroup(group.name(), group.members(), checks, group.replies())));
        return new Updated<>(
                Limits.of(group.name(), group.checks()),
                Limits.of(group.name(), groups.get(group.name()).checks()));
    }

    /** Sets a user's own limits. */
    public Updated<Limits> updateUser(
            String name, @NotNull(message = "part-body-wrong") LimitsRequest request)
            throws ServiceException {
        RadiusUser user = require(name);
        List<AttributeRule> checks = edit(user.name(), true, user.checks(), request, ":=");
        RadiusUser saved =
                users.save(
                                new RadiusUser(
                                        user.name(),
                                        checks,
                                        user.replies(),
                                        user.groups(),
                                        user.note(),
                                        user.host()))
                        .user();
        return new Updated<>(
                Limits.of(user.name(), user.checks()), Limits.of(user.name(), saved.checks()));
    }

    private List<AttributeRule> edit(
            String name,
            boolean exists,
            List<AttributeRule> stored,
            LimitsRequest request,
            String operator)
            throws ServiceException {
        configuration.refreshDictionary();
        Versions.check(request.version(), exists, Limits.of(name, stored).version(), name);
        List<AttributeRule> checks = new LimitsEditor(stored, operator).apply(request);
        for (PoolType type : PoolType.values()) {
            String pool = AttributeRule.firstValue(checks, type.attribute());
            if (pool != null
                    && !pool.equals(AttributeRule.firstValue(stored, type.attribute()))
                    && !pools.serves(pool, type)) {
                throw new ServiceException(
                        ServiceException.Kind.MALFORMED_REQUEST,
                        type == PoolType.ADDRESS ? "aaa-pool-no-addresses" : "aaa-pool-no-prefixes",
                        pool);
            }
        }
        return checks;
    }

    private RadiusUser require(String name) throws ServiceException {
        return users.find(RadiusFields.validName(name))
                .orElseThrow(
                        () ->
                                new ServiceException(
                                        ServiceException.Kind.NOT_FOUND, "aaa-user-unknown", name))
                .user();
    }
}
