package io.understudy.aaa.store;

import io.understudy.part.store.BoundSql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * Finds accounts that may be without a password by mistake. Earlier releases made one of every new
 * name that looked like a MAC address, such as a student number, if its password was missing. An
 * account counts as verified once a device has seen a client with that address.
 */
public final class UnverifiedAccounts {

    /** A query for the names of these accounts. */
    public static final String NAMES =
            "SELECT c.username FROM radcheck c WHERE lower(c.attribute) = 'auth-type'"
                    + " AND lower(c.value) = 'accept'"
                    + " AND understudy_station(c.username) IS NOT NULL"
                    + " AND NOT EXISTS (SELECT FROM radpostauth p"
                    + " WHERE understudy_station(p.callingstationid)"
                    + " = understudy_station(c.username) OFFSET 0)";

    private static final System.Logger LOG = System.getLogger(UnverifiedAccounts.class.getName());
    private static final int NAMES_LOGGED = 50;

    private UnverifiedAccounts() {}

    /** Logs a warning if there are any. */
    static void report(Connection connection) throws SQLException {
        List<String> names =
                BoundSql.all(connection, NAMES + " GROUP BY 1 ORDER BY 1", row -> row.getString(1));
        if (!names.isEmpty()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0} accounts have no password and were never seen as a MAC address; an earlier"
                            + " import may have created them by mistake. Set a password for each that"
                            + " belongs to a person (console: Users). They begin with {1}",
                    names.size(),
                    names.subList(0, Math.min(names.size(), NAMES_LOGGED)));
        }
    }
}
