package io.understudy.storage.postgresql;

import io.understudy.os.process.CommandResult;
import io.understudy.storage.adoption.AdoptedServer;
import io.understudy.storage.adoption.RepairTask;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.storage.snapshot.Sql;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.postgresql.util.PasswordUtil;

/** Understudy's roles in an adopted server. They are repaired on the primary, and replicated. */
final class OwnRoles implements RepairTask.Target {

    private static final Duration ANSWER = Duration.ofSeconds(5);
    private static final Pattern SCRAM =
            Pattern.compile("SCRAM-SHA-256\\$(\\d{1,6}):([A-Za-z0-9+/]+=*)\\$.*");

    private static final String PASSWORD_IF_USABLE =
            """
            SELECT rolpassword FROM pg_authid WHERE rolname = '%s' AND rolcanlogin AND rolconnlimit = -1
              AND coalesce(rolvaliduntil, 'infinity') = 'infinity' AND %s
            """;

    private final DatabasePlace place;
    private final AdoptedServer host;
    private final PostgresServer server;
    private final Sessions own;

    /** By purpose, the stored password that was last found right; checking one is costly. */
    private final Map<String, String> verified = new HashMap<>();

    OwnRoles(DatabasePlace place, AdoptedServer host, PostgresServer server, Sessions own) {
        this.place = place;
        this.host = host;
        this.server = server;
        this.own = own;
    }

    /** Returns the statements that create the roles, or correct those that exist. */
    static List<String> statements(DatabasePlace place) {
        String create =
                "DO $$BEGIN CREATE ROLE %s; EXCEPTION WHEN duplicate_object THEN NULL; END$$";
        String login = " LOGIN INHERIT CONNECTION LIMIT -1 VALID UNTIL 'infinity'";
        return List.of(
                create.formatted(place.replicator()),
                RolePasswords.of(place, "ALTER", place.replicator(), "replication")
                        + login
                        + " REPLICATION",
                "GRANT pg_monitor TO " + place.replicator(),
                create.formatted(place.superuser()),
                RolePasswords.of(place, "ALTER", place.superuser(), "superuser")
                        + login
                        + " SUPERUSER");
    }

    @Override
    public boolean isIntact() throws SQLException {
        try {
            return isUsable(place.superuser(), "superuser", "rolsuper")
                    && isUsable(
                            place.replicator(),
                            "replication",
                            "rolreplication AND pg_has_role(oid, 'pg_monitor', 'USAGE')");
        } catch (SQLException e) {
            if (Sessions.isAccessDenied(e)) {
                return false;
            }
            throw e;
        }
    }

    private boolean isUsable(String role, String purpose, String condition) throws SQLException {
        String stored =
                own.run(
                                ANSWER,
                                connection ->
                                        Queries.text(
                                                connection,
                                                PASSWORD_IF_USABLE.formatted(role, condition)))
                        .orElse("");
        if (stored.equals(verified.get(purpose))) {
            return true;
        }
        Matcher scram = SCRAM.matcher(stored);
        boolean right =
                scram.matches()
                        && stored.equals(
                                PasswordUtil.encodeScramSha256(
                                        place.passwordFor().apply(purpose).toCharArray(),
                                        Integer.parseInt(scram.group(1)),
                                        Base64.getDecoder().decode(scram.group(2))));
        if (right) {
            verified.put(purpose, stored);
        }
        return right;
    }

    @Override
    public void repair() throws IOException, SQLException, InterruptedException {
        String script = String.join(";\n", statements(place)) + ";\n";
        try {
            own.run(
                    ANSWER,
                    connection -> {
                        Sql.execute(connection, script);
                        return null;
                    });
        } catch (SQLException e) {
            if (!Sessions.isAccessDenied(e)) {
                throw e;
            }
            runAsOwner(script);
            own.close();
        }
    }

    /** The adoption check has made sure that the owner of the data can log in locally. */
    private void runAsOwner(String script) throws IOException, InterruptedException {
        CommandResult result =
                server.run(
                        List.of(
                                host.layout().program("psql").toString(),
                                "-Xwq",
                                "-v",
                                "ON_ERROR_STOP=1",
                                "-v",
                                "VERBOSITY=terse",
                                "-h",
                                PostmasterFile.read(host.layout().data())
                                        .socketDirectory()
                                        .orElse("localhost"),
                                "-p",
                                Integer.toString(place.port()),
                                "-d",
                                "postgres"),
                        "SET synchronous_commit = local; SET default_transaction_read_only = off;\n"
                                + script,
                        ANSWER);
        if (!result.succeeded()) {
            throw new IOException(
                    place + ": " + (result.timedOut() ? "timeout" : result.lastLine()));
        }
    }

    @Override
    public Phrase repaired() {
        return Phrase.of("heard.adopt-accounts-repaired", place);
    }
}
