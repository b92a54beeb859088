package io.understudy.devices.view;

import java.util.List;

/**
 * The devices beside what their groups are to have, as the last checks found them.
 *
 * @param checked when the last check of all ended; null if none did
 * @param groups those that say what their devices are to have
 * @param radius whether the RADIUS service keeps its devices in the same database
 * @param strangers devices of RADIUS that nobody has entered here, at most 200
 */
public record DeviceDrift(
        String checked, List<GroupDrift> groups, boolean radius, List<Stranger> strangers) {

    /**
     * The devices of a group.
     *
     * @param oneServer those that lack a server or manager
     * @param differ those that differ otherwise
     * @param trouble those that could not be compared
     * @param unchecked those that nobody has compared since they were entered or changed
     */
    public record GroupDrift(
            String name, int devices, int oneServer, int differ, int trouble, int unchecked) {}

    /** A device that RADIUS answers, and that is not in the inventory. */
    public record Stranger(String address, String name) {}
}
