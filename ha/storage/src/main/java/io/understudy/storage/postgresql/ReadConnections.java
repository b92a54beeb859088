package io.understudy.storage.postgresql;

import io.understudy.core.config.address.IpAddress;
import io.understudy.storage.replica.DatabasePlace;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Opens connections for reading whole tables. All of them print a value in the same way. */
final class ReadConnections {

    private static final String OPTIONS =
            "-c search_path=pg_catalog -c row_security=off"
                    + " -c statement_timeout=1h -c idle_in_transaction_session_timeout=1h"
                    + " -c transaction_timeout=0 -c idle_session_timeout=0 -c lock_timeout=30s"
                    + " -c tcp_user_timeout=0 -c max_parallel_workers_per_gather=0 -c jit=off"
                    + " -c bytea_output=hex -c IntervalStyle=iso_8601 -c extra_float_digits=3"
                    + " -c lc_monetary=C -c quote_all_identifiers=off";

    private ReadConnections() {}

    static Connection toPrimary(DatabasePlace place) throws SQLException {
        Properties properties = properties(place, place.name(), "application");
        properties.setProperty("targetServerType", "primary");
        properties.setProperty("hostRecheckSeconds", "0");
        properties.setProperty("sslmode", "require");
        properties.setProperty("channelBinding", "require");
        String hosts =
                Stream.concat(place.peerAddresses().get().stream(), Stream.of(place.host()))
                        .map(host -> IpAddress.beforePort(host) + ":" + place.port())
                        .collect(Collectors.joining(","));
        return open(hosts, place, properties);
    }

    static Connection toSetAside(DatabasePlace place, String host, int port) throws SQLException {
        Properties properties = properties(place, DatabasePlace.SUPERUSER, "superuser");
        properties.setProperty("sslmode", "disable");
        return open(host + ":" + port, place, properties);
    }

    private static Properties properties(DatabasePlace place, String user, String purpose) {
        Properties properties = new Properties();
        properties.setProperty("user", user);
        properties.setProperty("password", place.passwordFor().apply(purpose));
        properties.setProperty("ApplicationName", "understudy-split");
        properties.setProperty("connectTimeout", "5");
        properties.setProperty("loginTimeout", "30");
        properties.setProperty("socketTimeout", "3600");
        properties.setProperty("gssEncMode", "disable");
        properties.setProperty("options", OPTIONS);
        return properties;
    }

    private static Connection open(String hosts, DatabasePlace place, Properties properties)
            throws SQLException {
        return new org.postgresql.Driver()
                .connect("jdbc:postgresql://" + hosts + "/" + place.name(), properties);
    }
}
