package io.understudy.licences.account;

import io.understudy.part.rest.PartRefusal;
import io.understudy.part.store.BoundSql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Optional;

/**
 * A person at the console, as accounts know them.
 *
 * @param everywhere whether they administer all accounts, named in them or not
 */
public record AccountVisitor(String name, boolean everywhere) {

    /**
     * Returns if they have at least a role in an account; one that they may not see is not there.
     */
    public void require(Connection connection, long account, AccountRole least)
            throws SQLException, PartRefusal {
        Optional<AccountRole> role =
                BoundSql.first(
                        connection,
                        "SELECT role FROM understudy_licence_account a LEFT JOIN understudy_licence_person p"
                                + " ON p.account = a.id AND person = ? WHERE id = ? AND (? OR role IS NOT NULL)",
                        row -> role(row.getString(1)),
                        name,
                        account,
                        everywhere);
        if (role.isEmpty()) {
            throw new PartRefusal(PartRefusal.Kind.NOT_FOUND, "part-no-number", account);
        }
        if (role.get().compareTo(least) < 0) {
            throw new PartRefusal(
                    PartRefusal.Kind.FORBIDDEN,
                    "licences-role",
                    name,
                    least.name().toLowerCase(Locale.ROOT));
        }
    }

    AccountRole role(String named) {
        return everywhere ? AccountRole.ADMINISTRATOR : AccountRole.valueOf(named);
    }
}
