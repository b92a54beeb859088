package io.understudy.storage.mariadb;

import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.storage.replica.ConnectionPool;
import io.understudy.storage.replica.DatabasePlace;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A few encrypted connections to one MariaDB server. Every wait has a limit. */
public final class Connections extends ConnectionPool {

    public static final Duration USUAL_LIMIT = Duration.ofSeconds(5);

    private static final System.Logger LOG = System.getLogger(Connections.class.getName());
    private static final int KEPT = 3;
    private static final int TOO_MANY_CONNECTIONS = 1040;

    /** Limits and modes that a site has set for its applications must not apply. */
    private static final String SESSION =
            "SET /*M! max_statement_time = 0, */ /*!80000 max_execution_time = 0, information_schema_stats_expiry = 0, */ wait_timeout = 86400, autocommit = 1, sql_mode = ''";

    /** The account is unknown, locked, expired or blocked, or lacks its password or privileges. */
    private static final Set<Integer> ACCESS_DENIED =
            Set.of(1044, 1045, 1129, 1130, 1142, 1227, 1251, 1524, 1698, 1820, 1862, 3118, 4151);

    /** The server or the account has reached a limit on connections. */
    private static final Set<Integer> LIMIT_REACHED = Set.of(TOO_MANY_CONNECTIONS, 1203, 1226);

    private final Supplier<List<String>> hosts;
    private final int port;
    private final boolean mysql;
    private final Optional<PeerTrust> trust;
    private final String user;
    private final Supplier<String> password;

    private Connections(
            Supplier<List<String>> hosts,
            DatabasePlace place,
            Optional<PeerTrust> trust,
            String user,
            Supplier<String> password) {
        super(KEPT, trust.isEmpty() ? UnaryOperator.identity() : place::overLink);
        this.hosts = hosts;
        this.trust = trust;
        this.port = place.port();
        this.mysql = place.database().engine() == DatabaseConfiguration.Engine.MYSQL;
        this.user = user;
        this.password = password;
    }

    /**
     * To this node's server, as administrator. The server looks up the name of every client address
     * but the loopback one, so that is the source: the name server may be silent.
     */
    static Connections own(DatabasePlace place) {
        return new Connections(
                () -> List.of(place.host()),
                place,
                Optional.empty(),
                place.superuser(),
                () -> MariaDbSettings.password(place, "superuser"));
    }

    /** To the other node's server, at the first of the addresses that answers. */
    static Connections other(DatabasePlace place, PeerTrust trust, Supplier<List<String>> hosts) {
        return new Connections(
                hosts,
                place,
                Optional.of(trust),
                place.replicator(),
                () -> MariaDbSettings.password(place, "replication"));
    }

    /** Translates the names of MariaDB's replication variables in SQL that has no user's text. */
    String translate(String sql) {
        return mysql
                ? sql.replace("semi_sync_master", "semi_sync_source")
                        .replace("wait_no_slave", "wait_no_replica")
                        .replaceAll("@@gtid_(binlog|slave)_pos", "@@gtid_executed")
                : sql;
    }

    /** Runs statements one after the other. */
    public void execute(String... statements) throws SQLException {
        execute(USUAL_LIMIT, statements);
    }

    public void execute(Duration limit, String... statements) throws SQLException {
        run(
                limit,
                connection -> {
                    try (Statement statement = connection.createStatement()) {
                        for (String sql : statements) {
                            statement.execute(sql);
                        }
                    }
                    return null;
                });
    }

