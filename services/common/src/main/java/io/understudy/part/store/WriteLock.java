package io.understudy.part.store;

import java.sql.Connection;
import java.sql.SQLException;

/**
 * Serialises the changes to one service's tables, among the daemons and applications of both nodes.
 * Changes read before they write, and FreeRADIUS's tables have no unique keys.
 */
public final class WriteLock {

    private static final int KEY = 0x1dea_aaad;

    private WriteLock() {}

    /** Waits for the lock, which is held until the transaction ends. */
    public static void acquire(Connection connection, PartDatabase database) throws SQLException {
        BoundSql.number(
                connection,
                "SELECT 1, pg_advisory_xact_lock(?, ?)",
                KEY,
                database.program().hashCode());
    }
}
