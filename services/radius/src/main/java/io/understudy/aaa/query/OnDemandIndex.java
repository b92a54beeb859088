package io.understudy.aaa.query;

import io.understudy.part.store.BoundSql;
import io.understudy.part.store.WritableCopy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * An index on {@code radacct} that is built in the background when a feature is first used, so that
 * other sites do not pay for it. Queries are correct without it, only slower.
 */
public final class OnDemandIndex {
    private static final long LOCK = 0x1dea_ab01L;
    private static final int BUILD_MILLIS = (int) TimeUnit.HOURS.toMillis(2);

    private final String name;
    private final String definition;
    private Optional<String> replaced = Optional.empty();
    private volatile boolean wanted;
    private boolean built;

    public OnDemandIndex(String name, String definition) {
        this.name = name;
        this.definition = definition;
    }

    /** Has an index of an earlier release dropped once this one is ready. */
    public OnDemandIndex replacing(String former) {
        replaced = Optional.of(former);
        return this;
    }

    /** Notes that a query needs the index. Any thread. */
    public void request() {
        wanted = true;
    }

    /** Builds the index if it is needed and missing, without blocking writers. For one thread. */
    public void build(WritableCopy database) throws SQLException {
        if (!wanted || built) {
            return;
        }
        try {
            Connection connection = database.connect();
            connection.setAutoCommit(true);
            connection.setNetworkTimeout(Runnable::run, BUILD_MILLIS);
            if (BoundSql.number(connection, "SELECT pg_try_advisory_lock(?)::int", LOCK) == 0) {
                return;
            }
            String valid = "SELECT indisvalid::int FROM pg_index WHERE indexrelid = to_regclass(?)";
            if (BoundSql.number(connection, valid, name) == 0) {
                // An interrupted build leaves an invalid index.
                BoundSql.change(connection, "DROP INDEX CONCURRENTLY IF EXISTS " + name);
                BoundSql.change(
                        connection,
                        "CREATE INDEX CONCURRENTLY " + name + " ON radacct " + definition);
                // Until then the planner knows nothing of an expression in it.
                BoundSql.change(connection, "ANALYZE radacct");
            }
            if (replaced.isPresent()) {
                BoundSql.change(connection, "DROP INDEX CONCURRENTLY IF EXISTS " + replaced.get());
            }
            built = true;
        } finally {
            database.close();
        }
    }
}
