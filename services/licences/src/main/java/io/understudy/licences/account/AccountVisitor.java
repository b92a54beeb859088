package io.understudy.licences.account;

import io.understudy.part.control.ServiceException;
import io.understudy.part.store.BoundSql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/**
 * A person at the console, as accounts know them.
 *
 * @param id permanent, unlike the name; empty if there is none
 * @param created when their account or token was created; the epoch if that is unknown
 * @param everywhere whether they administer all accounts, named in them or not
 */
public record AccountVisitor(String name, String id, Instant created, boolean everywhere) {

    /** Somebody who sees all accounts. */
    public static final AccountVisitor ALL = new AccountVisitor("", "", Instant.EPOCH, true);

    /** The SQL condition for a visitor's roles; its parameters are name, ID and creation time. */
    public static final String HOLDS = "person = ? AND coalesce(holder = ?, granted >= ?)";

    /** Returns whether they have a role that {@link #bindRoles} would bind. */
    public boolean hasUnboundRoles(Connection connection) throws SQLException {
        return BoundSql.number(
                        connection,
                        "SELECT count(*) FROM understudy_licence_person WHERE holder IS NULL AND "
                                + HOLDS,
                        name,
                        id,
                        created)
                > 0;
    }

    /** Binds their roles to their ID, so that no later user with the same name has them. */
    public int bindRoles(Connection connection) throws SQLException {
        return BoundSql.change(
                connection,
                "UPDATE understudy_licence_person SET holder = ? WHERE holder IS NULL AND " + HOLDS,
                id,
                name,
                id,
                created);
    }

    /**
     * Returns if they have at least a role in an account; one that they may not see is not there.
     */
    public void require(Connection connection, long account, AccountRole least)
            throws SQLException, ServiceException {
        Optional<AccountRole> role =
                BoundSql.first(
                        connection,
                        "SELECT role FROM understudy_licence_account a LEFT JOIN understudy_licence_person p"
                                + " ON p.account = a.id AND "
                                + HOLDS
                                + " WHERE id = ? AND (? OR role IS NOT NULL)",
                        row -> role(row.getString(1)),
                        name,
                        id,
                        created,
                        account,
                        everywhere);
        if (role.isEmpty()) {
            throw new ServiceException(ServiceException.Kind.NOT_FOUND, "part-no-number", account);
        }
        if (role.get().compareTo(least) < 0) {
            throw new ServiceException(
                    ServiceException.Kind.FORBIDDEN,
                    "licences-role",
                    name,
                    least.name().toLowerCase(Locale.ROOT));
        }
    }

    AccountRole role(String named) {
        return everywhere ? AccountRole.ADMINISTRATOR : AccountRole.valueOf(named);
    }
}
