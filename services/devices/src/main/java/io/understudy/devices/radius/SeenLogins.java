package io.understudy.devices.radius;

import io.understudy.devices.push.PushWatch.LoginSight;
import io.understudy.part.store.BoundSql;
import io.understudy.part.store.Connections;
import java.sql.SQLException;

/**
 * Sees test logins in the log of the RADIUS service, which says by which node each was answered.
 */
public final class SeenLogins implements LoginSight {

    /**
     * Any node may answer at an address that is no node's own, such as a virtual or translated one.
     */
    private static final String ARRIVED =
            """
            SELECT count(*) FROM radpostauth p
            WHERE p.username = ? AND p.authdate > now() - interval '10 minutes'
                AND (p.node IN (SELECT node FROM understudy_device_node WHERE ? = ANY (addresses))
                    OR NOT EXISTS (SELECT FROM understudy_device_node WHERE ? = ANY (addresses)))""";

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
                            connection ->
                                    BoundSql.number(connection, ARRIVED, user, server, server))
                    > 0;
        } catch (SQLException e) {
            // It is asked again until its time is over.
            return false;
        }
    }
}
