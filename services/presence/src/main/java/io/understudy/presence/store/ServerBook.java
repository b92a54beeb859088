package io.understudy.presence.store;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.understudy.part.control.ServiceException;
import io.understudy.part.store.BoundSql;
import io.understudy.presence.view.PresenceServer;
import io.understudy.presence.view.ServerReport;
import io.understudy.presence.view.SessionCount;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

/** The servers' reports and the operators' wishes, by which either node's console knows both. */
public final class ServerBook {

    private static final ObjectMapper JSON =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    private ServerBook() {}

    /**
     * The operators' wishes for one server.
     *
     * @param upgrade the number of an upgrade that is still to be done; 0 for none
     * @param sentHome how often all users were sent home
     */
    public record Wishes(boolean drained, long upgrade, boolean dual, long sentHome) {}

    /** Writes a server's report; returns what is wanted of it. */
    public static Wishes report(Connection connection, String node, ServerReport report)
            throws SQLException {
        return BoundSql.first(
                        connection,
                        "WITH own AS (INSERT INTO understudy_presence_server (node, seen, report) VALUES (?, now(), ?)"
                                + " ON CONFLICT (node) DO UPDATE SET seen = now(), report = excluded.report RETURNING *)"
                                + " SELECT drained, CASE WHEN upgrades_asked > upgrades_done THEN upgrades_asked ELSE 0 END,"
                                + " dual AND assignment <> 'NONE', sent_home FROM own, understudy_presence_setting",
                        row ->
                                new Wishes(
                                        row.getBoolean(1),
                                        row.getLong(2),
                                        row.getBoolean(3),
                                        row.getLong(4)),
                        node,
                        JSON.valueToTree(report).toString())
                .orElseThrow();
    }

    /**
     * Notes the end of an upgrade.
     *
     * @param trouble empty if it went well
     */
    public static void upgraded(Connection connection, String node, long number, String trouble)
            throws SQLException {
        BoundSql.change(
                connection,
                "UPDATE understudy_presence_server SET upgrades_done = ?, upgrade_trouble = ?"
                        + " WHERE node = ? AND upgrades_done < ?",
                number,
                trouble,
                node,
                number);
    }

    /** Forgets the servers of nodes that have left the pair. */
    public static void keepOnly(Connection connection, List<String> nodes) throws SQLException {
        BoundSql.change(
                connection, "DELETE FROM understudy_presence_server WHERE node <> ALL (?)", nodes);
    }

    /** Returns the servers by their nodes' names. */
    public static List<PresenceServer> all(Connection connection) throws SQLException {
        return BoundSql.all(
                connection,
                "SELECT node, seen < now() - interval '5 seconds', drained, upgrades_asked > upgrades_done,"
                        + " upgrade_trouble, report FROM understudy_presence_server ORDER BY node",
                ServerBook::server);
    }

    private static PresenceServer server(ResultSet row) throws SQLException {
        ServerReport report;
        try {
            report = JSON.readValue(row.getString(6), ServerReport.class);
        } catch (JsonProcessingException e) {
            throw new SQLException("the report of " + row.getString(1) + " cannot be read", e);
        }
        boolean silent = row.getBoolean(2);
        if (silent) {
            report =
                    new ServerReport(
                            report.state(),
                            report.version(),
                            "",
                            false,
                            List.of(),
                            SessionCount.NONE);
        }
        return new PresenceServer(
                row.getString(1),
                silent,
                row.getBoolean(3),
                row.getBoolean(4),
                row.getString(5),
                report,
                report.sessions().counters());
    }

    /** Wants a server empty, or in use again; the last one that works is not drained. */
    public static void drain(Connection connection, String node, boolean drained)
            throws SQLException, ServiceException {
        List<PresenceServer> all = all(connection);
        named(all, node);
        if (drained
                && all.stream()
                        .noneMatch(
                                one -> !one.node().equals(node) && one.works() && !one.drained())) {
            throw new ServiceException(
                    ServiceException.Kind.NAME_TAKEN, "presence-last-server", node);
        }
        BoundSql.change(
                connection,
                "UPDATE understudy_presence_server SET drained = ? WHERE node = ?",
                drained,
                node);
    }

    /** Asks for an upgrade of a server that is drained and serves no home. */
    public static void upgrade(Connection connection, String node)
            throws SQLException, ServiceException {
        PresenceServer server = named(all(connection), node);
        if (!server.drained() || !server.report().serves().isEmpty()) {
            throw new ServiceException(
                    ServiceException.Kind.NAME_TAKEN, "presence-not-drained", node);
        }
        BoundSql.change(
                connection,
                "UPDATE understudy_presence_server SET upgrades_asked = upgrades_done + 1, upgrade_trouble = '' WHERE node = ?",
                node);
    }

    private static PresenceServer named(List<PresenceServer> all, String node)
            throws ServiceException {
        return all.stream()
                .filter(one -> one.node().equals(node))
                .findFirst()
                .orElseThrow(
                        () ->
                                new ServiceException(
                                        ServiceException.Kind.NOT_FOUND,
                                        "presence-no-server",
                                        node));
    }
}
