package io.understudy.presence.store;

import io.understudy.part.store.BoundSql;
import io.understudy.part.store.Schema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The tables of users and mail, and those of ejabberd. */
public final class PresenceTables {

    /** The presence service's own. */
    public static final Schema SCHEMA =
            new Schema(PresenceTables.class, "understudy_presence_version", 3)
                    .extendedBy("presence_account")
                    .extendedBy("presence_identity");

    /** Each member's presence goes to all others, so the work grows with the square of this. */
    public static final int MAX_GROUP_MEMBERS = 300;

    public static final int MAX_USERS = 100_000;

    private static final long LOCK = 0x1dea_aab1L;
    private static final int TIDIED_AT_ONCE = 20_000;

    private static final List<String> USER_TABLES =
            List.of(
                    "vcard",
                    "vcard_search",
                    "archive",
                    "private_storage",
                    "privacy_default_list",
                    "privacy_list",
                    "push_session");

    private PresenceTables() {}

    /** Makes ejabberd's tables by the file that it brings, unless they are there. */
    public static void addEjabberd(Connection connection, Path file)
            throws SQLException, IOException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("SELECT pg_advisory_xact_lock(" + LOCK + ")");
            if (BoundSql.number(connection, "SELECT count(to_regclass('rosterusers'))") == 0) {
                statement.execute(Files.readString(file));
            }
            // Tables from ejabberd 23.01 lack a column of later versions, and count with 32 bits.
            if (BoundSql.number(
                            connection,
                            "SELECT count(*) FROM pg_attribute WHERE attrelid = to_regclass('archive') AND attname = 'origin_id'")
                    == 0) {
                statement.execute(
                        "ALTER TABLE archive ADD COLUMN origin_id text, ALTER COLUMN id TYPE bigint; ALTER SEQUENCE archive_id_seq AS bigint");
            }
            // ejabberd 26.03 needs this column, and earlier versions insert rows without it.
            if (BoundSql.number(
                            connection,
                            "SELECT count(*) FROM pg_attribute WHERE attrelid = to_regclass('rosterusers') AND attname = 'approved' AND atthasdef")
                    == 0) {
                statement.execute(
                        "ALTER TABLE rosterusers ADD COLUMN IF NOT EXISTS approved boolean NOT NULL DEFAULT false;"
                                + " ALTER TABLE rosterusers ALTER COLUMN approved SET DEFAULT false");
            }
            // Tells a room from a destroyed one of the same name; ejabberd rewrites created_at.
            if (BoundSql.number(
                            connection,
                            "SELECT count(*) FROM pg_attribute WHERE attrelid = to_regclass('muc_room') AND attname = 'incarnation'")
                    == 0) {
                statement.execute(
                        "ALTER TABLE IF EXISTS muc_room ADD COLUMN incarnation uuid NOT NULL DEFAULT gen_random_uuid()");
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
        BoundSql.change(
                connection,
                "DELETE FROM understudy_presence_receipt WHERE mark IN (SELECT mark FROM understudy_presence_receipt"
                        + " WHERE created < now() - interval '1 hour' LIMIT ? FOR UPDATE SKIP LOCKED)",
                TIDIED_AT_ONCE);
        BoundSql.change(
                connection,
                "DELETE FROM understudy_presence_roster_change WHERE created < now() - interval '5 minutes'");
    }

    /** Deletes a batch of the archived messages that are older than the retention time. */
    public static void expireArchive(Connection connection, Duration retention)
            throws SQLException {
        BoundSql.change(
                connection,
                "DELETE FROM archive WHERE ctid = ANY (ARRAY(SELECT ctid FROM archive"
                        + " WHERE timestamp < (extract(epoch FROM now())::bigint - ?) * 1000000"
                        + " ORDER BY timestamp LIMIT ?))",
                retention.toSeconds(),
                TIDIED_AT_ONCE);
    }

    /** Returns those of these users who have contacts, messages or other data. */
    public static List<String> withData(Connection connection, Collection<String> names)
            throws SQLException {
        if (BoundSql.number(connection, "SELECT count(to_regclass('rosterusers'))") == 0) {
            return List.of();
        }
        String inTables =
                Stream.concat(
                                Stream.of("rosterusers"),
                                USER_TABLES.stream().filter(table -> !table.equals("vcard_search")))
                        .map(
                                table ->
                                        " OR EXISTS (SELECT FROM "
                                                + table
                                                + " WHERE username = wanted OFFSET 0)")
                        .collect(Collectors.joining());
        return BoundSql.all(
                connection,
                "SELECT wanted FROM unnest(?) wanted WHERE EXISTS (SELECT FROM understudy_presence_mail WHERE recipient = wanted OFFSET 0)"
                        + " OR wanted IN (SELECT split_part(host, '@', 1) FROM pubsub_node)"
                        + inTables,
                row -> row.getString(1),
                names);
    }

    /**
     * Deletes what ejabberd keeps for users, so that a later user of the same name inherits
     * nothing.
     *
     * @param addresses the same users with their domain
     */
    public static void deleteUserData(
            Connection connection, List<String> names, List<String> addresses) throws SQLException {
        for (String table : USER_TABLES) {
            BoundSql.change(
                    connection, "DELETE FROM " + table + " WHERE username = ANY (?)", names);
        }
        BoundSql.change(connection, "DELETE FROM pubsub_node WHERE host = ANY (?)", addresses);
        BoundSql.change(
                connection,
                "INSERT INTO understudy_presence_removal (name) SELECT unnest(?::text[])",
                names);
    }
}
