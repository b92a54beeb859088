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
                server.dialect()
                        .accountsQuery()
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
        statements.add(
                0,
                "SET @frozen = /*!80000 @@super_read_only + */ 0 /*!80000 , GLOBAL super_read_only = OFF */");
        statements.add("SET sql_log_bin = 1 /*!80000 , GLOBAL super_read_only = @frozen */");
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
