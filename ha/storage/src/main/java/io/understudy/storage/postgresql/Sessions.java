package io.understudy.storage.postgresql;

import io.understudy.core.config.address.IpAddress;
import io.understudy.os.io.ResourceStack;
import io.understudy.storage.replica.ConnectionPool;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.storage.snapshot.Sql;
import io.understudy.text.Phrase;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.function.UnaryOperator;
import org.postgresql.util.GT;
import org.postgresql.util.PSQLException;

/**
 * Connections to one PostgreSQL server under one role, a few kept open. Every wait on the network
 * has a limit: a server that is stopped by SIGSTOP accepts connections and answers nothing.
 */
final class Sessions extends ConnectionPool {

    private static final int KEPT = 2;

    /** Limits that operators set for their applications would cut a checkpoint short, or a copy. */
    private static final String UNLIMITED =
            "-c statement_timeout=0 -c lock_timeout=0 -c idle_in_transaction_session_timeout=0"
                    + " -c default_transaction_read_only=off";

    /** The session of a node that has vanished must soon give up its locks. */
    private static final String SHORT_TIMEOUTS =
            " -c tcp_keepalives_idle=1 -c tcp_keepalives_interval=1 -c tcp_keepalives_count=3 -c tcp_user_timeout=";

    /** How long the other node may leave data unacknowledged on a LAN. */
    static final Duration TCP_TIMEOUT = Duration.ofSeconds(3);

    /** Limits that older versions lack, and would refuse as options of a connection. */
    private static final String NEWER_LIMITS_OFF =
            "SELECT set_config(name, '0', false)"
                    + " FROM unnest(ARRAY['transaction_timeout', 'idle_session_timeout']) AS name"
                    + " WHERE current_setting(name, true) <> '0'";

    /** Our own small writes must not wait for a standby that may be gone. */
    private static final String ALONE = " -c synchronous_commit=local";

    /** The driver's words, in its language. */
    private static final String NO_ENCRYPTION = GT.tr("The server does not support SSL.");

    private final List<String> hosts;
    private final int port;
    private final String user;
    private final String password;
    private final boolean replication;
    private final boolean encrypted;
    private final UnaryOperator<Duration> limits;

    private Sessions(
            List<String> hosts,
            int port,
            String user,
            String password,
            boolean replication,
            boolean encrypted,
            UnaryOperator<Duration> limits) {
        super(KEPT, limits);
        this.limits = limits;
        this.hosts = hosts;
        this.port = port;
        this.user = user;
        this.password = password;
        this.replication = replication;
        this.encrypted = encrypted;
    }

    /** This node's own copy, as superuser. */
    static Sessions own(DatabasePlace place) {
        return own(place, false);
    }

    /** This node's own copy, as superuser; understands replication commands as well as SQL. */
    static Sessions ownLog(DatabasePlace place) {
        return own(place, true);
    }

    private static Sessions own(DatabasePlace place, boolean replication) {
        String password = place.passwordFor().apply("superuser");
        return new Sessions(
                List.of(place.host()),
                place.port(),
                place.superuser(),
                password,
                replication,
                false,
                UnaryOperator.identity());
    }

    /** A server on loopback that was started on a restored copy. */
    static Sessions temporary(int port, String user, String password) {
        return new Sessions(
                List.of(TemporaryServer.HOST),
                port,
                user,
                password,
                false,
                false,
                UnaryOperator.identity());
    }

    /**
     * The other node's copy, as replicator; understands replication commands as well as SQL. Only
     * who knows the password can be at the other end, and nobody in between.
     */
    static Sessions other(DatabasePlace place, List<String> hosts, int port) {
        String password = place.passwordFor().apply("replication");
        return new Sessions(hosts, port, place.replicator(), password, true, true, place::overLink);
    }

    /** Has the server write what is dirty; returns when it has. */
    void checkpoint(Duration limit) throws SQLException {
        run(
                limit,
                connection -> {
                    Sql.execute(connection, "CHECKPOINT");
                    return null;
                });
    }

