package io.understudy.ejb.aaa.devicegroup;

import io.understudy.aaa.policy.PolicyTables.DeviceGroupRow;
import io.understudy.aaa.policy.RuleSupport;
import io.understudy.ejb.aaa.RadiusConfiguration;
import io.understudy.ejb.aaa.Updated;
import io.understudy.ejb.aaa.rule.RadiusFields;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.Manages;
import io.understudy.ejb.management.ReadOnly;
import io.understudy.ejb.management.Versions;
import io.understudy.part.control.ServiceException;
import io.understudy.part.control.ServiceException.Kind;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Manages device groups. The daemons on both nodes notice a commit by themselves. */
@Stateless
@Manages(BuiltInService.AAA)
public class RadiusDeviceGroupService {

    private static final int MAX_GROUPS = 1000;

    @Inject private DeviceGroupRepository groups;
    @Inject private RadiusConfiguration configuration;

    /** Returns the groups in the order in which a request is compared with them. */
    @ReadOnly
    public List<DeviceGroup> list() throws ServiceException {
        List<DeviceGroupEntity> all = groups.findAll();
        return IntStream.range(0, all.size()).mapToObj(i -> all.get(i).view(i + 1)).toList();
    }

    /** Creates a group, or fails with {@code NAME_TAKEN}. */
    public DeviceGroup create(
            @NotNull(message = "part-body-wrong") @Valid DeviceGroupRequest request)
            throws ServiceException {
        String name = RadiusFields.validName(request.name());
        List<DeviceGroupEntity> all = groups.findAll();
        if (all.stream().anyMatch(group -> group.name().equals(name))) {
            throw new ServiceException(Kind.NAME_TAKEN, "aaa-device-group-taken", name);
        }
        if (all.size() >= MAX_GROUPS) {
            throw new ServiceException(Kind.MALFORMED_REQUEST, "aaa-device-group-many", MAX_GROUPS);
        }
        DeviceGroupEntity group =
                new DeviceGroupEntity(
                        edit(new DeviceGroupRow(name, null, null, null, null), request));
        groups.add(group);
        return insert(all, group, request.position() == null ? all.size() + 1 : request.position());
    }

    /** Replaces a group, or fails with {@code EDIT_CONFLICT} if the request's version is stale. */
    public Updated<DeviceGroup> update(
            String name, @NotNull(message = "part-body-wrong") @Valid DeviceGroupRequest request)
            throws ServiceException {
        List<DeviceGroupEntity> all = groups.findAll();
        int index = indexOf(all, name);
        DeviceGroupEntity group = all.remove(index);
        DeviceGroup before = group.view(index + 1);
        Versions.check(request.version(), before.version(), name);
        group.setLists(edit(group.row(), request));
        int position = request.position() == null ? before.position() : request.position();
        return new Updated<>(before, insert(all, group, position));
    }

    /** Deletes a group, unless a check would then name a missing one and so reject logins. */
    public DeviceGroup delete(String name) throws ServiceException {
        List<DeviceGroupEntity> all = groups.findAll();
        int index = indexOf(all, name);
        DeviceGroupEntity group = all.remove(index);
        String value = RuleSupport.huntgroupName(name);
        if (all.stream()
                .noneMatch(other -> RuleSupport.huntgroupName(other.name()).equals(value))) {
            Optional<String> owner = groups.findReference(value);
            if (owner.isPresent()) {
                throw new ServiceException(
                        Kind.MALFORMED_REQUEST, "aaa-device-group-used", name, owner.get());
            }
        }
        groups.remove(group);
        return group.view(index + 1);
    }

    private DeviceGroupRow edit(DeviceGroupRow current, DeviceGroupRequest request)
            throws ServiceException {
        configuration.refreshDictionary();
        return request.applyTo(current);
    }

    private static DeviceGroup insert(
            List<DeviceGroupEntity> others, DeviceGroupEntity group, int position) {
        int index = Math.min(position - 1, others.size());
        others.add(index, group);
        for (int i = 0; i < others.size(); i++) {
            others.get(i).setPosition(i + 1);
        }
        return group.view(index + 1);
    }

    private static int indexOf(List<DeviceGroupEntity> all, String name) throws ServiceException {
        int index = all.stream().map(DeviceGroupEntity::name).toList().indexOf(name);
        if (index < 0) {
            throw new ServiceException(Kind.NOT_FOUND, "aaa-device-group-unknown", name);
        }
        return index;
    }
}
