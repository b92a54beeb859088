package io.understudy.aaa.session;

import io.understudy.aaa.journal.LoginRecord;
import io.understudy.part.store.ManyRows;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** Inserts a batch of logins into radpostauth with one statement, an array per column. */
final class LoginInsert {

    private static final String SQL =
            """
            INSERT INTO radpostauth (username, reply, callingstationid, authdate, nasipaddress,
                nasname, nasportid, method, reason, rule, node, explanation)
            SELECT unnest(?), unnest(?), unnest(?), to_timestamp(unnest(?)::bigint / 1000::float8),
                unnest(?)::inet, unnest(?), unnest(?), unnest(?), unnest(?), unnest(?), unnest(?),
                unnest(?)
            """;

    private LoginInsert() {}

    static void execute(Connection connection, List<LoginRecord> logins) throws SQLException {
        ManyRows.execute(connection, SQL, logins.stream().map(LoginInsert::columns).toList());
    }

    private static String[] columns(LoginRecord login) {
        // The zone of a link-local address means nothing on another host.
        int zone = login.address().indexOf('%');
        return new String[] {
            Tables.storable(login.user()),
            login.accepted() ? "Access-Accept" : "Access-Reject",
            Tables.storable(login.station()),
            Long.toString(login.at().toEpochMilli()),
            zone < 0 ? login.address() : login.address().substring(0, zone),
            login.device(),
            Tables.storable(login.port()),
            login.method(),
            Tables.storable(login.why()),
            login.rule(),
            login.node(),
            login.explanation().isEmpty() ? null : login.explanation()
        };
    }
}
