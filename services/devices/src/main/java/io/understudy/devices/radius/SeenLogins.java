package io.understudy.devices.radius;

import io.understudy.devices.push.PushWatch.LoginSight;
import io.understudy.part.store.Connections;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * Sees test logins in the log of the RADIUS service, which says by which node each was answered.
 */
public final class SeenLogins implements LoginSight {

    private final Connections connections;

    public SeenLogins(Connections connections) {
        this.connections = connections;
    }

    /** Returns whether the RADIUS service logs into this database. */
    public boolean isPossible() {
        try {
            return connections.read(connection -> RadiusDevices.isTable(connection, "radpostauth"));
        } catch (SQLException e) {
            return false;
        }
    }

    @Override
    public boolean arrived(String user, String device, String server) {
        try {
            return connections.read(
                    connection -> {
                        try (PreparedStatement select =
                                connection.prepareStatement(
                                        "SELECT EXISTS (SELECT FROM radpostauth p JOIN"
                                                + " understudy_device_node n ON n.node = p.node"
                                                + " WHERE p.username = ? AND ? = ANY (n.addresses)"
                                                + " AND p.authdate > now() - interval '10"
                                                + " minutes')")) {
                            select.setString(1, user);
                            select.setString(2, server);
                            try (ResultSet found = select.executeQuery()) {
                                found.next();
                                return found.getBoolean(1);
                            }
                        }
                    });
        } catch (SQLException e) {
            // It is asked again until its time is over.
            return false;
        }
    }
}
