package io.understudy.storage.mariadb.snapshot;

import static io.understudy.storage.mariadb.snapshot.MariaSessions.quoted;
import static io.understudy.storage.snapshot.Sql.column;
import static io.understudy.storage.snapshot.Sql.execute;

import io.understudy.storage.mariadb.snapshot.Definition.Kind;
import io.understudy.storage.snapshot.Beside;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.text.Phrase;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Databases that change places by one RENAME TABLE of all their tables: a reader finds the old or
 * the new ones. Two tables of ours move with the others and say after a kill how far it came:
 *
 * <ul>
 *   <li>{@link #LEAVING} in the previous database: the live one's triggers may be dropped already,
 *       its tables are all there. What was begun is taken back.
 *   <li>{@link Definitions#TABLE} in the live database: the new tables are there, and what belongs
 *       to them may not be. That is done now.
 * </ul>
 */
final class MariaSwap {

    /** The definitions of what is about to leave. */
    static final String LEAVING = "understudy_leaving";

    static final String OUTGOING = "_outgoing";

    private static final System.Logger LOG = System.getLogger(MariaSwap.class.getName());

    private final Connection session;
    private final String live;
    private final String incoming;
    private final String previous;
    private final String outgoing;
    private final MariaReaders readers;

    private MariaSwap(Connection session, String live, boolean standby, Consumer<String> ended) {
        this.session = session;
        this.live = live;
        this.incoming = Beside.INCOMING.of(live);
        this.previous = Beside.PREVIOUS.of(live);
        this.outgoing = live + OUTGOING;
        this.readers =
                new MariaReaders(session, standby, ended, live, incoming, previous, outgoing);
    }

    /**
     * On the node that stands by: clients that keep tables are ended after a short time.
     *
     * @param ended told each of them
     */
    static MariaSwap standby(Connection session, String live, Consumer<String> ended) {
        return new MariaSwap(session, live, true, ended);
    }

    /** On the node whose service uses the live database: no client is ended. */
    static MariaSwap active(Connection session, String live) {
        return new MariaSwap(session, live, false, client -> {});
    }

    /**
     * Completes or takes back what a kill has cut; nothing to do otherwise.
     *
     * @return whether it completed a way back
     */
    boolean settle() throws SQLException, EngineException {
        // The server finishes the last command of a killed session, which holds this until then.
        column(session, "SELECT get_lock(concat('understudy ', md5(?)), 60)", live);
        if (MariaTables.has(session, live, Definitions.TABLE)) {
            arrive();
            boolean back = exists(outgoing);
            drop(outgoing);
            return back;
        }
        if (MariaTables.has(session, previous, LEAVING)) {
            String table = quoted(previous, LEAVING);
            List<Definition> kept = Definitions.kept(session, table);
            readers.despite(() -> Definitions.make(session, live, Kind.TRIGGER, kept));
            readers.despite("DROP TABLE " + table);
        }
        return false;
    }

    private void drop(String database) throws SQLException, EngineException {
        readers.despite("DROP DATABASE IF EXISTS " + quoted(database));
    }

    /** Drops the previous database, also if tables of other databases still refer to it. */
    private void dropReplaced() throws SQLException, EngineException {
        try {
            drop(previous);
        } catch (SQLException e) {
            if (e.getErrorCode() != MariaTrouble.REFERRED_TO) {
                throw e;
            }
            returnForeignKeys();
            drop(previous);
        }
    }

    /** Returns whether there is something in a database beside the live one. */
    boolean has(String database) throws SQLException {
        return MariaTables.of(session, database).stream().anyMatch(t -> !t.equals(LEAVING));
    }

    /** Makes the incoming one live; if it is not there, that has been done before. */
    void bringIn() throws SQLException, EngineException {
        settle();
        if (has(incoming)) {
            boolean replaced = exists(live);
            dropReplaced();
            execute(
                    session,
                    "CREATE DATABASE " + quoted(previous),
                    "CREATE DATABASE IF NOT EXISTS " + quoted(live));
            List<String> moves = new ArrayList<>();
            move(live, previous, moves);
            move(incoming, live, moves);
            change(incoming, moves);
            if (!replaced) {
                drop(previous);
            }
        } else if (MariaTables.of(session, live).isEmpty()) {
            throw new EngineException(
                    Phrase.of("heard.copy-neither", live, incoming, "MariaDB/MySQL"),
                    Phrase.of("heard.do-restore-first"));
        }
        drop(incoming);
    }

    /** Lets the live and the previous one change places. */
    void back() throws SQLException, EngineException {
        if (settle()) {
            return;
        }
        if (!has(previous)) {
            throw new EngineException(
                    Phrase.of("heard.copy-no-former", previous), Phrase.of("heard.do-restore"));
        }
        execute(session, "CREATE DATABASE IF NOT EXISTS " + quoted(outgoing));
        List<String> moves = new ArrayList<>();
        move(live, outgoing, moves);
        move(previous, live, moves);
        for (String table : MariaTables.of(session, live)) {
            moves.add(quoted(outgoing, table) + " TO " + quoted(previous, table));
        }
        change(previous, moves);
        drop(outgoing);
    }

    /**
     * Lets the tables change places, with all that belongs to them. Where a client cannot be made
     * to give way, the live database is left as it was.
     */
    private void change(String next, List<String> moves) throws SQLException, EngineException {
        moves.add(quoted(previous, LEAVING) + " TO " + quoted(previous, Definitions.TABLE));
        try {
            leave(next);
            readers.replacing("RENAME TABLE " + String.join(", ", moves));
        } catch (SQLException | EngineException e) {
            try {
                settle();
            } catch (SQLException | EngineException again) {
                e.addSuppressed(again);
            }
            throw e;
        }
        arrive();
    }

    private boolean exists(String database) throws SQLException {
        return !column(
                        session,
                        "SELECT 1 FROM information_schema.schemata WHERE schema_name = ?",
                        database)
                .isEmpty();
    }

    /** Keeps the definitions of the live database, and drops the triggers, which hold tables. */
    private void leave(String next) throws SQLException, EngineException {
        List<Definition> definitions = Definitions.of(session, live);
        String table = quoted(previous, LEAVING);
        execute(session, Definitions.script(table, definitions, List.of()).toArray(String[]::new));
        for (String each : List.of(next, live)) {
            readers.despite(() -> Definitions.dropOthers(session, each, Kind.TRIGGER, List.of()));
        }
    }

    private void move(String from, String to, List<String> moves) throws SQLException {
        for (String table : MariaTables.of(session, from)) {
            if (!table.equals(LEAVING)) {
                moves.add(quoted(from, table) + " TO " + quoted(to, table));
            }
        }
    }

    /** Gives the tables that have arrived what belongs to them. */
    private void arrive() throws SQLException, EngineException {
        String table = quoted(live, Definitions.TABLE);
        List<Definition> definitions = Definitions.kept(session, table);
        for (Kind kind : Kind.MADE) {
            readers.despite(() -> Definitions.dropOthers(session, live, kind, definitions));
            readers.despite(() -> Definitions.make(session, live, kind, definitions));
        }
        for (String command : SequenceDefaults.settling(session, live, incoming)) {
            readers.despite(command);
        }
        returnForeignKeys();
        readers.despite("DROP TABLE " + table);
    }

    /** Lets tables of other databases refer to what is live, not to what it replaced. */
    private void returnForeignKeys() throws SQLException, EngineException {
        List<String> commands = ForeignKeys.returning(session, live, previous);
        if (commands.isEmpty()) {
            return;
        }
        // The rows were checked where they come from.
        execute(session, "SET SESSION foreign_key_checks = 0");
        try {
            readers.despite(commands.toArray(String[]::new));
        } catch (SQLException e) {
            if (e.getErrorCode() != MariaTrouble.NO_ACCESS_TO_TABLE) {
                throw e;
            }
            // The next restore says so, as it cannot drop what they refer to.
            LOG.log(
                    System.Logger.Level.WARNING,
                    "a table of another database goes on to refer to {0}: {1}",
                    previous,
                    e.getMessage());
        } finally {
            execute(session, "SET SESSION foreign_key_checks = 1");
        }
    }
}
