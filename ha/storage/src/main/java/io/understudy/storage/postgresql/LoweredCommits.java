package io.understudy.storage.postgresql;

import io.understudy.storage.replica.DatabaseEvent;
import io.understudy.storage.replica.DatabaseEvents;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.storage.snapshot.Sql;
import io.understudy.text.Phrase;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Resets {@code synchronous_commit} for the roles and databases that lower it, since their commits
 * would not wait for the standby. Open sessions keep the setting until they end.
 */
final class LoweredCommits {
    private static final Duration ANSWER = Duration.ofSeconds(5);

    private static final String LOWERED =
            """
            FROM pg_db_role_setting s
            LEFT JOIN pg_roles r ON r.oid = s.setrole LEFT JOIN pg_database d ON d.oid = s.setdatabase
            WHERE EXISTS (SELECT FROM unnest(s.setconfig) c
                          WHERE c ~* '^synchronous_commit=(local|off|false|no|0|remote_write)$')
            """;

    /** Lists the roles and databases whose commits do not wait for the standby. */
    static final String NAMES = "SELECT DISTINCT concat_ws('@', r.rolname, d.datname) " + LOWERED;

    private static final String RESETS =
            """
            SELECT format('ALTER ROLE %s %s RESET synchronous_commit',
                coalesce(quote_ident(r.rolname), 'ALL'), 'IN DATABASE ' || quote_ident(d.datname))
            """
                    + LOWERED;

    /** Conditions for the sessions that have such a setting, without their start. */
    private static final String SESSIONS =
            "SELECT format('(%s IN (0, usesysid) AND %s IN (0, datid))', s.setrole, s.setdatabase) "
                    + LOWERED;

    private final DatabasePlace place;
    private final Sessions own;
    private final DatabaseEvents events;
    private volatile List<String> earlier = List.of();

    LoweredCommits(DatabasePlace place, Sessions own, DatabaseEvents events) {
        this.place = place;
        this.own = own;
        this.events = events;
    }

    /**
     * On a primary: resets the settings, and returns the roles whose open sessions still have one.
     */
    synchronized List<String> reset() throws SQLException {
        return own.run(
                ANSWER,
                connection -> {
                    List<String> sessions = Sql.column(connection, SESSIONS);
                    if (!sessions.isEmpty()) {
                        String names = String.join(", ", Sql.column(connection, NAMES));
                        for (String statement : Sql.column(connection, RESETS)) {
                            Sql.execute(connection, statement);
                        }
                        String since =
                                Queries.text(connection, "SELECT quote_literal(clock_timestamp())")
                                        .orElseThrow();
                        earlier =
                                Stream.concat(
                                                earlier.stream(),
                                                sessions.stream()
                                                        .map(
                                                                one ->
                                                                        one
                                                                                + " AND backend_start < "
                                                                                + since))
                                        .toList();
                        events.report(
                                DatabaseEvent.Code.DATABASE_REPAIRED,
                                Phrase.of("heard.commits-reset", place, names));
                    }
                    List<String> roles =
                            earlier.isEmpty()
                                    ? List.of()
                                    : Sql.column(
                                            connection,
                                            "SELECT DISTINCT usename FROM pg_stat_activity WHERE backend_type = 'client backend' AND usename <> current_user AND ("
                                                    + String.join(" OR ", earlier)
                                                    + ")");
                    if (roles.isEmpty()) {
                        earlier = List.of();
                    }
                    return roles;
                });
    }
}