    /**
     * Opens a connection that is not kept; the caller closes it.
     *
     * @param limit for each address of the server; the first that answers is taken
     */
    @Override
    public Connection open(Duration limit) throws SQLException {
        return openDatabase("postgres", limit);
    }

    /** Like {@link #open}, to another database of the server. */
    Connection openDatabase(String database, Duration limit) throws SQLException {
        SQLException trouble = null;
        for (String host : hosts) {
            try {
                return open(host, database, limit);
            } catch (SQLException e) {
                if (trouble == null) {
                    trouble = e;
                } else {
                    trouble.addSuppressed(e);
                }
            }
        }
        throw trouble;
    }

    private Connection open(String host, String database, Duration limit) throws SQLException {
        String seconds = Long.toString(Math.max(1, (limit.toMillis() + 999) / 1000));
        Properties properties = new Properties();
        properties.setProperty("user", user);
        properties.setProperty("password", password);
        properties.setProperty("ApplicationName", "understudy");
        properties.setProperty("connectTimeout", seconds);
        properties.setProperty("loginTimeout", seconds);
        properties.setProperty("socketTimeout", seconds);
        properties.setProperty("tcpKeepAlive", "true");
        properties.setProperty("sslmode", encrypted ? "require" : "disable");
        properties.setProperty("channelBinding", encrypted ? "require" : "disable");
        properties.setProperty("gssEncMode", "disable");
        if (replication) {
            properties.setProperty("replication", "database");
            properties.setProperty("preferQueryMode", "simple");
            properties.setProperty("assumeMinServerVersion", "13");
        }
        String options =
                UNLIMITED
                        + (encrypted ? SHORT_TIMEOUTS + limits.apply(TCP_TIMEOUT).toMillis() : "")
                        + (replication ? "" : ALONE);
        // The owner of another database must not get its functions called as superuser.
        properties.setProperty(
                "options",
                database.equals("postgres") ? options : options + " -c search_path=pg_catalog");
        // Not through DriverManager, which only knows drivers of certain class loaders.
        Connection connection =
                new org.postgresql.Driver()
                        .connect(
                                "jdbc:postgresql://"
                                        + IpAddress.beforePort(host)
                                        + ":"
                                        + port
                                        + "/"
                                        + URLEncoder.encode(database, StandardCharsets.UTF_8),
                                properties);
        if (connection == null) {
            throw new SQLException("the PostgreSQL driver does not know its own address form");
        }
        try {
            Sql.execute(connection, NEWER_LIMITS_OFF);
        } catch (SQLException e) {
            ResourceStack.closeQuietly(connection);
            throw e;
        }
        return connection;
    }

    /** Returns whether a new connection gets any answer, even an error, within the limit. */
    boolean isAnswering(Duration limit) {
        try {
            ResourceStack.closeQuietly(open(limit));
            return true;
        } catch (SQLException e) {
            return e instanceof PSQLException answer && answer.getServerErrorMessage() != null;
        }
    }

    /**
     * Returns whether the role cannot log in, lacks a privilege, or was dropped under the session.
     */
    static boolean isAccessDenied(SQLException e) {
        return String.valueOf(e.getSQLState()).matches("28...|42501|42704");
    }

    static boolean isServerFull(SQLException e) {
        return "53300".equals(e.getSQLState());
    }

    /** Returns whether the server works, and has turned this node away. */
    static boolean isRefusal(SQLException e) {
        // Too many connections; the database "postgres" is missing or closed.
        return isAccessDenied(e) || String.valueOf(e.getSQLState()).matches("53300|3D000|55000");
    }

    /** Returns why the other node's copy could not be asked, and what to do where that is known. */
    static Phrase words(SQLException e) {
        return NO_ENCRYPTION.equals(e.getMessage())
                ? Phrase.of("storage.not-encrypted")
                : Phrase.cause(e);
    }

    @Override
    protected void discard(Connection connection) {
        ResourceStack.closeQuietly(connection);
    }
}
