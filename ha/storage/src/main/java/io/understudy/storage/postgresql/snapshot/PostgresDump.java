package io.understudy.storage.postgresql.snapshot;

import io.understudy.os.threads.Threads;
import io.understudy.storage.snapshot.Access;
import io.understudy.storage.snapshot.ClientProgram;
import io.understudy.storage.snapshot.Dump;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.storage.snapshot.Scratch;
import io.understudy.storage.snapshot.Sql;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.postgresql.PGConnection;

/**
 * A running {@code pg_dump}. A session of ours lends it its snapshot and counts the rows of the
 * same snapshot beside it.
 */
final class PostgresDump implements Dump {

    private static final System.Logger LOG = System.getLogger(PostgresDump.class.getName());
    private static final Duration END = Duration.ofHours(1);
    private static final String WHAT = "heard.copy-dumping";
    private static final String PROGRAM = "pg_dump";

    /** The tables whose rows the user of the copies would not see all of. */
    private static final String HIDING =
            "SELECT oid::regclass FROM pg_catalog.pg_class WHERE row_security_active(oid)";

    private final Access access;
    private final Scratch scratch;
    private final boolean whole;
    private final FutureTask<Map<String, Long>> rows;
    private Connection session;
    private ClientProgram program;
    private InputStream content;

    /**
     * Begins one; returns when its first byte is there, and with it all of its locks.
     *
     * @param whole whether the rows are dumped and counted
     */
    PostgresDump(Access access, boolean whole, PostgresClients clients) throws EngineException {
        this.access = access;
        this.whole = whole;
        this.scratch = Scratch.in(access.scratch());
        this.rows = new FutureTask<>(() -> whole ? PostgresRows.of(session) : seen());
        try {
            session = PostgresSessions.open(access, access.database());
            begin(clients);
        } catch (SQLException e) {
            close();
            throw PostgresTrouble.of(access, e);
        } catch (EngineException e) {
            close();
            throw e;
        }
    }

    private void begin(PostgresClients clients) throws EngineException, SQLException {
        int major = session.getMetaData().getDatabaseMajorVersion();
        Path pgDump = clients.program("pg_dump", major);
        session.setAutoCommit(false);
        Sql.execute(
                session,
                "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ, READ ONLY",
                "SET idle_in_transaction_session_timeout = 0",
                // The dump keeps the cores busy; a count on several would only slow it down.
                "SET max_parallel_workers_per_gather = 0");
        String snapshot = Sql.column(session, "SELECT pg_export_snapshot()").get(0);
        List<String> arguments =
                new ArrayList<>(
                        List.of(
                                "--format=custom",
                                "--compress=0",
                                "--lock-wait-timeout=60s",
                                "--no-password",
                                "--snapshot=" + snapshot));
        if (!whole) {
            arguments.add("--schema-only");
        }
        program =
                ClientProgram.reading(
                        pgDump,
                        arguments,
                        PostgresClients.environment(
                                access, access.database(), "-c statement_timeout=0", scratch),
                        scratch);
        PushbackInputStream output = new PushbackInputStream(program.output());
        try {
            int first = output.read();
            if (first < 0) {
                throw PostgresTrouble.of(
                        access,
                        WHAT,
                        PROGRAM,
                        access.database(),
                        program.finish(END).orElse("it gave nothing"));
            }
            output.unread(first);
        } catch (IOException e) {
            throw PostgresTrouble.of(
                    access, WHAT, PROGRAM, access.database(), String.valueOf(e.getMessage()));
        }
        Threads.start("understudy-rows-" + access.database(), rows);
        content = output;
    }

    /** Asks for no row of each table whose rows a dump would be refused. */
    private Map<String, Long> seen() throws SQLException {
        Sql.execute(session, "SET row_security = off");
        for (String table : Sql.column(session, HIDING)) {
            Sql.execute(session, "SELECT FROM " + table + " LIMIT 0");
        }
        return Map.of();
    }

    @Override
    public InputStream content() {
        return content;
    }

    @Override
    public Map<String, Long> finish() throws EngineException {
        var complaint = program.finish(END);
        if (complaint.isPresent()) {
            throw PostgresTrouble.of(access, WHAT, PROGRAM, access.database(), complaint.get());
        }
        try {
            Map<String, Long> counted = rows.get(END.toSeconds(), TimeUnit.SECONDS);
            // Lets go of the tables, whenever the dump is closed.
            end(true);
            return counted;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof SQLException sql) {
                throw PostgresTrouble.of(access, sql);
            }
            throw new IllegalStateException(e.getCause());
        } catch (TimeoutException e) {
            throw new EngineException(
                    Phrase.of("heard.copy-uncounted", access.database()),
                    Phrase.of("heard.do-load"),
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new EngineException(
                    Phrase.of("heard.copy-dump-halted", access.database()),
                    Phrase.of("heard.do-again"),
                    e);
        }
    }

    @Override
    public void close() {
        if (program != null) {
            program.close();
        }
        if (session != null) {
            end(rows.isDone());
        }
        scratch.close();
    }

    /** Ends the session, and with it the count and its thread. */
    private void end(boolean idle) {
        try {
            if (!idle) {
                session.unwrap(PGConnection.class).cancelQuery();
            }
            // Not close: that would wait for the count.
            session.abort(Runnable::run);
        } catch (SQLException e) {
            LOG.log(System.Logger.Level.DEBUG, "ending a session", e);
        }
    }
}
