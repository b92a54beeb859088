package io.understudy.ejb.aaa.group;

import io.understudy.ejb.aaa.RadiusConfiguration;
import io.understudy.ejb.aaa.Updated;
import io.understudy.ejb.aaa.rule.AccessPolicy;
import io.understudy.ejb.aaa.rule.RadiusFields;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.Manages;
import io.understudy.ejb.management.ReadOnly;
import io.understudy.ejb.management.Versions;
import io.understudy.part.control.ServiceException;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import java.util.List;
import java.util.Objects;

/** Manages the policies of RADIUS groups. */
@Stateless
@Manages(BuiltInService.AAA)
public class RadiusGroupService {

    @Inject private RadiusGroupRepository groups;
    @Inject private RadiusConfiguration configuration;

    /**
     * The result of an update.
     *
     * @param group either side is null if the group has neither members nor rules
     * @param all the list of groups after the update
     */
    public record Result(Updated<NetworkGroup> group, List<NetworkGroup> all) {}

    /** Returns the groups, sorted by name. */
    @ReadOnly
    public List<NetworkGroup> list() throws ServiceException {
        configuration.refreshDictionary();
        return groups.findAll().stream().map(UserGroup::view).toList();
    }

    /** Sets the policy of a new or existing group, unless the request's version is stale. */
    public Result update(
            String name, @NotNull(message = "part-body-wrong") @Valid GroupPolicyRequest request)
            throws ServiceException {
        UserGroup current = groups.get(RadiusFields.validName(name));
        Versions.check(request.version(), current.exists(), current.version(), name);
        RadiusFields fields = new RadiusFields();
        AccessPolicy policy =
                new AccessPolicy(
                        Objects.equals(current.view().vlan(), request.vlan())
                                ? request.vlan()
                                : fields.vlan(request.vlan()),
                        fields.text("acl", request.acl()),
                        fields.times(request.times()),
                        request.places());
        fields.throwIfInvalid();
        UserGroup edited = current.editedTo(current.with(policy));
        if (Versions.ABSENT.equals(request.version())) {
            edited = edited.stored();
        }
        groups.save(edited);
        configuration.refreshDictionary();
        return new Result(new Updated<>(viewOrNull(current), viewOrNull(edited)), list());
    }

    private static NetworkGroup viewOrNull(UserGroup group) {
        return group.exists() ? group.view() : null;
    }
}
