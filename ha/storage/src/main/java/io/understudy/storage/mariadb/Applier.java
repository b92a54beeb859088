package io.understudy.storage.mariadb;

import java.sql.SQLException;
import java.time.Duration;

/** Tells a replica that works on a long transaction from one that is stuck. */
final class Applier {

    /** The longest that one transaction is waited for. */
    private static final Duration TRANSACTION_LIMIT = Duration.ofHours(24);

    /** Idle threads, and those behind a lock or another transaction, say that they are waiting. */
    private static final String WORKING =
            "SELECT id FROM information_schema.processlist"
                    + " WHERE (command IN ('Slave_SQL', 'Slave_worker') /*!80000 OR user = 'system user' */) AND state NOT LIKE '%waiting%'";

    private Applier() {}

    /**
     * Returns whether a replication thread is executing a transaction. Its position moves only at
     * the commit, and a restart would begin the transaction again.
     *
     * @param nanosWithoutCommit how long the position has not moved
     */
    static boolean isWorking(Connections replica, long nanosWithoutCommit) throws SQLException {
        return nanosWithoutCommit < TRANSACTION_LIMIT.toNanos()
                && !replica.column(WORKING).isEmpty();
    }
}
