package io.understudy.storage.postgresql;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;

/**
 * Finds why a primary refuses an application's writes. Our own sessions override these settings, so
 * a trial write would not.
 */
final class WriteObstacles {
    /** A read-only role is normal unless it owns the database. The most specific setting wins. */
    private static final String QUERY =
            """
            WITH app AS (SELECT oid, datname, datdba, datallowconn, datconnlimit FROM pg_database WHERE datname = ?)
            SELECT concat_ws(', ', 'default_transaction_read_only = on', source) FROM (
              SELECT 1 + (setdatabase <> 0)::int + 2 * (setrole <> 0)::int AS rank, 0 AS seqno, split_part(entry, '=', 2) AS setting,
                     CASE WHEN setrole <> 0 THEN 'ALTER ROLE ' || setrole::regrole
                          WHEN setdatabase <> 0 THEN 'ALTER DATABASE ' || datname ELSE 'ALTER ROLE ALL' END AS source
                FROM app, pg_db_role_setting, unnest(setconfig) entry
               WHERE setdatabase IN (0, app.oid) AND setrole IN (0, datdba) AND entry LIKE 'default_transaction_read_only=%'
              UNION ALL
              SELECT 0, seqno, setting, NULL FROM pg_file_settings WHERE lower(name) = 'default_transaction_read_only'
              ORDER BY 1 DESC, 2 DESC LIMIT 1) effective WHERE setting ~* '^(on|t|y|1)'
            UNION ALL SELECT 'ALLOW_CONNECTIONS false' FROM app WHERE NOT datallowconn
            UNION ALL SELECT 'CONNECTION LIMIT 0' FROM app WHERE datconnlimit = 0
            UNION ALL SELECT 'transaction ID wraparound, ' || datname FROM pg_database
             WHERE greatest(age(datfrozenxid), mxid_age(datminmxid)) > 2144000000
            """;

    private WriteObstacles() {}

    static Optional<String> find(Connection connection, String database) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(QUERY)) {
            statement.setString(1, database);
            try (ResultSet rows = statement.executeQuery()) {
                return rows.next() ? Optional.of(rows.getString(1)) : Optional.empty();
            }
        }
    }
}
