package io.understudy.storage.replica;

import io.understudy.core.capacity.ConnectionUsage;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * The latest count of a server's connections. The observation updates it on the connection that it
 * keeps open, so counting needs no free one. One thread updates; any thread reads.
 */
public final class ConnectionCounter {

    private static final long INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

    /** Asks the server. */
    public interface Query {
        ConnectionUsage count() throws SQLException;
    }

    private final Predicate<SQLException> isServerFull;
    private final LongSupplier nanos;
    private long dueAt;
    private volatile ConnectionUsage usage;
    private volatile SQLException failure;

    public ConnectionCounter(Predicate<SQLException> isServerFull, LongSupplier nanos) {
        this.isServerFull = isServerFull;
        this.nanos = nanos;
        reset();
    }

    /** Forgets the count of a server that was restarted or has changed its role. */
    public void reset() {
        usage = null;
        failure = null;
        dueAt = nanos.getAsLong();
    }

    /** Counts, at most once a second. */
    public void update(Query query) {
        long now = nanos.getAsLong();
        if (now - dueAt < 0) {
            return;
        }
        dueAt = now + INTERVAL_NANOS;
        try {
            usage = query.count();
            failure = null;
        } catch (SQLException e) {
            failed(e);
        }
    }

    /**
     * Notes that the server could not be asked. If it has no room for the node, it has none for
     * clients.
     */
    public void failed(SQLException cause) {
        ConnectionUsage last = usage;
        if (last != null && isServerFull.test(cause)) {
            usage =
                    new ConnectionUsage(
                            last.maxConnections(),
                            last.limit(),
                            last.maxConnections(),
                            last.byClient());
            failure = null;
        } else {
            failure = cause;
        }
    }

    /** See {@link DatabaseReplica#connections}. */
    public Optional<ConnectionUsage> latest() throws SQLException {
        SQLException cause = failure;
        if (cause != null) {
            throw cause;
        }
        return Optional.ofNullable(usage);
    }
}
