package io.understudy.part.store;

import io.understudy.os.io.ResourceStack;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** Questions that any copy of the database can answer. */
public final class Copies {

    private Copies() {}

    /** Returns whether the copy follows another one. */
    public static boolean isStandby(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet found = statement.executeQuery("SELECT pg_is_in_recovery()")) {
            found.next();
            boolean standby = found.getBoolean(1);
            connection.commit();
            return standby;
        }
    }

    /** Closes a connection, whatever state it is in; null is none. */
    public static void close(Connection connection) {
        if (connection != null) {
            ResourceStack.closeQuietly(connection);
        }
    }
}
