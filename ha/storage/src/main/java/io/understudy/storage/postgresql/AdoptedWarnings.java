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

    /** Returns the most important warning. */
    static Optional<Phrase> find(DatabasePlace place, Connection connection) throws SQLException {
        List<Map.Entry<String, String>> checks =
                List.of(
                        Map.entry("heard.adopt-overridden", OVERRIDDEN),
                        Map.entry(
                                "heard.adopt-tablespaces",
                                "SELECT string_agg(spcname, ', ') FROM pg_tablespace WHERE spcname !~ '^pg_'"),
                        Map.entry("heard.adopt-slot", SLOT_NEARLY_LOST));
        for (Map.Entry<String, String> check : checks) {
            Optional<String> found = Queries.text(connection, check.getValue());
            if (found.isPresent()) {
                return Optional.of(Phrase.of(check.getKey(), place, found.get()));
            }
        }
        return Optional.empty();
    }
}
