package io.understudy.presence.store;

import io.understudy.part.store.BoundSql;
import io.understudy.part.store.Schema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

/** The tables of users and mail, and those of ejabberd for rosters. */
public final class PresenceTables {

    /** The presence service's own. */
    public static final Schema SCHEMA =
            new Schema(PresenceTables.class, "understudy_presence_version", 2);

    private static final long LOCK = 0x1dea_aab1L;
    private static final int TIDIED_AT_ONCE = 20_000;

    private PresenceTables() {}

    /** Makes ejabberd's tables by the file that it brings, unless they are there. */
    public static void addEjabberd(Connection connection, Path file)
            throws SQLException, IOException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("SELECT pg_advisory_xact_lock(" + LOCK + ")");
            if (BoundSql.number(connection, "SELECT count(to_regclass('rosterusers'))") == 0) {
                statement.execute(Files.readString(file));
            }
        }
        connection.commit();
    }

    /** Forgets messages that no client repeats any more, and the contacts of removed users. */
    public static void tidy(Connection connection) throws SQLException {
        BoundSql.change(
                connection,
                "DELETE FROM understudy_presence_mail WHERE id IN (SELECT id FROM understudy_presence_mail"
                        + " WHERE delivered < now() - interval '1 hour' LIMIT ? FOR UPDATE SKIP LOCKED)",
                TIDIED_AT_ONCE);
        BoundSql.change(
                connection,
                "DELETE FROM understudy_presence_parted WHERE removed < now() - interval '1 hour'");
    }
}
