package io.understudy.storage.mariadb.snapshot;

import static io.understudy.storage.mariadb.snapshot.MariaSessions.quoted;
import static io.understudy.storage.snapshot.Sql.column;
import static io.understudy.storage.snapshot.Sql.execute;
import static io.understudy.storage.snapshot.Sql.rows;

import io.understudy.storage.mariadb.snapshot.Definition.Kind;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All that a database has beside tables: read from it, kept in a table, made anew. That is also the
 * sign of how far a swap came (see {@link MariaSwap}).
 */
final class Definitions {

    /** The table in which they travel. */
    static final String TABLE = "understudy_definition";

    private static final String COLUMNS =
            " (place INT PRIMARY KEY, kind VARCHAR(20), name VARBINARY(1000),"
                    + " sql_mode VARBINARY(2000), collation VARBINARY(100),"
                    + " time_zone VARBINARY(100), text LONGBLOB) ENGINE=InnoDB";

    private static final String SCHEMA =
            "SELECT default_character_set_name, default_collation_name, /*M! schema_comment, */ ''"
                    + " FROM information_schema.schemata WHERE schema_name = ?";

    private static final System.Logger LOG = System.getLogger(Definitions.class.getName());

    private Definitions() {}

    /** Reads those of a database; views that are broken there already are left out, and logged. */
    static List<Definition> of(Connection session, String database) throws SQLException {
        List<Definition> all = new ArrayList<>();
        session.setCatalog(database);
        for (List<String> row : rows(session, SCHEMA, database)) {
            String comment = row.get(2).replace("\\", "\\\\").replace("'", "''");
            String text =
                    "ALTER DATABASE CHARACTER SET %s COLLATE %s".formatted(row.get(0), row.get(1))
                            + (MariaSessions.isMySql(session) ? "" : " COMMENT '" + comment + "'");
            all.add(new Definition(Kind.DATABASE, "", "", row.get(1), "", text));
        }
        for (Kind kind : Kind.values()) {
            for (String name : names(session, database, kind)) {
                if (kind != Kind.VIEW || !broken(session, name)) {
                    all.add(read(session, kind, name));
                }
            }
        }
        return all;
    }

    /** Returns the names of a database's things of a kind, in the order to make them. */
    static List<String> names(Connection session, String database, Kind kind) throws SQLException {
        String names =
                switch (kind) {
                    case DATABASE, END -> "";
                    case FUNCTION, PROCEDURE, PACKAGE, PACKAGE_BODY ->
                            "SELECT routine_name FROM information_schema.routines"
                                    + (" WHERE routine_type = '" + kind.words() + "'")
                                    + " AND routine_schema = ?";
                    case VIEW ->
                            "SELECT table_name FROM information_schema.views"
                                    + " WHERE table_schema = ?";
                    case TRIGGER ->
                            "SELECT trigger_name FROM information_schema.triggers"
                                    + " WHERE trigger_schema = ? ORDER BY action_order";
                    case EVENT ->
                            "SELECT event_name FROM information_schema.events"
                                    + " WHERE event_schema = ?";
                };
        return names.isEmpty() ? List.of() : column(session, names, database);
    }

    /**
     * Returns the commands that keep definitions in a table.
     *
     * @param lacks what else there was and is not copied, for people
     */
    static List<String> script(String table, List<Definition> definitions, List<String> lacks) {
        List<String> script = new ArrayList<>();
        script.add("DROP TABLE IF EXISTS " + table);
        script.add("CREATE TABLE " + table + COLUMNS);
        List<Definition> all = new ArrayList<>(definitions);
        all.add(new Definition(Kind.END, "", "", "", "", String.join("\n", lacks)));
        for (int place = 0; place < all.size(); place++) {
            Definition one = all.get(place);
            String texts =
                    Stream.of(
                                    one.name(),
                                    one.sqlMode(),
                                    one.collation(),
                                    one.timeZone(),
                                    one.text())
                            .map(Definitions::hexadecimal)
                            .collect(Collectors.joining(", "));
            script.add(
                    "INSERT INTO %s VALUES (%d, '%s', %s)"
                            .formatted(table, place, one.kind(), texts));
        }
        return script;
    }

