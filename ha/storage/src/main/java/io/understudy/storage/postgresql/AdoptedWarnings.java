package io.understudy.storage.postgresql;

import io.understudy.storage.replica.DatabasePlace;
import io.understudy.text.Phrase;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds what a site has done to its running primary that weakens the guarantee. */
final class AdoptedWarnings {

    /** Lists the roles and databases whose commits do not wait for the standby. */
    static final String NOT_WAITING =
            """
            SELECT DISTINCT concat_ws('@', r.rolname, d.datname) FROM pg_db_role_setting s
              LEFT JOIN pg_roles r ON r.oid = s.setrole LEFT JOIN pg_database d ON d.oid = s.setdatabase
            WHERE EXISTS (SELECT FROM unnest(s.setconfig) c
                          WHERE c ~* '^synchronous_commit=(local|off|false|no|0|remote_write)$')
            """;

    private static final String OVERRIDDEN =
            """
            SELECT string_agg(name, ', ') FROM pg_settings
            WHERE sourcefile LIKE '%postgresql.auto.conf'
              AND name IN ('synchronous_standby_names', 'primary_conninfo', 'primary_slot_name')
            """;

    /** The limit is enforced at checkpoints only, so the warning comes at a quarter. */
    private static final String SLOT_NEARLY_LOST =
            """
            SELECT greatest(safe_wal_size, 0) / 1048576 FROM pg_replication_slots
            WHERE slot_name LIKE 'understudy\\_%'
              AND safe_wal_size < pg_size_bytes(current_setting('max_slot_wal_keep_size')) / 4
            """;

    private AdoptedWarnings() {}

    /**
     * Warns, also on a standby, if this host's library sorts text by another version than the
     * indexes.
     */
    static Optional<Phrase> collation(DatabasePlace place, Connection connection)
            throws SQLException {
        return connection.getMetaData().getDatabaseMajorVersion() < 15
                ? Optional.empty()
                : Queries.text(
                                connection,
                                "SELECT string_agg(datname, ', ') FROM pg_database WHERE datallowconn AND datcollversion <> pg_database_collation_actual_version(oid)")
                        .map(names -> Phrase.of("adopt.collation-changed", place, names));
    }

    /** Returns the most important warning. */
    static Optional<Phrase> find(DatabasePlace place, Connection connection) throws SQLException {
        List<Map.Entry<String, String>> checks =
                List.of(
                        Map.entry("heard.adopt-overridden", OVERRIDDEN),
                        Map.entry(
                                "heard.adopt-tablespaces",
                                "SELECT string_agg(spcname, ', ') FROM pg_tablespace WHERE spcname !~ '^pg_'"),
                        Map.entry("heard.adopt-slot", SLOT_NEARLY_LOST),
                        Map.entry(
                                "heard.adopt-not-waiting",
                                "SELECT string_agg(n, ', ') FROM (" + NOT_WAITING + ") t(n)"));
        for (Map.Entry<String, String> check : checks) {
            Optional<String> found = Queries.text(connection, check.getValue());
            if (found.isPresent()) {
                return Optional.of(Phrase.of(check.getKey(), place, found.get()));
            }
        }
        return collation(place, connection);
    }
}
