package io.understudy.cli.database;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.Failure;
import io.understudy.cli.remote.NodeOptions;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds the clients that use the bundled databases from other hosts without TLS. */
public final class UnencryptedClients {

    private static final String QUERY =
            "SELECT DISTINCT host(client_addr) FROM pg_stat_activity JOIN pg_stat_ssl USING (pid)"
                    + " WHERE NOT ssl AND usename = current_user AND NOT client_addr << '127.0.0.0/8' AND client_addr <> inet_server_addr() AND client_addr <> '::1'";

    private UnencryptedClients() {}

    /** Returns each as {@code DATABASE: ADDRESS}. A database that cannot be asked has none. */
    public static List<String> find(Console console, NodeOptions node, JsonNode cluster) {
        Set<String> own = new HashSet<>(cluster.findValuesAsText("address"));
        List<String> found = new ArrayList<>();
        DatabaseLocator locator = new DatabaseLocator(console, node);
        for (String name : DatabaseLocator.names(cluster)) {
            try (Connection connection = locator.locate(name).connect();
                    Statement statement = connection.createStatement();
                    ResultSet rows = statement.executeQuery(QUERY)) {
                while (rows.next()) {
                    if (!own.contains(rows.getString(1))) {
                        found.add(name + ": " + rows.getString(1));
                    }
                }
            } catch (Failure | SQLException e) {
                // It is adopted and has its own rules, or this host is not a node.
                System.getLogger(UnencryptedClients.class.getName())
                        .log(System.Logger.Level.DEBUG, name + " is not asked", e);
            }
        }
        return found;
    }
}
