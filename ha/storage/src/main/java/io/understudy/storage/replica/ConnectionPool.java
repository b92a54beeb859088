package io.understudy.storage.replica;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.UnaryOperator;

/** Keeps a few connections to one server. One that has failed is never used again. */
public abstract class ConnectionPool implements AutoCloseable {

    /** Statements on one connection. */
    public interface Work<T> {
        T with(Connection connection) throws SQLException;
    }

    private final int kept;
    private final UnaryOperator<Duration> limits;
    private final Deque<Connection> idle = new ArrayDeque<>();
    private long generation;

    /**
     * @param limits adjusts the limit of each {@link #run}, for a server behind a slow link
     */
    protected ConnectionPool(int kept, UnaryOperator<Duration> limits) {
        this.kept = kept;
        this.limits = limits;
    }

    /** Opens a connection that the caller closes. */
    public abstract Connection open(Duration limit) throws SQLException;

    protected abstract void discard(Connection connection);

    /** Runs the work; each wait for the server ends at the limit. */
    public <T> T run(Duration wanted, Work<T> work) throws SQLException {
        Duration limit = limits.apply(wanted);
        Connection found;
        long begun;
        synchronized (idle) {
            found = idle.poll();
            begun = generation;
        }
        Connection connection = found != null ? found : open(limit);
        boolean reusable = false;
        try {
            connection.setNetworkTimeout(Runnable::run, (int) Math.max(50, limit.toMillis()));
            T result = work.with(connection);
            reusable = true;
            return result;
        } finally {
            synchronized (idle) {
                reusable &= begun == generation && idle.size() < kept;
                if (reusable) {
                    idle.push(connection);
                }
            }
            if (!reusable) {
                discard(connection);
            }
        }
    }

    /**
     * Closes the idle connections now, and those in use when their work ends. The pool stays
     * usable.
     */
    @Override
    public void close() {
        List<Connection> all;
        synchronized (idle) {
            generation++;
            all = List.copyOf(idle);
            idle.clear();
        }
        all.forEach(this::discard);
    }
}
