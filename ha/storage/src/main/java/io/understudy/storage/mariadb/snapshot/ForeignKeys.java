package io.understudy.storage.mariadb.snapshot;

import static io.understudy.storage.mariadb.snapshot.MariaSessions.quoted;
import static io.understudy.storage.snapshot.Sql.rows;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Foreign keys by which tables of other databases refer to a cold copy. They follow a table that is
 * renamed: after a swap they would go on with the previous data, and keep it from being dropped.
 */
final class ForeignKeys {

    /** How one is called while it changes; there is always one or the other. */
    private static final String CHANGING = "understudy_";

    private static final int LONGEST_NAME = 64;

    private static final String COLUMNS =
            """
            SELECT table_schema, table_name, constraint_name, referenced_table_name, column_name,
                   referenced_column_name
            FROM information_schema.key_column_usage
            WHERE table_schema NOT IN (?, ?)
              AND (referenced_table_schema = ?
                   OR referenced_table_schema = ? AND locate(?, constraint_name) = 1)
            ORDER BY 1, 2, 3, ordinal_position
            """;

    private static final String RULES =
            """
            SELECT update_rule, delete_rule FROM information_schema.referential_constraints
            WHERE constraint_schema = ? AND table_name = ? AND constraint_name = ?
            """;

    private ForeignKeys() {}

    /**
     * Returns the commands that let them refer to the live database.
     *
     * @param previous where they may refer to now
     */
    static List<String> returning(Connection session, String live, String previous)
            throws SQLException {
        Map<List<String>, List<List<String>>> keys = new LinkedHashMap<>();
        for (List<String> column :
                rows(session, COLUMNS, live, previous, previous, live, CHANGING)) {
            keys.computeIfAbsent(column.subList(0, 4), key -> new ArrayList<>())
                    .add(column.subList(4, 6));
        }
        List<String> commands = new ArrayList<>();
        for (Map.Entry<List<String>, List<List<String>>> key : keys.entrySet()) {
            for (String rules : rules(session, key.getKey())) {
                commands.addAll(returning(live, key.getKey(), key.getValue(), rules));
            }
        }
        return commands;
    }

    /**
     * Returns the rules of one; none where the user may not change its table. All at once would
     * have the server look through all tables for each of them.
     */
    private static List<String> rules(Connection session, List<String> key) throws SQLException {
        return rows(session, RULES, key.get(0), key.get(1), key.get(2)).stream()
                .map(rules -> " ON UPDATE " + rules.get(0) + " ON DELETE " + rules.get(1))
                .toList();
    }

    private static List<String> returning(
            String live, List<String> key, List<List<String>> columns, String rules) {
        String name = key.get(2);
        String changing = CHANGING + name;
        if (name.startsWith(CHANGING)) {
            changing = name;
            name = name.substring(CHANGING.length());
        } else if (changing.length() > LONGEST_NAME) {
            changing = changing.substring(0, LONGEST_NAME);
        }
        String refers =
                " FOREIGN KEY (%s) REFERENCES %s (%s)%s"
                        .formatted(
                                names(columns, 0),
                                quoted(live, key.get(3)),
                                names(columns, 1),
                                rules);
        List<String> commands = new ArrayList<>();
        String table = "ALTER TABLE " + quoted(key.get(0), key.get(1)) + " ADD CONSTRAINT ";
        if (!changing.equals(key.get(2))) {
            commands.add(table + quoted(changing) + refers + ", DROP FOREIGN KEY " + quoted(name));
        }
        commands.add(table + quoted(name) + refers + ", DROP FOREIGN KEY " + quoted(changing));
        return commands;
    }

    private static String names(List<List<String>> columns, int which) {
        return String.join(", ", columns.stream().map(c -> quoted(c.get(which))).toList());
    }
}
