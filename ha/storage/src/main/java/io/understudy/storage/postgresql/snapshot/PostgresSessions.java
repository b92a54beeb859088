package io.understudy.storage.postgresql.snapshot;

import io.understudy.storage.snapshot.Access;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.storage.snapshot.SqlWork;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Properties;

/** Sessions with a PostgreSQL server, and short questions in them. */
final class PostgresSessions {

    static final String APPLICATION = "understudy";

    private static final String MISSING_DATABASE = "3D000";

    private PostgresSessions() {}

    /** Opens a session with a database; the caller closes it. */
    static Connection open(Access access, String database) throws EngineException {
        try {
            return connect(access, database);
        } catch (SQLException e) {
            throw PostgresTrouble.of(access, e);
        }
    }

    /** Does work in a session with a database. */
    static <T> T in(Access access, String database, SqlWork<T> work) throws EngineException {
        return with(access, open(access, database), work);
    }

    /** Does work beside the databases that are copied, from where they can be renamed. */
    static <T> T beside(Access access, SqlWork<T> work) throws EngineException {
        return with(access, beside(access), work);
    }

    private static <T> T with(Access access, Connection opened, SqlWork<T> work)
            throws EngineException {
        try (Connection session = opened) {
            return work.with(session);
        } catch (SQLException e) {
            throw PostgresTrouble.of(access, e);
        }
    }

    private static Connection beside(Access access) throws EngineException {
        if (!access.database().equals("postgres")) {
            try {
                return connect(access, "postgres");
            } catch (SQLException e) {
                if (!MISSING_DATABASE.equals(e.getSQLState())) {
                    throw PostgresTrouble.of(access, e);
                }
            }
        }
        return open(access, "template1");
    }

    /**
     * Returns how to encrypt: on this host not unless the server insists, as that costs more than
     * the copying itself; elsewhere if the server can.
     */
    static String sslMode(Access access) throws EngineException {
        try {
            InetAddress address = InetAddress.getByName(access.host());
            boolean here =
                    address.isLoopbackAddress()
                            || NetworkInterface.getByInetAddress(address) != null;
            return here ? "allow" : "prefer";
        } catch (IOException e) {
            throw new EngineException(
                    Phrase.of("heard.copy-no-host", access.host()),
                    Phrase.of("heard.do-host", access.database()),
                    e);
        }
    }

    /**
     * Returns how many workers may help a session that has the host for itself: it works too, and
     * more of them than cores cost time.
     */
    static int helpers() {
        return Math.min(4, Runtime.getRuntime().availableProcessors() - 1);
    }

    /** Returns a name as it is written in a command. */
    static String quoted(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }

    private static Connection connect(Access access, String database)
            throws SQLException, EngineException {
        Properties properties = new Properties();
        properties.setProperty("user", access.user());
        properties.setProperty("password", access.password());
        properties.setProperty("ApplicationName", APPLICATION);
        properties.setProperty("connectTimeout", "30");
        properties.setProperty("loginTimeout", "60");
        properties.setProperty("tcpKeepAlive", "true");
        properties.setProperty("sslmode", sslMode(access));
        properties.setProperty("gssEncMode", "disable");
        // Compiling costs more than it saves where rows are only counted; and a server, or a
        // database, may be set to write only where that is asked for.
        properties.setProperty(
                "options",
                "-c jit=off -c statement_timeout=0 -c lock_timeout=60s"
                        + " -c default_transaction_read_only=off");
        // Not through DriverManager, which only knows drivers of certain class loaders.
        String host = access.host().contains(":") ? "[" + access.host() + "]" : access.host();
        String name = URLEncoder.encode(database, StandardCharsets.UTF_8);
        return new org.postgresql.Driver()
                .connect(
                        "jdbc:postgresql://" + host + ":" + access.port() + "/" + name, properties);
    }
}
