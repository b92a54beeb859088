package io.understudy.storage.mariadb.snapshot;

import static io.understudy.storage.snapshot.Sql.execute;
import static io.understudy.storage.snapshot.Sql.rows;

import io.understudy.storage.snapshot.EngineException;
import io.understudy.storage.snapshot.Sql;
import io.understudy.text.Phrase;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Clients that keep tables of a cold copy, as a transaction does that was left open: a command that
 * needs such a table for itself waits for them for a short time, and ends them then. Left to itself
 * it would wait for a day, and every new client behind it.
 */
final class MariaReaders {

    /** For so long they may keep what a restore needs. */
    static final Duration GRACE = Duration.ofSeconds(3);

    private static final System.Logger LOG = System.getLogger(MariaReaders.class.getName());
    private static final int ATTEMPTS = 5;

    private final Connection session;
    private final List<String> databases;
    private final boolean ending;
    private final Consumer<String> ended;
    private boolean waited;

    /**
     * @param ending whether clients may be ended; not where a service uses the live database
     * @param ended told each client that was ended
     * @param databases whose clients they are
     */
    MariaReaders(Connection session, boolean ending, Consumer<String> ended, String... databases) {
        this.session = session;
        this.ending = ending;
        this.ended = ended;
        this.databases = List.of(databases);
    }

    /** Work that needs tables for itself; done again where it had to give way. */
    interface Work {
        void run() throws SQLException;
    }

    private record Client(String id, String user, String host, String database) {
        @Override
        public String toString() {
            return "user '" + user + "' from " + host + " (connection " + id + ")";
        }
    }

    /** Runs commands; otherwise like {@link #despite(Work)}. */
    void despite(String... commands) throws SQLException, EngineException {
        for (String command : commands) {
            despite(() -> execute(session, command));
        }
    }

    /**
     * Runs a command that puts other tables in the place of those that clients know, and
     * disconnects the clients after it: none goes on with new tables after it has read old ones.
     */
    void replacing(String command) throws SQLException, EngineException {
        List<Client> before = ending ? clients() : List.of();
        despite(command);
        for (Client client : before) {
            if (databases.contains(client.database())) {
                end(client);
            }
        }
    }

    /**
     * Does work that may be done again.
     *
     * @throws EngineException if a client keeps a table that may not be ended
     */
    void despite(Work work) throws SQLException, EngineException {
        execute(session, "SET SESSION lock_wait_timeout = " + GRACE.toSeconds());
        for (int attempt = 1; ; attempt++) {
            if (waited && ending) {
                end();
            }
            try {
                work.run();
                return;
            } catch (SQLException e) {
                if (e.getErrorCode() != MariaTrouble.LOCKED
                        && e.getErrorCode() != MariaTrouble.DEADLOCK) {
                    throw e;
                }
                waited = true;
                if (attempt == ATTEMPTS) {
                    throw kept(e);
                }
            }
        }
    }

    /** Ends the clients of the databases that the user may see and end. */
    private void end() throws SQLException {
        for (Client client : clients()) {
            if (databases.contains(client.database()) && end(client)) {
                ended.accept(client.toString());
                LOG.log(
                        System.Logger.Level.WARNING,
                        "{0} kept tables of {1} for more than {2} s and was ended, as a"
                                + " restore needs them",
                        client,
                        client.database(),
                        GRACE.toSeconds());
            }
        }
    }

    private boolean end(Client client) {
        try {
            execute(session, "KILL CONNECTION " + client.id());
            return true;
        } catch (SQLException e) {
            // Gone already, or not ours to end; then it is named if it stays.
            LOG.log(System.Logger.Level.DEBUG, "ending " + client, e);
            return false;
        }
    }

    private List<Client> clients() throws SQLException {
        String others =
                "SELECT id, user, host, coalesce(db, '') FROM information_schema.processlist"
                        + " WHERE id <> connection_id() AND command <> 'Daemon'";
        return rows(session, others).stream()
                .map(row -> new Client(row.get(0), row.get(1), row.get(2), row.get(3)))
                .toList();
    }

    /** Names who may be meant: the server does not say whose lock it is. */
    private EngineException kept(SQLException cause) throws SQLException {
        String account = MariaSessions.account(session);
        String named = databases.stream().map(d -> "'" + d + "'").collect(Collectors.joining(", "));
        List<Client> open = open();
        if (open.isEmpty()) {
            return new EngineException(
                    Phrase.of("heard.copy-hidden-client", named),
                    Phrase.of("heard.do-grant-process", account),
                    cause);
        }
        return new EngineException(
                Phrase.of(
                        "heard.copy-kept-client",
                        named,
                        open.stream().map(Client::toString).collect(Collectors.joining(", "))),
                Phrase.of("heard.do-kill", open.get(0).id(), account),
                cause);
    }

    /** Returns the clients of the databases, and those elsewhere that left a transaction open. */
    private List<Client> open() throws SQLException {
        List<String> transactions = new ArrayList<>();
        try {
            String open = "SELECT trx_mysql_thread_id FROM information_schema.innodb_trx";
            transactions.addAll(Sql.column(session, open));
        } catch (SQLException e) {
            // Needs PROCESS, as does seeing other users' clients.
            LOG.log(System.Logger.Level.DEBUG, "looking for open transactions", e);
        }
        return clients().stream()
                .filter(c -> databases.contains(c.database()) || transactions.contains(c.id()))
                .toList();
    }
}
