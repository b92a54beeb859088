package io.understudy.storage.mariadb.snapshot;

import io.understudy.core.config.address.IpAddress;
import io.understudy.storage.snapshot.Access;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.storage.snapshot.Scratch;
import io.understudy.storage.snapshot.Sql;
import io.understudy.storage.snapshot.SqlWork;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Properties;

/** Sessions with a MariaDB server, and short questions in them. */
final class MariaSessions {

    private MariaSessions() {}

    /** Opens a session that is in no database; the caller closes it. */
    static Connection open(Access access) throws EngineException {
        Properties properties = new Properties();
        properties.setProperty("user", access.user());
        properties.setProperty("password", access.password());
        properties.setProperty("connectTimeout", "60000");
        properties.setProperty("tcpKeepAlive", "true");
        // The server's own may quote names otherwise, or end what takes long.
        properties.setProperty("sessionVariables", "sql_mode=''");
        properties.setProperty(
                "initSql",
                "SET /*M! max_statement_time = 0 */ /*!80000 max_execution_time = 0, information_schema_stats_expiry = 0 */");
        // MySQL's default login needs it without TLS. The server is this node's own.
        properties.setProperty("allowPublicKeyRetrieval", "true");
        String host = IpAddress.beforePort(access.host());
        try {
            // Not through DriverManager, which only knows drivers of certain class loaders.
            return new org.mariadb.jdbc.Driver()
                    .connect("jdbc:mariadb://" + host + ":" + access.port() + "/", properties);
        } catch (SQLException e) {
            throw MariaTrouble.of(access, e);
        }
    }

    static boolean isMySql(Connection session) throws SQLException {
        return !session.getMetaData().getDatabaseProductVersion().contains("MariaDB");
    }

    /** Does work in such a session. */
    static <T> T in(Access access, SqlWork<T> work) throws EngineException {
        try (Connection session = open(access)) {
            return work.with(session);
        } catch (SQLException e) {
            throw MariaTrouble.of(access, e);
        }
    }

    /** Returns the account of a session as it is written in a GRANT. */
    static String account(Connection session) throws SQLException {
        String account = Sql.column(session, "SELECT current_user()").get(0);
        int at = account.lastIndexOf('@');
        return quoted(account.substring(0, at)) + "@" + quoted(account.substring(at + 1));
    }

    /** Writes the file that tells client programs where to connect, and with which password. */
    static Path options(Access access, Scratch scratch) throws EngineException {
        // The server is this node's own; newer clients would want its certificate.
        String options =
                """
                [client]
                protocol=tcp
                host=%s
                port=%d
                user=%s
                password=%s
                loose-skip-ssl-verify-server-cert
                default-character-set=utf8mb4
                max-allowed-packet=1G
                """;
        return scratch.secret(
                "client.cnf",
                options.formatted(
                        option(access.host()),
                        access.port(),
                        option(access.user()),
                        option(access.password())));
    }

    /** Returns a name as it is written in a command. */
    static String quoted(String name) {
        return '`' + name.replace("`", "``") + '`';
    }

    /** Returns a table of a database as it is written in a command. */
    static String quoted(String database, String table) {
        return quoted(database) + "." + quoted(table);
    }

    private static String option(String value) {
        return '"' + value.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
