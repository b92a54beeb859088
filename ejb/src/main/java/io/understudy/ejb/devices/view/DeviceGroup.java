package io.understudy.ejb.devices.view;

import io.understudy.devices.view.KeySettings;
import io.understudy.devices.view.LoginSettings;
import io.understudy.devices.view.TrapSettings;

/**
 * The configuration that a set of devices should have. Responses mask the secrets.
 *
 * @param name ignored in requests
 * @param devices the number of members; ignored in requests
 * @param key the credentials of members without their own
 * @param traps null if traps are not managed
 * @param logins null if RADIUS servers are not managed
 * @param version in a request, the version that was read, or {@code none}; null skips the check for
 *     edit conflicts
 */
public record DeviceGroup(
        String name,
        String note,
        Integer devices,
        KeySettings key,
        TrapSettings traps,
        LoginSettings logins,
        String version) {}
