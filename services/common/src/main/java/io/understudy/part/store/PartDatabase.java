package io.understudy.part.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Map;
import java.util.Properties;

/**
 * Where the copies of the database are.
 *
 * @param addresses {@code HOST:PORT} of each copy, separated by commas
 * @param passwordFile read anew for each connection; empty for none
 * @param program by which the database knows whose connection it is
 */
public record PartDatabase(
        String addresses, String database, String user, String passwordFile, String program) {

    private static final String PATIENCE = "5";

    /** The server soon ends the session of a daemon that has vanished, and so frees its locks. */
    private static final String SHORT_TIMEOUTS =
            "-c tcp_keepalives_idle=1 -c tcp_keepalives_interval=1 -c tcp_keepalives_count=3 -c tcp_user_timeout=3000";

    /** Which copies will do. */
    public enum Wanted {
        /** The one that takes changes. */
        WRITABLE("primary"),
        /** That one if it answers, else any. */
        READABLE("preferPrimary");

        private final String word;

        Wanted(String word) {
            this.word = word;
        }
    }

    /** Returns the same database at other addresses. */
    public PartDatabase at(String others) {
        return new PartDatabase(others, database, user, passwordFile, program);
    }

    /** Connects; gives up after some seconds, and each statement too. */
    public Connection connect(Wanted wanted) throws SQLException {
        return connect(wanted, Map.of());
    }

    /** Connects with additional driver properties. */
    public Connection connect(Wanted wanted, Map<String, String> more) throws SQLException {
        Properties properties = new Properties();
        properties.putAll(more);
        properties.setProperty("user", user);
        properties.setProperty("targetServerType", wanted.word);
        properties.setProperty("hostRecheckSeconds", "0");
        properties.setProperty("connectTimeout", "1");
        properties.setProperty("loginTimeout", PATIENCE);
        properties.setProperty("socketTimeout", "20");
        properties.setProperty("tcpKeepAlive", "true");
        properties.merge("options", SHORT_TIMEOUTS, (own, timeouts) -> timeouts + " " + own);
        properties.setProperty("reWriteBatchedInserts", "true");
        properties.setProperty("ApplicationName", program);
        if (!passwordFile.isEmpty()) {
            try {
                properties.setProperty("password", Files.readString(Path.of(passwordFile)).strip());
            } catch (IOException e) {
                throw new SQLException("the password cannot be read: " + e, e);
            }
        }

        Connection connection =
                DriverManager.getConnection(
                        "jdbc:postgresql://" + addresses + "/" + database, properties);
        connection.setAutoCommit(false);
        return connection;
    }
}
