package io.understudy.ejb.devices.view;

import io.understudy.devices.view.DeviceCheck;
import io.understudy.devices.view.KeySettings;
import java.util.List;

/**
 * A device in the inventory.
 *
 * @param port null for the protocol's default
 * @param kind empty until it is chosen or detected
 * @param version the software version that the device reported
 * @param says the description that the device reported
 * @param key masked credentials; with an empty {@code way}, those of the group apply
 * @param hostKey the accepted SSH fingerprint, or empty
 * @param encoding of the text that the device prints
 * @param state {@code ONE_SERVER}, {@code DIFFERS}, {@code TROUBLE}, {@code AS_WANTED} or {@code
 *     UNCHECKED}
 * @param check the result of the last check, or null
 * @param editVersion changes whenever an editable field does
 */
public record InventoryDevice(
        long id,
        String address,
        Integer port,
        String name,
        String kind,
        String version,
        String says,
        String group,
        String note,
        KeySettings key,
        String hostKey,
        String encoding,
        List<DeviceReach> reach,
        String state,
        DeviceCheck check,
        String editVersion) {}
