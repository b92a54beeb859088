package io.understudy.storage.postgresql.snapshot;

import static io.understudy.storage.postgresql.snapshot.PostgresSessions.quoted;
import static io.understudy.storage.snapshot.Sql.column;
import static io.understudy.storage.snapshot.Sql.execute;

import io.understudy.text.Phrase;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The databases of one server, seen from a session with none of those that are copied. */
final class PostgresDatabases {

    static final String IN_USE = "55006";
    static final String REFUSED = "42501";

    private static final System.Logger LOG = System.getLogger(PostgresDatabases.class.getName());
    private static final int ATTEMPTS = 5;
    private static final int GONE_CHECKS = 500;

    /** Classes of errors: nothing such, not allowed, not understood; a value that cannot be. */
    private static final Set<String> REFUSALS = Set.of("42", "22", "0A", "0L", "0P");

    /** PostgreSQL sends its own housekeepers away by itself. */
    private static final String END =
            "SELECT pg_terminate_backend(pid) FROM pg_stat_activity"
                    + " WHERE datname = ? AND backend_type <> 'autovacuum worker'";

    private static final String TEMPLATE =
            "SELECT 1 FROM pg_catalog.pg_database WHERE datname = ? AND datistemplate";

    /** Makes an empty one that sorts and encodes as another does; without that as a new one. */
    private static final String CREATE =
            """
            SELECT format('CREATE DATABASE %I TEMPLATE template0 ENCODING %L LC_COLLATE %L'
                       || ' LC_CTYPE %L',
                       ?::text, pg_encoding_to_char(d.encoding), d.datcollate, d.datctype)
                || CASE j->>'datlocprovider'
                     WHEN 'i' THEN format(' LOCALE_PROVIDER icu ICU_LOCALE %L',
                         coalesce(j->>'datlocale', j->>'daticulocale'))
                     WHEN 'b' THEN format(' LOCALE_PROVIDER builtin BUILTIN_LOCALE %L',
                         j->>'datlocale')
                     ELSE '' END
                || CASE WHEN t.spcname <> 'pg_default'
                             AND has_tablespace_privilege(t.oid, 'CREATE')
                     THEN format(' TABLESPACE %I', t.spcname) ELSE '' END
            FROM pg_catalog.pg_database d
            JOIN pg_catalog.pg_tablespace t ON t.oid = d.dattablespace
            CROSS JOIN to_jsonb(d) j
            WHERE d.datname IN (?, 'template0') ORDER BY d.datname = 'template0' LIMIT 1
            """;

    /** Gives a database that belongs to this session's user to the owner of another one. */
    private static final String OWNER =
            """
            SELECT format('ALTER DATABASE %I OWNER TO %I', new.datname, pg_get_userbyid(old.datdba))
            FROM pg_catalog.pg_database old, pg_catalog.pg_database new
            WHERE old.datname = ? AND new.datname = ? AND old.datdba <> new.datdba
              AND pg_get_userbyid(new.datdba) = user
            """;

    private final Connection session;

    PostgresDatabases(Connection session) {
        this.session = session;
    }

    boolean has(String name) throws SQLException {
        return !column(session, "SELECT 1 FROM pg_catalog.pg_database WHERE datname = ?", name)
                .isEmpty();
    }

    boolean superuser() throws SQLException {
        return column(session, "SELECT rolsuper FROM pg_catalog.pg_roles WHERE rolname = user")
                .contains("t");
    }

    /**
     * Makes an empty one as a dump says. What this server does not have for it, such as a locale,
     * is taken from a database that is here.
     *
     * @param like whose encoding and locale are taken then; need not be there
     * @return what it lacks
     */
    List<Phrase> create(String name, DatabaseCommands dumped, String like) throws SQLException {
        int major = session.getMetaData().getDatabaseMajorVersion();
        List<Phrase> lacks = new ArrayList<>();
        List<String> commands = new ArrayList<>();
        if (!dumped.create().isEmpty()) {
            commands.add(dumped.createFor(major));
            dumped.elsewhere().ifPresent(d -> commands.add(d.createFor(major)));
        }
        for (String command : commands) {
            try {
                execute(session, command);
                return lacks;
            } catch (SQLException e) {
                if (!isRefusal(e)) {
                    throw e;
                }
                lacks = List.of(Phrase.of("storage.lacks-properties", PostgresTrouble.said(e)));
            }
        }
        execute(session, column(session, CREATE, name, like).get(0));
        return lacks;
    }

    /**
     * Gives databases what belongs to them, such as settings and privileges.
     *
     * @return what could not be given, and why not
     */
    List<Phrase> give(List<String> commands) throws SQLException {
        List<Phrase> lacks = new ArrayList<>();
        for (String command : commands) {
            try {
                execute(session, command);
            } catch (SQLException e) {
                if (!isRefusal(e)) {
                    throw e;
                }
                lacks.add(
                        Phrase.of(
                                "storage.detail",
                                DatabaseCommands.shown(command),
                                PostgresTrouble.said(e)));
            }
        }
        return lacks;
    }

    /** Returns whether a command was refused for what it says: others may be carried out. */
    private static boolean isRefusal(SQLException e) {
        String state = String.valueOf(e.getSQLState());
        return REFUSALS.stream().anyMatch(state::startsWith);
    }

    /** Drops one, if it is there, whoever uses it. */
    void drop(String name) throws SQLException {
        for (int attempt = 1; has(name); attempt++) {
            disconnect(name);
            try {
                if (!column(session, TEMPLATE, name).isEmpty()) {
                    execute(session, "ALTER DATABASE " + quoted(name) + " IS_TEMPLATE false");
                }
                execute(session, "DROP DATABASE IF EXISTS " + quoted(name));
            } catch (SQLException e) {
                // Somebody connected in between.
                if (attempt == ATTEMPTS || !IN_USE.equals(e.getSQLState())) {
                    throw e;
                }
            }
        }
    }

    /** Ends all sessions with a database and waits until they are gone, at most 5 seconds. */
    void disconnect(String name) throws SQLException {
        for (int check = 0; check < GONE_CHECKS; check++) {
            // Within a transaction the list of sessions would stay as it was first read.
            column(session, "SELECT pg_stat_clear_snapshot()");
            if (column(session, END, name).isEmpty()) {
                return;
            }
            column(session, "SELECT pg_sleep(0.01)");
        }
    }

    /**
     * Gives a database the owner of the one that it replaces, within the session's transaction,
     * unless it has one already. All else that belongs to it came with its dump.
     */
    void makeAlike(String old, String name) throws SQLException {
        for (String command : column(session, OWNER, old, name)) {
            Savepoint before = session.setSavepoint();
            try {
                execute(session, command);
                session.releaseSavepoint(before);
            } catch (SQLException e) {
                if (!REFUSED.equals(e.getSQLState())) {
                    throw e;
                }
                session.rollback(before);
                LOG.log(
                        System.Logger.Level.WARNING,
                        "the restored database '" + old + "' belongs to the backup user",
                        e);
            }
        }
    }
}
