package io.understudy.storage.h2;

import static io.understudy.storage.snapshot.Sql.column;
import static io.understudy.storage.snapshot.Sql.execute;

import io.understudy.storage.snapshot.Access;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.storage.snapshot.Sql;
import io.understudy.storage.snapshot.SqlWork;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.h2.api.ErrorCode;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;

/** Sessions with H2 databases in files. */
final class H2Sessions {

    static final String SUFFIX = ".mv.db";

    private static final System.Logger LOG = System.getLogger(H2Sessions.class.getName());

    /** By file. Keeps a session from beginning while another one shuts its database down. */
    private static final Map<Path, Object> LOCKS = new ConcurrentHashMap<>();

    private H2Sessions() {}

    private static Object lock(Path file) {
        return LOCKS.computeIfAbsent(file, any -> new Object());
    }

    /**
     * Opens a database that other processes may have open or open meanwhile.
     *
     * @param file with {@link #SUFFIX}
     */
    static Connection shared(Access access, Path file) throws EngineException {
        return existing(access, file, ";AUTO_SERVER=TRUE");
    }

    /** Opens a database that is nobody else's business. */
    static Connection alone(Access access, Path file) throws EngineException {
        return existing(access, file, ";TRACE_LEVEL_FILE=0");
    }

    /** Makes a database that is nobody else's business. */
    static Connection created(Access access, Path file) throws EngineException {
        return open(access, file, ";TRACE_LEVEL_FILE=0");
    }

    /** Returns the version of the H2 that has a session's database open. */
    static String version(Connection session) throws SQLException {
        return column(session, "SELECT H2VERSION()").get(0);
    }

    /**
     * Refuses a live database whose service could not open what is written here.
     *
     * @param file the live database
     */
    static void requireReadable(Access access, Path file) throws EngineException {
        Connection session;
        try {
            session = shared(access, file);
        } catch (EngineException e) {
            // Damaged, or open elsewhere: the swap deals with it.
            LOG.log(System.Logger.Level.DEBUG, "the live database says no version", e);
            return;
        }
        String version = asked(file, session, H2Sessions::version);
        if (!H2Trouble.readsOurs(version)) {
            throw H2Trouble.older(file, version);
        }
    }

    /** Asks something in a session with a file, and ends the session. */
    static <T> T asked(Path file, Connection session, SqlWork<T> question) throws EngineException {
        try {
            return question.with(session);
        } catch (SQLException e) {
            throw H2Trouble.of(file, e);
        } finally {
            close(file, session);
        }
    }

    /** Counts the rows of each table, by {@code SCHEMA.TABLE}. */
    static Map<String, Long> rows(Connection session) throws SQLException {
        Map<String, Long> counted = new TreeMap<>();
        for (List<String> table : tables(session)) {
            String quoted = quoted(table.get(0)) + "." + quoted(table.get(1));
            String count = column(session, "SELECT count(*) FROM " + quoted).get(0);
            counted.merge(String.join(".", table), Long.parseLong(count), Long::sum);
        }
        return counted;
    }

    /** Returns schema and name of each table. */
    static List<List<String>> tables(Connection session) throws SQLException {
        return Sql.rows(
                session,
                """
                SELECT table_schema, table_name FROM information_schema.tables
                WHERE table_type = 'BASE TABLE' AND storage_type IN ('CACHED', 'MEMORY')
                  AND table_schema <> 'INFORMATION_SCHEMA'
                """);
    }

    /**
     * Ends a session, and closes a database that this process has opened and nobody else uses: it
     * may be set to stay open for ever.
     */
    static void close(Path file, Connection session) {
        synchronized (lock(file)) {
            try (session) {
                String open = "SELECT count(*) FROM information_schema.sessions";
                if (here(session) && column(session, open).get(0).equals("1")) {
                    execute(session, "SHUTDOWN");
                }
            } catch (SQLException e) {
                LOG.log(System.Logger.Level.DEBUG, "ending a session", e);
            }
        }
    }

    /**
     * Connects to the process that has a database open with AUTO_SERVER=TRUE, where H2's own lock
     * file says that it listens; empty if there is none. Unlike {@link #shared} this never opens
     * the database itself, and does not connect anew when that is shut down.
     */
    static Optional<Connection> host(Access access, Path file) throws EngineException, IOException {
        Properties lock = new Properties();
        try (InputStream in = Files.newInputStream(Path.of(stem(file) + ".lock.db"))) {
            lock.load(in);
        } catch (NoSuchFileException closed) {
            return Optional.empty();
        }
        String server = lock.getProperty("server");
        if (server == null) {
            return Optional.empty();
        }
        String url = "jdbc:h2:tcp://" + server + "/" + lock.getProperty("id");
        try {
            return Optional.of(new org.h2.Driver().connect(url, login(access)));
        } catch (SQLException e) {
            if (e.getErrorCode() == ErrorCode.CONNECTION_BROKEN_1) {
                // It was killed, and left its lock file.
                return Optional.empty();
            }
            throw H2Trouble.of(file, e);
        }
    }

    /** Opens a database in this process; empty if another one has just done so. */
    static Optional<Connection> opened(Access access, Path file) throws EngineException {
        Connection session = shared(access, file);
        if (here(session)) {
            return Optional.of(session);
        }
        close(file, session);
        return Optional.empty();
    }

    /** Returns whether nobody can open a database any more. */
    static boolean damaged(Access access, Path file) throws EngineException {
        try {
            close(file, shared(access, file));
            return false;
        } catch (EngineException e) {
            if (e.getCause() instanceof SQLException sql
                    && sql.getErrorCode() == ErrorCode.FILE_CORRUPTED_1) {
                return true;
            }
            throw e;
        }
    }

    /** Closes the session's database for everybody. */
    static void shutDown(Path file, Connection session) {
        synchronized (lock(file)) {
            try (session) {
                execute(session, "SHUTDOWN");
            } catch (SQLException e) {
                LOG.log(
                        System.Logger.Level.DEBUG,
                        "H2 closed the connection before it answered",
                        e);
            }
        }
    }

    private static boolean here(Connection session) {
        return session instanceof JdbcConnection h2 && h2.getSession() instanceof SessionLocal;
    }

    private static Connection existing(Access access, Path file, String options)
            throws EngineException {
        if (!Files.exists(file)) {
            throw H2Trouble.missing(file);
        }
        return open(access, file, ";IFEXISTS=TRUE" + options);
    }

    private static Connection open(Access access, Path file, String options)
            throws EngineException {
        try {
            // Not through DriverManager, which only knows drivers of certain class loaders.
            synchronized (lock(file)) {
                return new org.h2.Driver()
                        .connect("jdbc:h2:file:" + stem(file) + options, login(access));
            }
        } catch (SQLException e) {
            throw H2Trouble.of(file, e);
        }
    }

    private static Properties login(Access access) {
        Properties properties = new Properties();
        properties.setProperty("user", access.user());
        properties.setProperty("password", access.password());
        return properties;
    }

    private static String stem(Path file) {
        String path = file.toString();
        return path.substring(0, path.length() - SUFFIX.length());
    }

    private static String quoted(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }
}
