package io.understudy.devices.inventory;

import io.understudy.devices.push.DeviceAccess;
import io.understudy.devices.push.DeviceKey;
import io.understudy.devices.push.FoundDevice;
import io.understudy.devices.store.SealedSettings;
import io.understudy.devices.view.DeviceTrouble;
import io.understudy.devices.view.KeySettings;
import io.understudy.part.sheet.Encodings;
import io.understudy.part.store.BoundSql;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Devices as a push needs them: with their address, the key to them, and their group's wishes. */
public final class DeviceTargets {

    private static final int SNMP_PORT = 161;
    private static final int SSH_PORT = 22;
    private static final int NETCONF_PORT = 830;

    private final SealedSettings seal;

    public DeviceTargets(SealedSettings seal) {
        this.seal = seal;
    }

    /**
     * A device as a push needs it.
     *
     * @param access empty if there is no key to it, or none that can be opened here
     * @param settings of its group
     */
    public record Target(long id, Optional<DeviceAccess> access, GroupSettings settings) {}

    /** Returns some devices. */
    public List<Target> of(Connection connection, Collection<Long> ids) throws SQLException {
        return read(connection, " WHERE id = ANY (?)", ids);
    }

    /** Returns all devices. */
    public List<Target> all(Connection connection) throws SQLException {
        return read(connection, "", null);
    }

    /** Returns the names of the groups that define servers or trap managers. */
    public List<String> configuredGroups(Connection connection) throws SQLException {
        return groupSettings(connection).entrySet().stream()
                .filter(group -> group.getValue().saysSomething())
                .map(Map.Entry::getKey)
                .toList();
    }

    private Map<String, GroupSettings> groupSettings(Connection connection) throws SQLException {
        return BoundSql.byFirst(
                connection,
                "SELECT name, settings FROM understudy_device_group",
                row -> seal.open(row.getString(2), GroupSettings.class).orElse(GroupSettings.NONE));
    }

    /**
     * Stores what a device reported about itself. A kind that an administrator chose is kept,
     * except for {@code snmp}, which only names a protocol.
     */
    public static int storeIdentity(Connection connection, long id, FoundDevice found)
            throws SQLException {
        return BoundSql.change(
                connection,
                "UPDATE understudy_device SET kind = CASE WHEN kind IN ('', 'snmp') THEN ?"
                        + " ELSE kind END, version = ?, says = ? WHERE id = ?",
                found.kind(),
                found.version(),
                found.says(),
                id);
    }

    private List<Target> read(Connection connection, String which, Collection<Long> ids)
            throws SQLException {
        Map<String, GroupSettings> settings = groupSettings(connection);
        List<Target> targets = new ArrayList<>();
        try (PreparedStatement select =
                connection.prepareStatement(
                        "SELECT id, address, port, name, kind, groupname, key, hostkey,"
                                + " coalesce(encoding, 'UTF-8') FROM understudy_device"
                                + which)) {
            if (ids != null) {
                select.setArray(1, connection.createArrayOf("bigint", ids.toArray()));
            }
            try (ResultSet found = select.executeQuery()) {
                while (found.next()) {
                    GroupSettings group =
                            settings.getOrDefault(found.getString(6), GroupSettings.NONE);
                    targets.add(new Target(found.getLong(1), access(found, group), group));
                }
            }
        }
        return targets;
    }

    private Optional<DeviceAccess> access(ResultSet found, GroupSettings group)
            throws SQLException {
        String own = found.getString(7);
        KeySettings key =
                own == null
                        ? group.key()
                        : seal.open(own, KeySettings.class).orElse(KeySettings.NONE);
        Optional<DeviceKey> usable = DeviceKeys.usable(key, found.getString(8));
        if (usable.isEmpty()) {
            return Optional.empty();
        }
        String kind = kind(key, found.getString(5));
        int port = found.getInt(3);
        return Optional.of(
                new DeviceAccess(
                        found.getString(4),
                        found.getString(2),
                        port == 0 ? usual(key, kind) : port,
                        kind,
                        usable.get(),
                        DeviceAccess.USUAL_SILENCE,
                        Encodings.named(found.getString(9)).orElseThrow()));
    }

    /** The key says how a device is spoken to, also where it was found in another way before. */
    private static String kind(KeySettings key, String known) {
        if (DeviceKeys.isSnmp(key)) {
            return DeviceAccess.SNMP;
        }
        return known.equals(DeviceAccess.SNMP) ? "" : known;
    }

    /** Returns the trouble with a device for which nobody has entered a key. */
    public static DeviceTrouble noKey() {
        return new DeviceTrouble(
                "NO_KEY",
                Map.of(),
                "It has no password or community that can be decrypted here: enter one for"
                        + " the device or its group.");
    }

    private static int usual(KeySettings key, String kind) {
        return DeviceKeys.isSnmp(key)
                ? SNMP_PORT
                : kind.equals(DeviceAccess.NETCONF) ? NETCONF_PORT : SSH_PORT;
    }
}
