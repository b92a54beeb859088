package io.understudy.devices.job;

import io.understudy.devices.inventory.DeviceTargets;
import io.understudy.devices.inventory.DeviceTargets.Target;
import io.understudy.devices.radius.RadiusDevices;
import io.understudy.devices.view.DeviceDrift;
import io.understudy.devices.view.DeviceDrift.GroupDrift;
import io.understudy.devices.view.DeviceDrift.Stranger;
import io.understudy.part.store.Connections;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Says how many devices are as they should be, and which ones RADIUS knows and nobody entered. */
public final class DriftReport {

    private static final int STRANGERS_TOLD = 200;

    private final Connections connections;
    private final DeviceTargets targets;

    public DriftReport(Connections connections, DeviceTargets targets) {
        this.connections = connections;
        this.targets = targets;
    }

    /** Returns the figures of the last checks. */
    public DeviceDrift now() throws SQLException {
        return connections.read(this::now);
    }

    private DeviceDrift now(Connection connection) throws SQLException {
        List<Target> all = targets.all(connection);
        Map<String, List<Target>> wished =
                all.stream()
                        .filter(target -> target.settings().saysSomething())
                        .collect(
                                Collectors.groupingBy(
                                        Target::group, TreeMap::new, Collectors.toList()));
        boolean radius = RadiusDevices.areHere(connection);
        List<Stranger> strangers =
                radius
                        ? RadiusDevices.without(
                                connection, all.stream().map(Target::address).toList())
                        : List.of();
        return new DeviceDrift(
                checked(connection),
                wished.entrySet().stream()
                        .map(group -> drift(group.getKey(), group.getValue()))
                        .toList(),
                radius,
                strangers.subList(0, Math.min(STRANGERS_TOLD, strangers.size())));
    }

    private static GroupDrift drift(String name, List<Target> devices) {
        return new GroupDrift(
                name,
                devices.size(),
                count(devices, "ONE_SERVER"),
                count(devices, "DIFFERS"),
                count(devices, "TROUBLE"),
                count(devices, "UNCHECKED"));
    }

    private static int count(List<Target> targets, String state) {
        return (int) targets.stream().filter(target -> target.state().equals(state)).count();
    }

    private static String checked(Connection connection) throws SQLException {
        try (PreparedStatement select =
                        connection.prepareStatement(
                                "SELECT max(ended) FROM understudy_device_job WHERE kind = 'CHECK'"
                                        + " AND groupname = ''");
                ResultSet found = select.executeQuery()) {
            found.next();
            Timestamp at = found.getTimestamp(1);
            return at == null ? null : at.toInstant().toString();
        }
    }
}
