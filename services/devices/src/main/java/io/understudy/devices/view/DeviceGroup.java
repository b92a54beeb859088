package io.understudy.devices.view;

/**
 * Devices that are to be alike.
 *
 * @param devices how many it has; not read when a group is changed
 * @param key for all of its devices that have none of their own
 * @param traps null if nothing is said about traps
 * @param logins null if nothing is said about logins
 */
public record DeviceGroup(
        String name,
        String note,
        Integer devices,
        KeySettings key,
        TrapSettings traps,
        LoginSettings logins) {}
