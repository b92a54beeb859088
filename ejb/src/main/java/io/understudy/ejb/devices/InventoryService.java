package io.understudy.ejb.devices;

import io.understudy.devices.store.SealedSettings;
import io.understudy.ejb.devices.view.DeviceReach;
import io.understudy.ejb.devices.view.InventoryDevice;
import io.understudy.ejb.devices.view.InventoryDevices;
import io.understudy.ejb.devices.view.InventoryFilter;
import io.understudy.ejb.devices.view.InventoryRequest;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.Manages;
import io.understudy.ejb.management.ReadOnly;
import io.understudy.ejb.management.SortOrder;
import io.understudy.ejb.management.Versions;
import io.understudy.part.control.ServiceException;
import io.understudy.part.sheet.FieldReader;
import io.understudy.part.sheet.SheetWriter;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import jakarta.validation.constraints.NotNull;
import java.util.List;
import java.util.Map;

/** Manages the device inventory. Nothing here connects to a device. */
@Stateless
@Manages(BuiltInService.DEVICES)
public class InventoryService {

    @Inject private InventoryRepository devices;
    @Inject private DeviceGroupRepository groups;
    @Inject private DeviceResultRepository results;
    @Inject private DeviceDaemonSettings settings;

    /** A device before and after an update. */
    public record DeviceUpdate(InventoryDevice before, InventoryDevice after) {}

    /**
     * Returns a page of devices.
     *
     * @param cursor {@code next} of the previous page; null or empty for the first
     */
    @ReadOnly
    public InventoryDevices list(InventoryFilter filter, SortOrder order, String cursor, int limit)
            throws ServiceException {
        int offset = cursor != null && cursor.matches("\\d{1,9}") ? Integer.parseInt(cursor) : 0;
        int total = devices.count(filter);
        List<InventoryDevice> page = views(devices.search(filter, order, offset, limit));
        int end = offset + page.size();
        return new InventoryDevices(page, total, end < total ? Integer.toString(end) : "");
    }

    @ReadOnly
    public InventoryDevice find(long id) throws ServiceException {
        return view(devices.find(id).orElseThrow(() -> notFound(id)));
    }

    /** Writes all devices, without credentials. */
    @ReadOnly
    public void export(InventoryFilter filter, SheetWriter writer) throws ServiceException {
        devices.export(filter, writer);
    }

    public InventoryDevice create(@NotNull(message = "part-body-wrong") InventoryRequest request)
            throws ServiceException {
        InventoryDeviceEntity device = new InventoryDeviceEntity();
        device.update(validate(request, InventoryRow.NEW));
        devices.add(device);
        return view(device);
    }

    /** Updates a device, unless it has changed since the request's {@code editVersion}. */
    public DeviceUpdate update(
            long id, @NotNull(message = "part-body-wrong") InventoryRequest request)
            throws ServiceException {
        InventoryDeviceEntity device = devices.findForUpdate(id).orElseThrow(() -> notFound(id));
        InventoryDevice before = view(device);
        Versions.check(request.editVersion(), before.editVersion(), before.name());
        device.update(validate(request, device.toRow()));
        return new DeviceUpdate(before, view(device));
    }

    /** Removes a device with its job results, and returns it. */
    public InventoryDevice delete(long id) throws ServiceException {
        InventoryDeviceEntity device = devices.find(id).orElseThrow(() -> notFound(id));
        InventoryDevice deleted = view(device);
        devices.remove(device);
        return deleted;
    }

    private InventoryRow validate(InventoryRequest request, InventoryRow stored)
            throws ServiceException {
        InventoryParser parser =
                new InventoryParser(
                        settings.cipher(), settings.kinds(), name -> groups.find(name).isPresent());
        FieldReader reader = new FieldReader(0);
        InventoryRow row = parser.parse(request, stored, reader);
        if (!reader.faults().isEmpty()) {
            throw reader.refusal();
        }
        if (devices.isAddressTaken(row.address(), row.port(), row.id())) {
            throw new ServiceException(
                    ServiceException.Kind.NAME_TAKEN, "aaa-device-taken", row.address());
        }
        return row;
    }

    private InventoryDevice view(InventoryDeviceEntity device) throws ServiceException {
        return views(List.of(device)).get(0);
    }

    private List<InventoryDevice> views(List<InventoryDeviceEntity> page) throws ServiceException {
        SealedSettings cipher = settings.cipher();
        Map<Long, List<DeviceReach>> reach =
                results.reachability(page.stream().map(InventoryDeviceEntity::id).toList());
        return page.stream()
                .map(device -> device.toView(cipher, reach.getOrDefault(device.id(), List.of())))
                .toList();
    }

    private static ServiceException notFound(long id) {
        return new ServiceException(ServiceException.Kind.NOT_FOUND, "aaa-device-unknown", id);
    }
}
