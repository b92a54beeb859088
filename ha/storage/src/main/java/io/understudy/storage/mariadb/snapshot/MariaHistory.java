package io.understudy.storage.mariadb.snapshot;

import static io.understudy.storage.snapshot.Sql.column;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.List;

/**
 * The rows of a database that were changed or deleted, in tables with system versioning.
 *
 * @param kept whether there is such a table
 * @param obstacle why it cannot be copied, or nothing
 */
record MariaHistory(boolean kept, String obstacle) {

    static MariaHistory of(Connection session, String database) throws SQLException {
        if (MariaTables.of(session, database, "SYSTEM VERSIONED").isEmpty()) {
            return new MariaHistory(false, "");
        }
        DatabaseMetaData server = session.getMetaData();
        int major = server.getDatabaseMajorVersion();
        if (major < 10 || major == 10 && server.getDatabaseMinorVersion() < 11) {
            return new MariaHistory(true, "MariaDB dumps it since 10.11");
        }
        List<String> counting =
                column(
                        session,
                        "SELECT table_name FROM information_schema.columns WHERE table_schema = ?"
                                + " AND generation_expression = 'ROW START'"
                                + " AND data_type = 'bigint'",
                        database);
        return new MariaHistory(
                true,
                counting.isEmpty()
                        ? ""
                        : "that of " + String.join(", ", counting) + " goes by transactions");
    }

    /** Returns whether it can be copied. */
    boolean copied() {
        return kept && obstacle.isEmpty();
    }
}
