package io.understudy.storage.mariadb.snapshot;

import static io.understudy.storage.mariadb.snapshot.MariaSessions.quoted;
import static io.understudy.storage.snapshot.Sql.column;

import io.understudy.storage.snapshot.Access;
import io.understudy.storage.snapshot.Beside;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.text.Phrase;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The rights of an account on databases, as {@code SHOW GRANTS} tells it: for itself, for the roles
 * that it has now, and for everybody.
 *
 * @param account as it is written in a GRANT
 * @param grants on all databases and on databases by pattern, by grantee
 */
record MariaRights(String account, Map<String, Map<String, Set<String>>> grants) {

    /** The rights that copies need on a database and those beside it. */
    static final Set<String> NEEDED =
            Set.of(
                    ("SELECT, INSERT, CREATE, DROP, ALTER, REFERENCES, CREATE VIEW, SHOW VIEW,"
                                    + " CREATE ROUTINE, ALTER ROUTINE, EXECUTE, EVENT, TRIGGER")
                            .split(", "));

    /** Without these the server does not tell that there are routines and events. */
    private static final Set<String> SEEING = Set.of("EXECUTE", "EVENT");

    private static final System.Logger LOG = System.getLogger(MariaRights.class.getName());
    private static final String ALL = "GRANT ALL ON ";
    private static final String EVERYWHERE = "*";
    private static final String NAME = "`(?:[^`]|``)*`";
    private static final Pattern GRANT =
            Pattern.compile(
                    "GRANT ([A-Z_ ,]+) ON (\\*|" + NAME + ")\\.\\* TO (" + NAME + "[^ ]*|PUBLIC).*",
                    Pattern.DOTALL);

    /**
     * Reads them.
     *
     * @param said the lines of {@code SHOW GRANTS}
     */
    static MariaRights of(String account, List<String> said) {
        Map<String, Map<String, Set<String>>> grants = new LinkedHashMap<>();
        for (String line : said) {
            Matcher grant = GRANT.matcher(line);
            if (grant.matches()) {
                String on = grant.group(2);
                String pattern =
                        on.equals(EVERYWHERE)
                                ? on
                                : on.substring(1, on.length() - 1).replace("``", "`");
                grants.computeIfAbsent(grant.group(3), grantee -> new LinkedHashMap<>())
                        .computeIfAbsent(pattern, any -> new HashSet<>())
                        .addAll(Arrays.asList(grant.group(1).replace('_', ' ').split(", ?")));
            }
        }
        return new MariaRights(account, grants);
    }

    /** Says how to get what copies of a database need, after the server has refused something. */
    static Phrase mend(Access access) {
        List<String> missing = List.of();
        try (Connection session = MariaSessions.open(access)) {
            missing = missing(session, access.database());
        } catch (SQLException | EngineException e) {
            LOG.log(System.Logger.Level.DEBUG, "asking for the rights of " + access.user(), e);
        }
        return missing.isEmpty()
                ? Phrase.of("heard.do-right")
                : Phrase.of("heard.do-in-maria", String.join(" ", missing));
    }

    /**
     * Returns what copies of a database need and the account of a session lacks: commands for an
     * administrator.
     */
    static List<String> missing(Connection session, String database) throws SQLException {
        List<String> names =
                Stream.concat(
                                Arrays.stream(Beside.values()).map(which -> which.of(database)),
                                Stream.of(database, database + MariaSwap.OUTGOING))
                        .toList();
        return missing(session, database, names, NEEDED);
    }

    /** Returns what is missing for ending clients that hold up a restore; copies do without it. */
    static List<String> toEnd(Connection session) throws SQLException {
        String account = MariaSessions.account(session);
        Set<String> all = of(account, column(session, "SHOW GRANTS")).everywhere();
        boolean ends =
                all.contains("ALL PRIVILEGES")
                        || all.contains("PROCESS")
                                && (all.contains("CONNECTION ADMIN") || all.contains("SUPER"));
        return ends
                ? List.of()
                : List.of(
                        "GRANT PROCESS, CONNECTION%sADMIN ON *.* TO %s;"
                                .formatted(MariaSessions.isMySql(session) ? "_" : " ", account));
    }

