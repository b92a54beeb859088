package io.understudy.ejb.management;

import io.understudy.part.control.DatabaseErrors;
import io.understudy.part.store.BoundSql;
import io.understudy.part.store.Copies;
import io.understudy.part.store.PartDatabase;
import java.io.PrintWriter;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.logging.Logger;
import javax.sql.DataSource;

/**
 * Supplies the app server's pool with connections to a database that moves between the nodes. It
 * connects to the writable copy, or to a standby while there is none. When the database moves, all
 * connections are aborted: requests that wait for a dead host fail, and the pool refills.
 */
public class ServiceDataSource implements DataSource {

    private static final int VALIDATION_SECONDS = 2;

    /** The pool connects for one request at a time; those in its queue share a failure. */
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private static final Map<String, String> DRIVER_SETTINGS =
            Map.of(
                    "stringtype", "unspecified",
                    "logServerErrorDetail", "false",
                    // A plan that was cached for an empty table would scan all of it after an
                    // import.
                    "prepareThreshold", "0");

    static {
        // DriverManager does not discover drivers inside an application; loading one registers it.
        org.postgresql.Driver.isRegistered();
    }

    private final Set<Connection> open = new HashSet<>();
    private PartDatabase target;
    private SQLException lastFailure;
    private long lastFailureNanos;

    /** Looks up where the database is now, and aborts all connections if it has moved. */
    synchronized PartDatabase follow(Supplier<PartDatabase> location) throws SQLException {
        PartDatabase database = location.get();
        if (!database.equals(target)) {
            target = database;
            lastFailure = null;
            for (Connection connection : open) {
                connection.abort(Runnable::run);
            }
            open.clear();
        }
        return database;
    }

    @Override
    public Connection getConnection() throws SQLException {
        return Proxies.of(Connection.class, new Pooled(connect()));
    }

    private Physical connect() throws SQLException {
        PartDatabase database = target();
        Connection connection = null;
        try {
            connection = database.connect(PartDatabase.Wanted.READABLE, DRIVER_SETTINGS);
            register(database, connection);
            BoundSql.change(connection, "SET statement_timeout = '15s'; SET lock_timeout = '5s'");
            boolean standby = Copies.isStandby(connection);
            connection.setAutoCommit(true);
            return new Physical(connection, standby);
        } catch (SQLException e) {
            discard(connection);
            recordFailure(database, e);
            throw e;
        }
    }

    private synchronized PartDatabase target() throws SQLException {
        if (target == null) {
            throw new SQLException("The address of the database is not known yet", "08001");
        }
        if (lastFailure != null && System.nanoTime() - lastFailureNanos < RETRY_NANOS) {
            throw new SQLException(lastFailure.getMessage(), lastFailure.getSQLState());
        }
        return target;
    }

    private synchronized void register(PartDatabase database, Connection connection)
            throws SQLException {
        if (!database.equals(target)) {
            throw new SQLException("The database has moved", "08001");
        }
        open.add(connection);
        lastFailure = null;
    }

    private synchronized void recordFailure(PartDatabase database, SQLException failure) {
        if (database.equals(target)) {
            lastFailure = failure;
            lastFailureNanos = System.nanoTime();
        }
    }

    /** Returns the server's refusal if it is full, which the pool reports without an SQL state. */
    synchronized SQLException causeOf(SQLException poolFailure) {
        return lastFailure != null && DatabaseErrors.isOutOfConnections(lastFailure)
                ? lastFailure
                : poolFailure;
    }

    private void discard(Connection connection) {
        synchronized (this) {
            open.remove(connection);
        }
        Copies.close(connection);
    }

    private record Physical(Connection connection, boolean standby) {}

    /** A connection to a standby is never reused: the writable copy may be back by then. */
    private final class Pooled implements InvocationHandler, Reconnectable {
        private volatile Physical physical;

        Pooled(Physical physical) {
            this.physical = physical;
        }

        @Override
        public void reconnectIfClosed() throws SQLException {
            if (physical.connection().isClosed()) {
                discard(physical.connection());
                physical = connect();
                physical.connection().setAutoCommit(false);
            }
        }

        @Override
        public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
            Connection connection = physical.connection();
            return switch (method.getName()) {
                case "isValid" -> !physical.standby() && connection.isValid(VALIDATION_SECONDS);
                case "unwrap" ->
                        arguments[0] == Reconnectable.class
                                ? this
                                : Proxies.forward(connection, method, arguments);
                case "close" -> {
                    discard(connection);
                    yield null;
                }
                // The server rolls back by itself when the connection is lost.
                case "rollback", "setAutoCommit" ->
                        connection.isClosed()
                                ? null
                                : Proxies.forward(connection, method, arguments);
                default -> Proxies.forward(connection, method, arguments);
            };
        }
    }

    /** Ignores the pool's credentials: the daemon's descriptor names the user. */
    @Override
    public Connection getConnection(String user, String password) throws SQLException {
        return getConnection();
    }

    @Override
    public PrintWriter getLogWriter() {
        return null;
    }

    @Override
    public void setLogWriter(PrintWriter writer) {}

    @Override
    public int getLoginTimeout() {
        return 0;
    }

    @Override
    public void setLoginTimeout(int seconds) {}

    @Override
    public Logger getParentLogger() {
        return Logger.getLogger("org.postgresql");
    }

    @Override
    public <T> T unwrap(Class<T> type) {
        return type.cast(this);
    }

    @Override
    public boolean isWrapperFor(Class<?> type) {
        return type.isInstance(this);
    }
}
