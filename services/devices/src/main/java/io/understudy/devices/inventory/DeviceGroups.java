package io.understudy.devices.inventory;

import io.understudy.devices.store.SealedSettings;
import io.understudy.devices.view.DeviceGroup;
import io.understudy.part.control.ServiceException;
import io.understudy.part.sheet.FieldFault;
import io.understudy.part.sheet.FieldReader;
import io.understudy.part.store.Connections;
import io.understudy.part.store.ManyRows;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Groups of devices that are to be alike, each with what its devices are to have. */
public final class DeviceGroups {

    private final Connections connections;
    private final SealedSettings seal;

    public DeviceGroups(Connections connections, SealedSettings seal) {
        this.connections = connections;
        this.seal = seal;
    }

    /** Returns all groups by name. */
    public List<DeviceGroup> list() throws SQLException {
        return connections.read(
                connection -> {
                    List<DeviceGroup> groups = new ArrayList<>();
                    try (PreparedStatement select =
                                    connection.prepareStatement(
                                            "SELECT g.name, g.note, g.settings, count(d.id)"
                                                    + " FROM understudy_device_group g LEFT JOIN"
                                                    + " understudy_device d ON d.groupname = g.name"
                                                    + " GROUP BY g.name ORDER BY lower(g.name)");
                            ResultSet found = select.executeQuery()) {
                        while (found.next()) {
                            groups.add(
                                    opened(found.getString(3))
                                            .shown(
                                                    found.getString(1),
                                                    found.getString(2),
                                                    found.getInt(4)));
                        }
                    }
                    return groups;
                });
    }

    private GroupSettings opened(String sealed) {
        return seal.open(sealed, GroupSettings.class).orElse(GroupSettings.NONE);
    }

    /** Returns the settings of all groups, by name. */
    Map<String, GroupSettings> settings(Connection connection) throws SQLException {
        Map<String, GroupSettings> all = new TreeMap<>();
        try (PreparedStatement select =
                        connection.prepareStatement(
                                "SELECT name, settings FROM understudy_device_group");
                ResultSet found = select.executeQuery()) {
            while (found.next()) {
                all.put(found.getString(1), opened(found.getString(2)));
            }
        }
        return all;
    }

    /** Says what a group is to be; makes it if it is not there. */
    public List<DeviceGroup> change(String name, DeviceGroup wanted)
            throws SQLException, ServiceException {
        FieldReader reader = new FieldReader(0);
        String checked = reader.text("name", name);
        if (checked == null) {
            reader.add("name", FieldFault.MISSING, "");
            throw reader.refusal();
        }
        String note = reader.note("note", wanted.note());
        connections.change(
                connection -> {
                    GroupSettings former =
                            settings(connection).getOrDefault(checked, GroupSettings.NONE);
                    GroupSettings next = GroupSettings.read(wanted, former, reader);
                    return reader.faults().isEmpty() && write(connection, checked, note, next);
                });
        if (!reader.faults().isEmpty()) {
            throw reader.refusal();
        }
        return list();
    }

    /** Findings about its devices from before say nothing any more. */
    private boolean write(Connection connection, String name, String note, GroupSettings next)
            throws SQLException {
        try (PreparedStatement insert =
                        connection.prepareStatement(
                                "INSERT INTO understudy_device_group (name, note, settings)"
                                        + " VALUES (?, ?, ?) ON CONFLICT (name) DO UPDATE SET"
                                        + " note = excluded.note, settings = excluded.settings");
                PreparedStatement update =
                        connection.prepareStatement(
                                "UPDATE understudy_device SET state = 'UNCHECKED', comparison ="
                                        + " NULL WHERE groupname = ?")) {
            insert.setString(1, name);
            insert.setString(2, note);
            insert.setString(3, seal.seal(next));
            update.setString(1, name);
            return insert.executeUpdate() + update.executeUpdate() > 0;
        }
    }

    /** Makes groups that are not there yet, and say nothing. */
    void add(Connection connection, List<String> names) throws SQLException {
        ManyRows.execute(
                connection,
                "INSERT INTO understudy_device_group (name, settings)"
                        + " SELECT * FROM unnest(?, ?) ON CONFLICT DO NOTHING",
                names.stream()
                        .map(name -> new String[] {name, seal.seal(GroupSettings.NONE)})
                        .toList());
    }

    /** Removes a group that has no devices. */
    public List<DeviceGroup> remove(String name) throws SQLException, ServiceException {
        boolean gone =
                connections.change(
                        connection -> {
                            try (PreparedStatement delete =
                                    connection.prepareStatement(
                                            "DELETE FROM understudy_device_group g WHERE g.name ="
                                                    + " ? AND NOT EXISTS (SELECT FROM"
                                                    + " understudy_device d WHERE d.groupname ="
                                                    + " g.name)")) {
                                delete.setString(1, name);
                                return delete.executeUpdate() > 0;
                            }
                        });
        if (!gone) {
            throw new ServiceException(ServiceException.Kind.NOT_FOUND, "devices-group-used", name);
        }
        return list();
    }
}