    private Set<String> everywhere() {
        Set<String> all = new HashSet<>();
        grants.values().forEach(g -> all.addAll(g.getOrDefault(EVERYWHERE, Set.of())));
        return all;
    }

    /**
     * Returns what is missing for seeing all that a database has: what is not seen is not dumped.
     */
    static List<String> toSee(Connection session, String database) throws SQLException {
        return missing(session, database, List.of(database), SEEING);
    }

    private static List<String> missing(
            Connection session, String database, List<String> names, Set<String> needed)
            throws SQLException {
        String account = MariaSessions.account(session);
        boolean lower = !column(session, "SELECT @@lower_case_table_names").get(0).equals("0");
        UnaryOperator<String> cased = name -> lower ? name.toLowerCase(Locale.ROOT) : name;
        MariaRights rights = of(account, column(session, "SHOW GRANTS"));
        List<String> known = names.stream().map(cased).toList();
        List<String> missing =
                new ArrayList<>(rights.missing(cased.apply(database), known, needed));
        String hidden =
                "SELECT 1 FROM information_schema.routines WHERE routine_schema = ?"
                        + " AND routine_definition IS NULL LIMIT 1";
        if (!column(session, hidden, database).isEmpty()) {
            missing.add(
                    "GRANT %s TO %s;"
                            .formatted(
                                    MariaSessions.isMySql(session)
                                            ? "SHOW_ROUTINE ON *.*"
                                            : "SELECT ON mysql.proc",
                                    account));
        }
        return missing;
    }

    /**
     * Returns the commands that give what is missing; empty: nothing is.
     *
     * @param names of databases, {@code database} and those beside it
     */
    Set<String> missing(String database, List<String> names, Set<String> needed) {
        Set<String> missing = new LinkedHashSet<>();
        for (String name : names) {
            if (!allows(name, needed)) {
                // One that names a database more closely hides those that match it too.
                String on = closest(account, name);
                if (on == null) {
                    on = database.replace("\\", "\\\\").replace("_", "\\_").replace("%", "\\%");
                    on += "%";
                }
                missing.add(ALL + quoted(on) + ".* TO " + account + ";");
            }
        }
        return missing;
    }

    private boolean allows(String database, Set<String> needed) {
        Set<String> all = everywhere();
        for (String grantee : grants.keySet()) {
            String closest = closest(grantee, database);
            all.addAll(closest == null ? Set.of() : grants.get(grantee).get(closest));
        }
        return all.contains("ALL PRIVILEGES") || all.containsAll(needed);
    }

    /** Returns the only pattern of a grantee that MariaDB looks at for a database; null: none. */
    private String closest(String grantee, String database) {
        String closest = null;
        for (String pattern : grants.getOrDefault(grantee, Map.of()).keySet()) {
            if (!pattern.equals(EVERYWHERE)
                    && matches(pattern, database)
                    && (closest == null || closeness(pattern) > closeness(closest))) {
                closest = pattern;
            }
        }
        return closest;
    }

    private static boolean matches(String pattern, String database) {
        StringBuilder expression = new StringBuilder();
        for (int at = 0; at < pattern.length(); at++) {
            char next = pattern.charAt(at);
            if (next == '\\' && at + 1 < pattern.length()) {
                at++;
                expression.append(Pattern.quote(pattern.substring(at, at + 1)));
            } else {
                expression.append(
                        next == '%'
                                ? ".*"
                                : next == '_' ? "." : Pattern.quote(Character.toString(next)));
            }
        }
        return Pattern.compile(expression.toString(), Pattern.DOTALL).matcher(database).matches();
    }

    /** Returns how long a pattern is without wildcards; one without any is the closest. */
    private static int closeness(String pattern) {
        for (int at = 0; at < pattern.length(); at++) {
            char next = pattern.charAt(at);
            if (next == '\\') {
                at++;
            } else if (next == '%' || next == '_') {
                return at;
            }
        }
        return Integer.MAX_VALUE;
    }
}
