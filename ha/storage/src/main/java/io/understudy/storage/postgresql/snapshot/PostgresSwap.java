package io.understudy.storage.postgresql.snapshot;

import static io.understudy.storage.postgresql.snapshot.PostgresSessions.quoted;
import static io.understudy.storage.snapshot.Sql.column;
import static io.understudy.storage.snapshot.Sql.execute;

import io.understudy.storage.snapshot.EngineException;
import io.understudy.text.Phrase;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Databases that change names, all in one transaction. Whoever connects finds the old or the new
 * one; a superuser makes clients wait for the moment that it takes, otherwise one that connects in
 * just that moment is told to try again.
 */
final class PostgresSwap {

    /** The database that goes, within a transaction or until it is dropped after it. */
    private static final String OUTGOING = "_outgoing";

    private static final int ATTEMPTS = 20;

    /** In use, deadlock, lock not available: somebody connected in between. */
    private static final Set<String> PASSING = Set.of(PostgresDatabases.IN_USE, "40P01", "55P03");

    /** For so long a client may go on with what it does. */
    private static final Duration GRACE = Duration.ofSeconds(3);

    private static final Duration CHECK = Duration.ofMillis(50);
    private static final System.Logger LOG = System.getLogger(PostgresSwap.class.getName());

    /** Clients in the middle of something; of others' the server may not say what they do. */
    private static final String BUSY =
            "SELECT format('user %L from %s (process %s)', usename,"
                    + " coalesce(host(client_addr), 'this host'), pid) FROM pg_stat_activity"
                    + " WHERE datname = ? AND backend_type = 'client backend'"
                    + " AND state IS DISTINCT FROM 'idle'";

    private record Rename(String from, String to) {}

    private final Connection session;
    private final PostgresDatabases databases;
    private final String live;
    private final String previous;
    private final String outgoing;
    private final Consumer<String> ended;

    /**
     * @param ended told each client that was ended in the middle of something
     */
    PostgresSwap(Connection session, String live, String previous, Consumer<String> ended) {
        this.session = session;
        this.databases = new PostgresDatabases(session);
        this.live = live;
        this.previous = previous;
        this.ended = ended;
        this.outgoing = live + OUTGOING;
    }

    /** Makes {@code incoming} the live one; if it is not there, that has been done before. */
    void bringIn(String incoming) throws SQLException, EngineException {
        databases.drop(outgoing);
        if (databases.has(incoming)) {
            rename(
                    incoming,
                    List.of(
                            new Rename(previous, outgoing),
                            new Rename(live, previous),
                            new Rename(incoming, live)));
            databases.drop(outgoing);
        } else if (!databases.has(live)) {
            throw new EngineException(
                    Phrase.of("heard.copy-neither", live, incoming, "PostgreSQL"),
                    Phrase.of("heard.do-restore-first"));
        }
    }

    /** Lets the live and the previous one change places. */
    void back() throws SQLException, EngineException {
        databases.drop(outgoing);
        if (!databases.has(previous)) {
            throw new EngineException(
                    Phrase.of("heard.copy-no-former", previous), Phrase.of("heard.do-restore"));
        }
        rename(
                previous,
                List.of(
                        new Rename(live, outgoing),
                        new Rename(previous, live),
                        new Rename(outgoing, previous)));
    }

    private void rename(String next, List<Rename> renames) throws SQLException {
        boolean superuser = databases.superuser();
        letFinish(live);
        for (int attempt = 1; ; attempt++) {
            databases.disconnect(live);
            databases.disconnect(next);
            session.setAutoCommit(false);
            try {
                databases.makeAlike(live, next);
                if (superuser) {
                    // Who connects now waits before it looks for the name. One that has found it
                    // already and we could wait for each other: then we are the one to give way.
                    execute(
                            session,
                            "SET LOCAL deadlock_timeout = '20ms'",
                            "SET LOCAL lock_timeout = '2s'",
                            "LOCK TABLE pg_catalog.pg_database IN ACCESS EXCLUSIVE MODE");
                }
                databases.disconnect(live);
                for (Rename one : renames) {
                    if (databases.has(one.from())) {
                        String names = quoted(one.from()) + " RENAME TO " + quoted(one.to());
                        execute(session, "ALTER DATABASE " + names);
                    }
                }
                session.commit();
                return;
            } catch (SQLException e) {
                session.rollback();
                if (attempt == ATTEMPTS || !PASSING.contains(String.valueOf(e.getSQLState()))) {
                    throw e;
                }
            } finally {
                session.setAutoCommit(true);
            }
        }
    }

    /**
     * Lets clients of a database go on for a short time, before they are disconnected. One that
     * left a transaction open would go on for ever.
     */
    private void letFinish(String database) throws SQLException {
        long checks = GRACE.dividedBy(CHECK);
        List<String> busy = column(session, BUSY, database);
        for (long check = 0; check < checks && !busy.isEmpty(); check++) {
            column(session, "SELECT pg_sleep(" + CHECK.toMillis() / 1000.0 + ")");
            busy = column(session, BUSY, database);
        }
        for (String client : busy) {
            ended.accept(client);
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0} used {1} for more than {2} s and is ended, as a restore replaces that",
                    client,
                    database,
                    GRACE.toSeconds());
        }
    }
}
