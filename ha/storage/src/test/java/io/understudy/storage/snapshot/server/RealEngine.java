package io.understudy.storage.snapshot.server;

import io.understudy.os.process.ProgramSearch;
import io.understudy.storage.snapshot.Access;
import io.understudy.storage.snapshot.Snapshots;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;

/** A real engine for tests, with databases that each have a user of their own. */
public interface RealEngine extends AutoCloseable {

    /** Holds what no message may show. */
    String PASSWORD = "s3cret: \\ '\"#;";

    Snapshots engine();

    /** Returns the engine with other places for its programs; empty if it needs none. */
    Optional<Snapshots> engine(ProgramSearch programs);

    /** Makes an empty database and its user. */
    void create(String database) throws Exception;

    /** Returns how the database's own user reaches it. */
    Access access(String database);

    /** Connects as a client does. */
    Connection connect(String database) throws SQLException;

    /** Returns commands that fill a database with all that is hard to copy. */
    List<String> oddities();

    /** Returns questions whose answers must be alike before and after. */
    List<String> probes();

    /** Returns the same where no engine answers. */
    Access down(Access access);

    @Override
    void close() throws IOException;

    /** Runs commands in a database. */
    default void run(String database, List<String> commands) throws SQLException {
        try (Connection connection = connect(database);
                Statement statement = connection.createStatement()) {
            statement.setEscapeProcessing(false);
            for (String command : commands) {
                statement.execute(command);
            }
        }
    }

    default void run(String database, String... commands) throws SQLException {
        run(database, List.of(commands));
    }

    /** Returns the first column of the first row. */
    default String ask(String database, String question) throws SQLException {
        try (Connection connection = connect(database);
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(question)) {
            return rows.next() ? rows.getString(1) : "nothing";
        }
    }
}
