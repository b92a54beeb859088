package io.understudy.storage.postgresql.tools;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyOut;

/**
 * Writes one snapshot of a database as an SQL script, like {@code pg_dump --no-owner
 * --no-privileges}. The server generates the statements, from the queries beside this class. Rows
 * are streamed. A database with other kinds of objects is refused before anything is written.
 */
public final class SqlDumpWriter {

    /** How long a dump waits for a table that a migration has locked. */
    static final Duration LOCK_TIMEOUT = Duration.ofSeconds(60);

    private static final String HEADER =
            """
            -- PostgreSQL database dump, written by Understudy.
            -- Restore it into an empty database: psql --set ON_ERROR_STOP=1 --file FILE

            BEGIN;
            SET LOCAL statement_timeout = 0;
            SET LOCAL client_encoding = 'UTF8';
            SET LOCAL standard_conforming_strings = on;
            SET LOCAL search_path = '';
            SET LOCAL check_function_bodies = off;
            SET LOCAL xmloption = content;
            SET LOCAL client_min_messages = warning;

            """;

    private static final String SESSION =
            """
            SET TRANSACTION ISOLATION LEVEL REPEATABLE READ, READ ONLY;
            SET search_path = '';
            SET statement_timeout = 0;
            SET idle_in_transaction_session_timeout = 0;
            SET transaction_timeout = 0;
            SET standard_conforming_strings = on;
            SET intervalstyle = postgres;
            SET extra_float_digits = 3;
            SET jit = off;
            SET lock_timeout =\s""";

    private final Connection connection;
    private final OutputStream out;

    public SqlDumpWriter(Connection connection, OutputStream out) {
        this.connection = connection;
        this.out = out;
    }

    public void write() throws SQLException, IOException, UnsupportedObjectsException {
        connection.setAutoCommit(false);
        execute(SESSION + LOCK_TIMEOUT.toMillis());
        List<String[]> tables = query("tables");
        for (String[] table : tables) {
            // Keeps tables from being altered, truncated or dropped until the dump ends.
            execute("LOCK TABLE ONLY " + table[0] + " IN ACCESS SHARE MODE");
        }
        List<String> unsupported = query("unsupported").stream().map(row -> row[0]).toList();
        if (!unsupported.isEmpty()) {
            throw new UnsupportedObjectsException(unsupported);
        }
        List<String> definitions = definitions();

        print(HEADER);
        printStatements("schemas");
        for (String definition : definitions) {
            print(definition + "\n\n");
        }
        for (String[] table : tables) {
            copy(table[0] + table[1]);
        }
        printStatements("after-data");
        print("COMMIT;\n");
    }

    /** Returns the statements for types, functions, tables and views, dependencies first. */
    private List<String> definitions()
            throws SQLException, IOException, UnsupportedObjectsException {
        Map<String, String> pending = new LinkedHashMap<>();
        query("definitions").forEach(row -> pending.put(row[0], row[1]));
        Map<String, List<String>> dependencies = new HashMap<>();
        for (String[] row : query("dependencies")) {
            dependencies.computeIfAbsent(row[0], key -> new ArrayList<>()).add(row[1]);
        }
        List<String> sorted = new ArrayList<>();
        for (String object : List.copyOf(pending.keySet())) {
            sort(object, pending, dependencies, new LinkedHashSet<>(), sorted);
        }
        return sorted;
    }

    private static void sort(
            String object,
            Map<String, String> pending,
            Map<String, List<String>> dependencies,
            Set<String> path,
            List<String> sorted)
            throws UnsupportedObjectsException {
        if (!pending.containsKey(object)) {
            return;
        }
        if (!path.add(object)) {
            // Only pg_dump can split objects that depend on each other.
            throw new UnsupportedObjectsException(List.copyOf(path));
        }
        for (String dependency : dependencies.getOrDefault(object, List.of())) {
            sort(dependency, pending, dependencies, path, sorted);
        }
        path.remove(object);
        sorted.add(pending.remove(object));
    }

    private void copy(String tableWithColumns) throws SQLException, IOException {
        print("COPY " + tableWithColumns + " FROM stdin;\n");
        CopyOut rows =
                connection
                        .unwrap(PGConnection.class)
                        .getCopyAPI()
                        .copyOut("COPY " + tableWithColumns + " TO stdout");
        for (byte[] row = rows.readFromCopy(); row != null; row = rows.readFromCopy()) {
            out.write(row);
        }
        print("\\.\n\n");
    }

    private void printStatements(String query) throws SQLException, IOException {
        for (String[] row : query(query)) {
            print(row[0] + "\n\n");
        }
    }

    private void print(String text) throws IOException {
        out.write(text.getBytes(StandardCharsets.UTF_8));
    }

    private void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.setEscapeProcessing(false);
            statement.execute(sql);
        }
    }

    /** Runs a catalog query, which may use the common table expressions of {@code objects.sql}. */
    private List<String[]> query(String name) throws SQLException, IOException {
        List<String[]> rows = new ArrayList<>();
        try (Statement statement = connection.createStatement()) {
            statement.setEscapeProcessing(false);
            try (ResultSet result = statement.executeQuery(read("objects") + read(name))) {
                while (result.next()) {
                    String[] row = new String[result.getMetaData().getColumnCount()];
                    for (int i = 0; i < row.length; i++) {
                        row[i] = result.getString(i + 1);
                    }
                    rows.add(row);
                }
            }
        }
        return rows;
    }

    private static String read(String name) throws IOException {
        try (InputStream sql = SqlDumpWriter.class.getResourceAsStream(name + ".sql")) {
            return new String(sql.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
