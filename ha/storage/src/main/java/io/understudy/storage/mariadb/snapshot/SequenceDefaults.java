package io.understudy.storage.mariadb.snapshot;

import static io.understudy.storage.mariadb.snapshot.MariaSessions.quoted;
import static io.understudy.storage.snapshot.Sql.rows;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Columns whose default is taken from a sequence. MariaDB keeps the database of the sequence with
 * the column, and does not change it when both move.
 */
final class SequenceDefaults {

    /** A text in a command, as an expression that finds it. */
    static final String TEXT = "'(?:[^'\\\\]|\\\\.|'')*'";

    private SequenceDefaults() {}

    /** Returns a definition that takes from the sequences of another database. */
    static String moved(String definition, String from, String to) {
        String taken = "((?:next|last|set)val\\()" + Pattern.quote(quoted(from) + ".");
        return Pattern.compile(TEXT + "|" + taken, Pattern.DOTALL | Pattern.CASE_INSENSITIVE)
                .matcher(definition)
                .replaceAll(
                        one ->
                                Matcher.quoteReplacement(
                                        one.group(1) == null
                                                ? one.group()
                                                : one.group(1) + quoted(to) + "."));
    }

    /** Returns the commands that let the columns of a database take from its own sequences. */
    static List<String> settling(Connection session, String database, String from)
            throws SQLException {
        Map<String, List<String>> tables = new LinkedHashMap<>();
        String defaults =
                """
                SELECT table_name, column_name, column_default FROM information_schema.columns
                WHERE table_schema = ? AND locate(?, column_default) > 0
                """;
        for (List<String> column : rows(session, defaults, database, "val(" + quoted(from) + ".")) {
            String expression = moved(column.get(2), from, database);
            if (!expression.equals(column.get(2))) {
                String name = quoted(column.get(1));
                tables.computeIfAbsent(column.get(0), table -> new ArrayList<>())
                        .add("ALTER COLUMN " + name + " SET DEFAULT (" + expression + ")");
            }
        }
        List<String> commands = new ArrayList<>();
        tables.forEach(
                (table, changes) ->
                        commands.add(
                                "ALTER TABLE %s %s"
                                        .formatted(
                                                quoted(database, table),
                                                String.join(", ", changes))));
        return commands;
    }
}
