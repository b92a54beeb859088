package io.understudy.aaa.data;

import io.understudy.part.store.ManyRows;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * One of FreeRADIUS's four tables of rules. Each act is a single statement, however many owners it
 * is about: a server reads the tables anew after each.
 */
enum RuleTable {
    USER_CHECKS("radcheck", "username"),
    USER_REPLIES("radreply", "username"),
    GROUP_CHECKS("radgroupcheck", "groupname"),
    GROUP_REPLIES("radgroupreply", "groupname");

    private final String table;
    private final String owner;

    RuleTable(String table, String owner) {
        this.table = table;
        this.owner = owner;
    }

    /** Returns the rows of some owners. */
    Map<String, List<TableRow>> of(Connection connection, Collection<String> owners)
            throws SQLException {
        Map<String, List<TableRow>> rows = new HashMap<>();
        try (PreparedStatement select =
                connection.prepareStatement(
                        "SELECT "
                                + owner
                                + ", attribute, op, value FROM "
                                + table
                                + " WHERE "
                                + owner
                                + " = ANY (?) ORDER BY id")) {
            select.setArray(1, connection.createArrayOf("text", owners.toArray()));
            try (ResultSet found = select.executeQuery()) {
                while (found.next()) {
                    rows.computeIfAbsent(found.getString(1), k -> new ArrayList<>())
                            .add(
                                    new TableRow(
                                            found.getString(2),
                                            found.getString(3).strip(),
                                            found.getString(4)));
                }
            }
        }
        return rows;
    }

    /** Changes only what differs: a row that stays keeps its number, by which the log names it. */
    void replace(
            Connection connection,
            Map<String, List<TableRow>> former,
            Map<String, List<TableRow>> next)
            throws SQLException {
        ManyRows.execute(
                connection,
                "DELETE FROM "
                        + table
                        + " t USING unnest(?, ?, ?, ?) r (o, a, p, v) WHERE t."
                        + owner
                        + " = r.o AND t.attribute = r.a AND t.op = r.p AND t.value = r.v",
                less(former, next));
        ManyRows.execute(
                connection,
                "INSERT INTO "
                        + table
                        + " ("
                        + owner
                        + ", attribute, op, value)"
                        + " SELECT * FROM unnest(?, ?, ?, ?)",
                less(next, former));
    }

    private static List<String[]> less(
            Map<String, List<TableRow>> all, Map<String, List<TableRow>> without) {
        List<String[]> rows = new ArrayList<>();
        all.forEach(
                (name, ofOwner) -> {
                    Set<TableRow> left = new LinkedHashSet<>(ofOwner);
                    left.removeAll(Set.copyOf(without.getOrDefault(name, List.of())));
                    left.forEach(
                            r -> rows.add(new String[] {name, r.attribute(), r.op(), r.value()}));
                });
        return rows;
    }
}