    /** Reads definitions from such a table; without {@link Kind#END} it was cut. */
    static List<Definition> kept(Connection session, String table) throws SQLException {
        String kept =
                "SELECT kind, name, sql_mode, collation, time_zone, text FROM %s ORDER BY place";
        List<Definition> all = new ArrayList<>();
        try (PreparedStatement statement = session.prepareStatement(kept.formatted(table));
                ResultSet rows = statement.executeQuery()) {
            while (rows.next()) {
                all.add(
                        new Definition(
                                Kind.valueOf(rows.getString(1)),
                                text(rows, 2),
                                text(rows, 3),
                                text(rows, 4),
                                text(rows, 5),
                                text(rows, 6)));
            }
        }
        return all;
    }

    /** Makes all of a kind in a database, where they take the place of older ones. */
    static void make(Connection session, String database, Kind kind, List<Definition> definitions)
            throws SQLException {
        session.setCatalog(database);
        List<Definition> left = definitions.stream().filter(d -> d.kind() == kind).toList();
        while (!left.isEmpty()) {
            List<Definition> later = new ArrayList<>();
            SQLException why = null;
            for (Definition one : left) {
                try {
                    make(session, one);
                } catch (SQLException e) {
                    if (e.getErrorCode() != MariaTrouble.MISSING_TABLE) {
                        throw e;
                    }
                    // A view of a view that is not there yet.
                    later.add(one);
                    why = e;
                }
            }
            if (later.size() == left.size()) {
                throw why;
            }
            left = later;
        }
        // Names are quoted as usual again in what is asked next.
        execute(session, "SET SESSION sql_mode = ''");
    }

    /** Drops what a database has of a kind, but for what is in {@code kept}. */
    static void dropOthers(Connection session, String database, Kind kind, List<Definition> kept)
            throws SQLException {
        for (String name : names(session, database, kind)) {
            if (kept.stream().noneMatch(d -> d.kind() == kind && d.name().equals(name))) {
                execute(session, "DROP " + kind.words() + " IF EXISTS " + quoted(database, name));
            }
        }
    }

