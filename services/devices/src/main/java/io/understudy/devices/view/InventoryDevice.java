package io.understudy.devices.view;

import java.util.List;

/**
 * A device that can be configured from here.
 *
 * @param port null for the usual one
 * @param kind empty as long as nobody knows
 * @param version of its software, as it said itself
 * @param says its own description
 * @param key without secrets; with an empty way it has that of its group
 * @param hostKey the accepted print; empty for none
 * @param reach from each node
 * @param state {@code ONE_SERVER}, {@code DIFFERS}, {@code TROUBLE}, {@code AS_WANTED}, or {@code
 *     UNCHECKED}
 * @param check how it was found last; null if it never was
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
        List<DeviceReach> reach,
        String state,
        DeviceCheck check) {}
