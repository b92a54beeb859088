package io.understudy.cli.database;

import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import io.understudy.storage.postgresql.tools.ClientTools;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.regex.Pattern;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyIn;
import org.postgresql.copy.CopyManager;
import org.postgresql.copy.CopyOut;

/** A small SQL shell for hosts without psql. It runs statements, including COPY, and dumps. */
final class SqlShell {

    /** The driver holds a whole result in memory; COPY streams larger ones. */
    static final int MAX_ROWS = 10_000;

    private static final Pattern COPY_IN = Pattern.compile("(?is)copy\\s.*\\sfrom\\s+stdin\\b.*");
    private static final Pattern COPY_OUT = Pattern.compile("(?is)copy\\b.*\\bto\\s+stdout\\b.*");

    private final Console console;
    private final Connection connection;
    private final boolean interactive;
    private ScriptReader script;

    /**
     * Creates a shell.
     *
     * @param interactive whether to prompt, and to continue after an error
     */
    SqlShell(Console console, Connection connection, boolean interactive) {
        this.console = console;
        this.connection = connection;
        this.interactive = interactive;
    }

    /**
     * Runs the statements of the input until it ends.
     *
     * @throws Failure at the first error of a script, or if the connection is lost
     */
    void run(BufferedReader input) throws IOException, SQLException {
        script = new ScriptReader(input, this::prompt);
        for (String next = script.next();
                next != null && !next.equals("\\q");
                next = script.next()) {
            try {
                dispatch(next);
            } catch (SQLException e) {
                if (connection.isClosed()) {
                    throw e;
                }
                report(console.failure(ExitCode.FAILED, "sql.failed", line(), e.getMessage()));
            } catch (Failure refused) {
                report(refused);
            }
            console.out().flush();
        }
    }

    private int line() {
        return script.lineNumber();
    }

    private void report(Failure failure) {
        if (!interactive) {
            throw failure;
        }
        console.show(failure);
    }

    private void prompt() {
        if (interactive) {
            console.out().print(script.isInsideStatement() ? "-> " : "=> ");
            console.out().flush();
        }
    }

    private void dispatch(String text) throws SQLException, IOException {
        if (text.equals("\\dt")) {
            execute(ClientTools.LIST_TABLES);
        } else if (text.matches("\\\\(un)?restrict .*")) {
            // pg_dump uses these to turn off psql's commands, which this shell does not have.
            return;
        } else if (text.startsWith("\\")) {
            throw console.failure(ExitCode.FAILED, "sql.needs-psql", text.split("\\s", 2)[0]);
        } else if (COPY_IN.matcher(text).matches()) {
            copyIn(text);
        } else if (COPY_OUT.matcher(text).matches()) {
            copyOut(text);
        } else {
            execute(text);
        }
    }

    private void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.setEscapeProcessing(false);
            // A row limit would leave a statement that changes rows uncommitted.
            statement.setMaxRows(sql.matches("(?is)(select|table)\\b.*") ? MAX_ROWS + 1 : 0);
            boolean hasRows = statement.execute(sql);
            for (SQLWarning w = statement.getWarnings(); w != null; w = w.getNextWarning()) {
                console.err().println(w.getMessage());
            }
            if (hasRows) {
                try (ResultSet rows = statement.getResultSet()) {
                    ResultTable table = ResultTable.read(rows, MAX_ROWS);
                    table.lines().forEach(console.out()::println);
                    if (table.truncated()) {
                        throw console.failure(ExitCode.FAILED, "sql.too-many-rows", MAX_ROWS);
                    }
                    console.say("sql.rows", table.rowCount());
                }
            } else {
                console.say("sql.done", statement.getLargeUpdateCount());
            }
        }
    }

    private void copyIn(String sql) throws SQLException, IOException {
        CopyIn copy = copyApi().copyIn(sql);
        try {
            for (String row = script.nextDataLine(); row != null; row = script.nextDataLine()) {
                byte[] bytes = (row + "\n").getBytes(StandardCharsets.UTF_8);
                copy.writeToCopy(bytes, 0, bytes.length);
            }
            console.say("sql.done", copy.endCopy());
        } finally {
            if (copy.isActive()) {
                copy.cancelCopy();
            }
        }
    }

    private void copyOut(String sql) throws SQLException {
        CopyOut copy = copyApi().copyOut(sql);
        for (byte[] row = copy.readFromCopy(); row != null; row = copy.readFromCopy()) {
            console.out().writeBytes(row);
        }
        if (console.out().checkError()) {
            throw console.failure(ExitCode.FAILED, "sql.stdout-failed");
        }
    }

    private CopyManager copyApi() throws SQLException {
        return connection.unwrap(PGConnection.class).getCopyAPI();
    }
}