    /** Returns the rows of a query, with null as the empty string. */
    public List<Map<String, String>> rows(Duration limit, String sql) throws SQLException {
        return run(
                limit,
                connection -> {
                    List<Map<String, String>> rows = new ArrayList<>();
                    try (Statement statement = connection.createStatement();
                            ResultSet result = statement.executeQuery(sql)) {
                        while (result.next()) {
                            Map<String, String> row = new LinkedHashMap<>();
                            for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
                                row.put(
                                        result.getMetaData().getColumnLabel(i),
                                        Objects.toString(result.getString(i), ""));
                            }
                            rows.add(row);
                        }
                    }
                    return rows;
                });
    }

    /** Returns the first column of a query. */
    List<String> column(String sql) throws SQLException {
        return rows(USUAL_LIMIT, sql).stream().map(row -> row.values().iterator().next()).toList();
    }

    /** Returns the first value of a query; empty text if there is none. */
    public String value(String sql) throws SQLException {
        return column(sql).stream().findFirst().orElse("");
    }

    /** Returns the result of SHOW STATUS or SHOW VARIABLES, by MariaDB's names. */
    Map<String, String> variables(Duration limit, String sql) throws SQLException {
        return rows(limit, sql).stream()
                .collect(
                        Collectors.toMap(
                                row ->
                                        row.get("Variable_name")
                                                .replace("semi_sync_source", "semi_sync_master"),
                                row -> row.get("Value")));
    }

    /** Returns whether a new connection gets any answer, even an error, within the limit. */
    boolean isAnswering(Duration limit) {
        try {
            discard(open(limit));
            return true;
        } catch (SQLException e) {
            return hasCode(e, code -> code > 0);
        }
    }

    static boolean isAccessDenied(SQLException e) {
        return hasCode(e, ACCESS_DENIED::contains);
    }

    static boolean isServerFull(SQLException e) {
        return hasCode(e, code -> code == TOO_MANY_CONNECTIONS);
    }

    /** Returns whether the server works, and has turned this node away. */
    static boolean isRefusal(SQLException e) {
        return isAccessDenied(e) || hasCode(e, LIMIT_REACHED::contains);
    }

    private static boolean hasCode(Throwable failure, IntPredicate wanted) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(
                        cause ->
                                cause instanceof SQLException sql
                                        && wanted.test(sql.getErrorCode()));
    }

    @Override
    public Connection open(Duration limit) throws SQLException {
        if (trust.isEmpty() || hosts.get().isEmpty()) {
            return open(limit, Optional.empty());
        }
        try {
            return open(limit, trust.get().current());
        } catch (SQLException e) {
            // The other server may have a new certificate.
            if (Stream.<Throwable>iterate(e, Objects::nonNull, Throwable::getCause)
                    .noneMatch(cause -> cause instanceof GeneralSecurityException)) {
                throw e;
            }
            return open(limit, trust.get().refresh());
        }
    }

    private Connection open(Duration limit, Optional<Path> root) throws SQLException {
        Properties properties = new Properties();
        properties.setProperty("user", user);
        properties.setProperty("password", password.get());
        properties.setProperty("sslMode", root.isPresent() ? "verify-ca" : "trust");
        root.ifPresent(file -> properties.setProperty("serverSslCert", file.toString()));
        // The application server's own certificate would be offered, and refused.
        properties.setProperty("fallbackToSystemKeyStore", "false");
        properties.setProperty("allowLocalInfile", "false");
        properties.setProperty("connectTimeout", Long.toString(Math.max(500, limit.toMillis())));
        properties.setProperty("socketTimeout", Long.toString(Math.max(500, limit.toMillis())));
        properties.setProperty("initSql", SESSION);

        SQLException failure = new SQLException("there is no other node");
        for (String host : hosts.get()) {
            String address = IpAddress.beforePort(host);
            if (trust.isEmpty()) {
                properties.setProperty("localSocketAddress", loopbackFor(host));
            }
            try {
                return new org.mariadb.jdbc.Driver()
                        .connect("jdbc:mariadb://" + address + ":" + port + "/", properties);
            } catch (SQLException e) {
                failure = e;
            }
        }
        throw failure;
    }

    private static String loopbackFor(String host) throws SQLException {
        try {
            return InetAddress.getByName(host).getAddress().length == 4 ? "127.0.0.1" : "::1";
        } catch (UnknownHostException e) {
            throw new SQLException(e.getMessage(), e);
        }
    }

    /** Returns a string literal; these sessions have the default escape rules. */
    public static String literal(String text) {
        return "'" + text.replace("\\", "\\\\").replace("'", "''") + "'";
    }

    static String identifier(String name) {
        return "`" + name.replace("`", "``") + "`";
    }

    @Override
    protected void discard(Connection connection) {
        try {
            // Closing TLS waits for an answer, which a frozen server never gives.
            if (!connection.isClosed()) {
                connection.setNetworkTimeout(Runnable::run, 50);
            }
            connection.close();
        } catch (SQLException e) {
            LOG.log(System.Logger.Level.DEBUG, "closing a connection", e);
        }
    }
}