    private static void make(Connection session, Definition one) throws SQLException {
        String mode = "SET SESSION sql_mode = " + hexadecimal(one.sqlMode());
        execute(session, mode, "SET SESSION collation_connection = " + one.collation());
        if (!one.timeZone().isEmpty()) {
            execute(session, "SET SESSION time_zone = " + hexadecimal(one.timeZone()));
        }
        String foreign = one.sleeps() ? inThePast(session, one) : tried(session, one);
        if (!foreign.isEmpty()) {
            // Left to its definer it could not be made, or not be used.
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0} ''{1}'' now belongs to the user that restores: {2}",
                    one.kind().words(),
                    one.name(),
                    foreign);
            replace(session, one.own());
        }
    }

    /** Makes an event that does nothing now: one whose time has passed would not be made. */
    private static String inThePast(Connection session, Definition event) throws SQLException {
        try {
            execute(session, "SET SESSION timestamp = 1");
        } catch (SQLException e) {
            // Only a server with secure_timestamp forbids it.
            LOG.log(System.Logger.Level.DEBUG, "setting the time of a session", e);
            return tried(session, event);
        }
        try {
            return tried(session, event);
        } finally {
            execute(session, "SET SESSION timestamp = DEFAULT");
        }
    }

    /** Makes one as its definer's; returns why it cannot be that, or nothing. */
    private static String tried(Connection session, Definition one) throws SQLException {
        try {
            replace(session, one);
        } catch (SQLException e) {
            if (e.getErrorCode() != MariaTrouble.NEEDS_PRIVILEGE) {
                throw e;
            }
            return e.getMessage();
        }
        String missing = Integer.toString(MariaTrouble.NO_SUCH_DEFINER);
        return rows(session, "SHOW WARNINGS").stream()
                .filter(row -> row.get(1).equals(missing))
                .map(row -> row.get(2))
                .findFirst()
                .orElse("");
    }

    /** MySQL can replace only views in one statement. */
    private static void replace(Connection session, Definition one) throws SQLException {
        if (MariaSessions.isMySql(session)
                && one.kind() != Kind.VIEW
                && one.kind() != Kind.DATABASE) {
            execute(
                    session,
                    "DROP " + one.kind().words() + " IF EXISTS " + quoted(one.name()),
                    one.text());
        } else {
            execute(session, one.replacing());
        }
    }

    private static Definition read(Connection session, Kind kind, String name) throws SQLException {
        String show = "SHOW CREATE " + kind.words() + " " + quoted(name);
        try (PreparedStatement statement = session.prepareStatement(show);
                ResultSet row = statement.executeQuery()) {
            row.next();
            // Views: name, text; events: name, mode, time zone, text; others: name, mode, text.
            String text = row.getString(kind == Kind.VIEW ? 2 : kind == Kind.EVENT ? 4 : 3);
            if (text == null) {
                throw new SQLException(
                        "the user may not read " + kind.words() + " '" + name + "'",
                        "42000",
                        MariaTrouble.NO_ACCESS_TO_ROUTINE);
            }
            return new Definition(
                    kind,
                    name,
                    kind == Kind.VIEW ? "" : row.getString(2),
                    row.getString("collation_connection"),
                    kind == Kind.EVENT ? row.getString(3) : "",
                    kind == Kind.TRIGGER
                            ? trigger(session, name)
                            : kind == Kind.VIEW ? movable(text, session.getCatalog()) : text);
        }
    }

    /**
     * Returns the command that makes a view anywhere. MariaDB writes the database with each column
     * if the definer has no account.
     */
    private static String movable(String view, String database) {
        String name = "`(?:[^`]|``)*`";
        String column = Pattern.quote(quoted(database) + ".") + "(" + name + "\\." + name + ")";
        return Pattern.compile(SequenceDefaults.TEXT + "|(?<!\\.)" + column, Pattern.DOTALL)
                .matcher(view)
                .replaceAll(
                        found ->
                                Matcher.quoteReplacement(
                                        found.group(1) == null ? found.group() : found.group(1)));
    }

    /** Returns a trigger's text without the name of its database, which its author may have put. */
    private static String trigger(Connection session, String name) throws SQLException {
        String parts =
                """
                SELECT definer, action_timing, event_manipulation, event_object_table,
                       action_statement
                FROM information_schema.triggers
                WHERE trigger_schema = database() AND trigger_name = ?
                """;
        List<String> row = rows(session, parts, name).get(0);
        int at = row.get(0).lastIndexOf('@');
        String definer = quoted(row.get(0).substring(0, at));
        String host = row.get(0).substring(at + 1);
        return "CREATE DEFINER=%s TRIGGER %s %s %s ON %s FOR EACH ROW %s"
                .formatted(
                        host.isEmpty() ? definer : definer + "@" + quoted(host),
                        quoted(name),
                        row.get(1),
                        row.get(2),
                        quoted(row.get(3)),
                        row.get(4));
    }

    /**
     * Returns whether a view could not be made anew. One that only its definer's account keeps from
     * working can.
     */
    private static boolean broken(Connection session, String view) throws SQLException {
        try {
            column(session, "SELECT 1 FROM " + quoted(view) + " LIMIT 0");
            return false;
        } catch (SQLException e) {
            LOG.log(System.Logger.Level.DEBUG, "view '" + view + "' does not work", e);
        }
        String definition =
                "SELECT view_definition FROM information_schema.views"
                        + " WHERE table_schema = database() AND table_name = ?";
        String question = column(session, definition, view).get(0);
        try {
            execute(
                    session,
                    "PREPARE understudy FROM CONVERT(" + hexadecimal(question) + " USING utf8mb4)",
                    "DEALLOCATE PREPARE understudy");
            return false;
        } catch (SQLException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "view ''{0}'' is broken and not copied: {1}",
                    view,
                    e.getMessage());
            return true;
        }
    }

    private static String text(ResultSet rows, int column) throws SQLException {
        return new String(rows.getBytes(column), StandardCharsets.UTF_8);
    }

    private static String hexadecimal(String text) {
        return "x'" + HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8)) + "'";
    }
}
