package io.understudy.aaa.search;

import io.understudy.part.store.Schema;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * Installs the faster bodies of {@code understudy_person} and {@code understudy_station}, which run
 * for every row of the login log, and cheaper indexes for a new log. Everything is correct without
 * them, only slower.
 */
public final class SearchFunctions {

    /** Separate, because the older node of a rolling upgrade refuses a newer main schema. */
    private static final Schema SCHEMA =
            new Schema(SearchFunctions.class, "understudy_search_schema", 1)
                    .extendedBy("login_index");

    private static final String LOCK_NOT_AVAILABLE = "55P03";

    private SearchFunctions() {}

    /** Returns false, with nothing changed, if a table is in use at this moment. */
    public static boolean update(Connection connection) throws SQLException {
        int timeout = connection.getNetworkTimeout();
        try {
            SCHEMA.bringUpToDate(connection);
            return true;
        } catch (SQLException e) {
            if (!LOCK_NOT_AVAILABLE.equals(e.getSQLState())) {
                throw e;
            }
            connection.setNetworkTimeout(Runnable::run, timeout);
            connection.rollback();
            return false;
        }
    }
}
