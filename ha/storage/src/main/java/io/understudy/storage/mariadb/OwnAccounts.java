package io.understudy.storage.mariadb;

import io.understudy.storage.adoption.RepairTask;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Understudy's accounts in one server. Each node sets its own, without logging that. */
final class OwnAccounts implements RepairTask.Target {

    private final DatabasePlace place;
    private final MariaDbSettings settings;
    private final MariaDbServer server;
    private final Connections own;
    private volatile List<String> expected = List.of();

    OwnAccounts(
            DatabasePlace place, MariaDbSettings settings, MariaDbServer server, Connections own) {
        this.place = place;
        this.settings = settings;
        this.server = server;
        this.own = own;
    }

    /** Takes the accounts as they are for the right ones; call it just after they were set. */
    void remember() {
        try {
            expected = read();
        } catch (SQLException e) {
            // No reason to fail a start: they are set again once they can be read.
            expected = List.of();
        }
    }

    /** The tables show a restored dump even before FLUSH PRIVILEGES makes it count. */
    private List<String> read() throws SQLException {
        return own.column(
                """
                SELECT concat_ws(' ', user, host, json_remove(priv, '$.password_last_changed', '$.version_id'))
                FROM mysql.global_priv
                WHERE user = '%1$s' AND host IN ('127.0.0.1', '::1', 'localhost') OR user = '%2$s' AND host = '%%'
                UNION ALL SELECT select_priv FROM mysql.db WHERE user = '%2$s' AND host = '%%' AND db = '%3$s'
                ORDER BY 1
                """
                        .formatted(place.superuser(), place.replicator(), MariaDbSettings.SCHEMA));
    }

    @Override
    public boolean isIntact() throws SQLException {
        try {
            return read().equals(expected);
        } catch (SQLException e) {
            if (Connections.isAccessDenied(e)) {
                return false;
            }
            throw e;
        }
    }

    /** An open connection keeps its privileges. Without one, the host's administrator is needed. */
    @Override
    public void repair() throws IOException, SQLException, InterruptedException {
        List<String> statements = new ArrayList<>(settings.accountStatements());
        statements.add("SET sql_log_bin = 1");
        try {
            own.execute(statements.toArray(String[]::new));
        } catch (SQLException e) {
            if (!Connections.isAccessDenied(e)) {
                throw e;
            }
            server.runThroughSocket(String.join(";\n", statements) + ";\n");
            own.close();
        }
        remember();
    }

    @Override
    public Phrase repaired() {
        return Phrase.of("heard.adopt-accounts-repaired", place);
    }
}
