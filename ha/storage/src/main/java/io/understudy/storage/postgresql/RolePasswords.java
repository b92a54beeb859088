package io.understudy.storage.postgresql;

import io.understudy.os.process.CommandResult;
import io.understudy.storage.data.CopyDirectory;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.DatabasePlace;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.postgresql.util.PasswordUtil;

/**
 * The passwords of a copy's roles. They are made from the secret of the nodes, and after that was
 * changed a copy still has the former ones, which nobody knows any more: so they are set without a
 * server, to which nobody has to prove anything.
 */
record RolePasswords(
        DatabasePlace place,
        CopyDirectory directory,
        PostgresBinaries binaries,
        PostgresServer server,
        Sessions own,
        Optional<PostgresAdoption> adoption) {

    private static final System.Logger LOG = System.getLogger(RolePasswords.class.getName());
    private static final Duration ANSWER = Duration.ofSeconds(5);

    /** Fails in a session whose role was dropped, even if one of that name exists again. */
    static final String IS_SUPERUSER =
            "(SELECT rolsuper FROM pg_roles WHERE rolname = session_user)";

    /**
     * Returns the beginning of a statement about a role.
     *
     * @param verb ALTER or CREATE
     * @param role quoted where that is needed
     * @param purpose of the password
     */
    static String of(DatabasePlace place, String verb, String role, String purpose) {
        // As PostgreSQL stores it: no statement and no log ever holds the password itself.
        char[] password = place.passwordFor().apply(purpose).toCharArray();
        String stored = PasswordUtil.encodeScramSha256(password);
        return verb + " ROLE " + role + " PASSWORD '" + stored + "'";
    }

    /** Returns whether the running server denies this node access; false if it cannot be asked. */
    boolean areFormer() {
        try {
            return !own.run(
                    ANSWER, connection -> Queries.truth(connection, "SELECT " + IS_SUPERUSER));
        } catch (SQLException e) {
            LOG.log(System.Logger.Level.DEBUG, "{0} is asked ({1})", place, e.getMessage());
            return Sessions.isAccessDenied(e);
        }
    }

    /**
     * Sets them in a copy whose server runs, and leaves it without one. Cut anywhere, it is begun
     * anew at the next start.
     *
     * @param follows whether it is a standby's copy: it has to end its following first
     */
    void renew(boolean follows, Duration limit)
            throws DatabaseException, IOException, InterruptedException {
        LOG.log(
                System.Logger.Level.INFO,
                "{0} has passwords of a former secret and gets new ones",
                place);
        if (follows) {
            promote(limit);
        }
        server.stopInOrder(limit);
        own.close();
        if (adoption.isPresent()) {
            adoption.get().run(server, statements(place));
            return;
        }
        new SingleUser(binaries, server::run, false)
                .run(directory.data(), "postgres", statements(place), limit);
    }

    /** Returns the statements that set the passwords of a copy's roles. */
    static List<String> statements(DatabasePlace place) {
        return place.isAdopted()
                ? OwnRoles.statements(place)
                : List.of(
                        of(place, "ALTER", "\"" + place.name() + "\"", "application"),
                        of(place, "ALTER", DatabasePlace.REPLICATOR, "replication"),
                        // The last one is what is asked for: without it, all are set again.
                        of(place, "ALTER", DatabasePlace.SUPERUSER, "superuser"));
    }

    private void promote(Duration limit)
            throws DatabaseException, IOException, InterruptedException {
        CommandResult done =
                server.run(
                        List.of(
                                binaries.control().toString(),
                                "promote",
                                "-D",
                                directory.data().toString(),
                                "-t",
                                Long.toString(Math.max(1, limit.toSeconds()))),
                        "",
                        limit);
        if (!done.succeeded()) {
            throw new DatabaseException(
                    "storage.passwords-not-set", place, done.lastLine(), place.log());
        }
    }
}
