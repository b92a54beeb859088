package io.understudy.devices.server;

import io.understudy.devices.store.SealedSettings;
import io.understudy.part.health.DatabaseStatus;
import io.understudy.part.health.Health;
import io.understudy.part.health.ServiceFault;
import io.understudy.part.store.Connections;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;

/**
 * Checks that the service can do what every request and job begins with: read device credentials
 * from the database and decrypt them.
 */
final class DeviceHealth {

    private static final System.Logger LOG = System.getLogger(DeviceHealth.class.getName());
    private static final String SAMPLE =
            "(SELECT settings FROM understudy_device_group ORDER BY name LIMIT 100) UNION ALL"
                    + " (SELECT key FROM understudy_device WHERE key IS NOT NULL"
                    + " ORDER BY id DESC LIMIT 100)";

    private final Connections connections;
    private final SealedSettings seal;
    private final Path keyFile;
    private final DatabaseStatus status = DatabaseStatus.ofPeriodicTask();
    private volatile Health latest = Health.of(Health.Status.WAITING, "heard.health-no-data");

    DeviceHealth(Connections connections, SealedSettings seal, Path keyFile) {
        this.connections = connections;
        this.seal = seal;
        this.keyFile = keyFile;
    }

    Health latest() {
        return latest;
    }

    /** Repeats the check. A database error is a fault, and leaves the last result as it is. */
    void refresh() {
        try {
            latest = connections.read(this::check);
            status.succeeded();
        } catch (SQLException e) {
            status.failed(e);
            LOG.log(System.Logger.Level.DEBUG, "the health check found no database", e);
        }
    }

    private Health check(Connection connection) throws SQLException {
        int total = 0;
        int unreadable = 0;
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(SAMPLE)) {
            while (rows.next()) {
                total++;
                unreadable += seal.secret(rows.getString(1)).isEmpty() ? 1 : 0;
            }
        }
        return Health.ofSecrets(keyFile, unreadable, total);
    }

    /** Returns why its work in the database fails, if it does. Any thread. */
    Optional<ServiceFault> fault() {
        return status.fault();
    }
}
