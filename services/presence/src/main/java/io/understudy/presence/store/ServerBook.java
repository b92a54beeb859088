package io.understudy.presence.store;

import io.understudy.json.Json;
import io.understudy.part.store.BoundSql;
import io.understudy.presence.view.ServerReport;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/** The servers' reports and the operators' wishes, by which either node's console knows both. */
public final class ServerBook {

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
                        Json.STRICT.valueToTree(report).toString())
                .orElseThrow();
    }

    /** Returns those of these nodes whose servers are ready now, with the homes that they serve. */
    public static Map<String, List<String>> working(Connection connection, List<String> nodes)
            throws SQLException {
        if (nodes.isEmpty()) {
            return Map.of();
        }
        return BoundSql.byFirst(
                connection,
                "SELECT node, ARRAY(SELECT json_array_elements_text(report::json -> 'serves'))"
                        + " FROM understudy_presence_server WHERE node = ANY (?)"
                        + " AND seen > now() - interval '5 seconds' AND report::json ->> 'state' = 'READY'",
                row -> List.of((String[]) row.getArray(2).getArray()),
                nodes);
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

    /** Forgets the servers of nodes that have left the domain. */
    public static void keepOnly(Connection connection, List<String> nodes) throws SQLException {
        BoundSql.change(
                connection, "DELETE FROM understudy_presence_server WHERE node <> ALL (?)", nodes);
    }
}
