package io.understudy.storage.postgresql.tools;

import io.understudy.core.config.address.IpAddress;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Map;
import java.util.Properties;

/** The address and credentials of a PostgreSQL database. */
public record DatabaseLogin(String host, int port, String database, String user, String password) {

    private static final String CONNECT_TIMEOUT_SECONDS = "10";

    /** Opens a connection that sends each statement as it is, like psql. */
    public Connection connect() throws SQLException {
        Properties properties = new Properties();
        properties.setProperty("user", user);
        properties.setProperty("password", password);
        properties.setProperty("loginTimeout", CONNECT_TIMEOUT_SECONDS);
        properties.setProperty("tcpKeepAlive", "true");
        properties.setProperty("ApplicationName", "understudy db");
        properties.setProperty("binaryTransfer", "false");
        return DriverManager.getConnection(
                "jdbc:postgresql://" + address() + "/" + database, properties);
    }

    /** Replaces libpq's variables in an environment, which keeps the password out of arguments. */
    public void exportTo(Map<String, String> environment) {
        // These would take precedence over the host.
        environment.remove("PGHOSTADDR");
        environment.remove("PGSERVICE");
        environment.put("PGHOST", host);
        environment.put("PGPORT", Integer.toString(port));
        environment.put("PGDATABASE", database);
        environment.put("PGUSER", user);
        environment.put("PGPASSWORD", password);
        environment.put("PGCONNECT_TIMEOUT", CONNECT_TIMEOUT_SECONDS);
    }

    private String address() {
        return IpAddress.beforePort(host) + ":" + port;
    }

    /** Names the database, without the password. */
    @Override
    public String toString() {
        return database + " (" + address() + ")";
    }
}
