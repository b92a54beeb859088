package io.understudy.devices.view;

/**
 * A device as somebody enters it.
 *
 * @param address IPv4 or a host name
 * @param port null for the usual one
 * @param kind by the names of the known kinds; empty to have it found out
 * @param group empty for none
 * @param key null: as it is, for a new device that of its group
 * @param hostKey the print of the host key that somebody accepts; null: as it is
 */
public record InventoryEntry(
        String address,
        Integer port,
        String name,
        String kind,
        String group,
        String note,
        KeySettings key,
        String hostKey) {}
