package io.understudy.ejb.devices;

import io.understudy.devices.inventory.GroupSettings;
import io.understudy.devices.store.SealedSettings;
import io.understudy.ejb.devices.view.DeviceGroup;
import io.understudy.ejb.devices.view.InventoryFilter;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.Manages;
import io.understudy.ejb.management.ReadOnly;
import io.understudy.ejb.management.Versions;
import io.understudy.part.control.ServiceException;
import io.understudy.part.sheet.FieldFault;
import io.understudy.part.sheet.FieldReader;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import jakarta.validation.constraints.NotNull;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Manages device groups. A change reaches the devices only with the next push. */
@Stateless
@Manages(BuiltInService.DEVICES)
public class DeviceGroupService {

    @Inject private DeviceGroupRepository groups;
    @Inject private InventoryRepository devices;
    @Inject private DeviceDaemonSettings settings;

    /**
     * The result of a change.
     *
     * @param before null if the group is new
     * @param after null if the group was deleted
     * @param groups all groups after the change
     */
    public record DeviceGroupUpdate(
            DeviceGroup before, DeviceGroup after, List<DeviceGroup> groups) {}

    /** Returns the groups, ordered by name. */
    @ReadOnly
    public List<DeviceGroup> list() throws ServiceException {
        SealedSettings cipher = settings.cipher();
        Map<String, Integer> members = groups.memberCounts();
        return groups.list().stream()
                .map(group -> group.toView(cipher, members.getOrDefault(group.name(), 0)))
                .toList();
    }

    /** Creates or updates a group, and marks its devices as unchecked. */
    public DeviceGroupUpdate save(
            String name, @NotNull(message = "part-body-wrong") DeviceGroup request)
            throws ServiceException {
        String validName = validateName(name);
        SealedSettings cipher = settings.cipher();
        Optional<DeviceGroupEntity> stored = groups.find(validName);
        DeviceGroup before = stored.map(group -> view(group, cipher)).orElse(null);
        Versions.check(
                request.version(),
                before != null,
                before == null ? Versions.ABSENT : before.version(),
                validName);

        FieldReader reader = new FieldReader(0);
        String note = reader.note("note", request.note());
        GroupSettings previous =
                stored.map(group -> group.settings(cipher)).orElse(GroupSettings.NONE);
        GroupSettings next = GroupSettingsParser.parse(request, previous, reader);
        if (!reader.faults().isEmpty()) {
            throw reader.refusal();
        }

        DeviceGroupEntity group = stored.orElseGet(() -> new DeviceGroupEntity(validName));
        group.update(note, cipher.seal(next));
        groups.save(group);
        devices.resetChecks(validName);
        return new DeviceGroupUpdate(before, view(group, cipher), list());
    }

    /** Deletes a group that has no devices. */
    public DeviceGroupUpdate delete(String name) throws ServiceException {
        Optional<DeviceGroupEntity> group = groups.find(name);
        if (group.isEmpty()) {
            throw new ServiceException(
                    ServiceException.Kind.NOT_FOUND, "devices-group-unknown", name);
        }
        DeviceGroup before = view(group.get(), settings.cipher());
        if (before.devices() > 0) {
            throw new ServiceException(ServiceException.Kind.NOT_FOUND, "devices-group-used", name);
        }
        groups.remove(group.get());
        return new DeviceGroupUpdate(before, null, list());
    }

    private static String validateName(String name) throws ServiceException {
        FieldReader reader = new FieldReader(0);
        String stripped = reader.text("name", name);
        if (stripped == null) {
            reader.add("name", FieldFault.MISSING, "");
        }
        if (!reader.faults().isEmpty()) {
            throw reader.refusal();
        }
        return stripped;
    }

    private DeviceGroup view(DeviceGroupEntity group, SealedSettings cipher) {
        return group.toView(cipher, devices.count(new InventoryFilter("", group.name(), "")));
    }
}
