package io.understudy.storage.postgresql.snapshot;

import io.understudy.storage.postgresql.snapshot.DumpEntries.Turn;
import io.understudy.storage.snapshot.Access;
import io.understudy.storage.snapshot.ClientProgram;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.storage.snapshot.LoadingDump;
import io.understudy.storage.snapshot.Scratch;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A dump that is loaded while it comes in. Its table of contents, which comes first, says how the
 * database is made and what tables and functions it has. Then one {@code pg_restore} reads the rows
 * as they come, and what has to wait for all of them follows.
 */
final class PostgresLoad implements LoadingDump {

    private static final System.Logger LOG = System.getLogger(PostgresLoad.class.getName());
    private static final Duration END = Duration.ofHours(24);

    /** So many workers help with an index: the dump has ended then, but other loads may go on. */
    private static final int HELPERS = Math.min(4, Runtime.getRuntime().availableProcessors() / 2);

    /**
     * Nothing needs to be on disk before the swap, whose commit sees to that. Indexes are sorted in
     * little memory, as that fits into the processor's cache: an index on five million integers
     * takes 1.6 seconds of CPU with 32 MB, 2.2 with 64 and 3.3 with 256. PostgreSQL wants 32 MB for
     * each that takes part. A server may be set to write only where that is asked for.
     */
    private static final String QUICKLY =
            "-c synchronous_commit=off -c statement_timeout=0 -c jit=off"
                    + " -c default_transaction_read_only=off"
                    + " -c max_parallel_maintenance_workers="
                    + Math.max(0, HELPERS)
                    + " -c maintenance_work_mem="
                    + (HELPERS > 0 ? 32 * (HELPERS + 1) : 16)
                    + "MB";

    private final Access access;
    private final String target;
    private final boolean superuser;
    private final Path pgRestore;
    private final Scratch scratch;
    private final Map<String, String> environment;
    private final DumpHead head;
    private final List<Phrase> lacks = new ArrayList<>();
    private DumpEntries entries;
    private DatabaseCommands commands;
    private FunctionCalls calls;
    private EngineException trouble;
    private volatile ClientProgram program;
    private volatile boolean closed;

    /**
     * Begins one.
     *
     * @param target the name of a database that is not there yet
     * @param major the server's version
     * @param superuser whether the user may give things to their owners; otherwise it owns them all
     */
    PostgresLoad(
            Access access, String target, int major, boolean superuser, PostgresClients clients)
            throws EngineException {
        this.access = access;
        this.target = target;
        this.superuser = superuser;
        this.scratch = Scratch.in(access.scratch());
        try {
            this.pgRestore = clients.program("pg_restore", major);
            this.environment = PostgresClients.environment(access, target, QUICKLY, scratch);
            this.head = new DumpHead(access, pgRestore, scratch);
        } catch (EngineException e) {
            scratch.close();
            throw e;
        }
    }

    @Override
    public OutputStream content() {
        return new OutputStream() {
            @Override
            public void write(int one) throws IOException {
                write(new byte[] {(byte) one}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                if (trouble != null) {
                    throw new IOException(trouble.getMessage(), trouble);
                }
                if (program != null) {
                    program.input().write(bytes, offset, length);
                } else if (!head.write(bytes, offset, length)) {
                    open();
                }
            }
        };
    }

    /** Begins with the database; what went wrong is told by {@link #finish}. */
    private void open() throws IOException {
        try {
            make();
        } catch (EngineException e) {
            trouble = e;
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Makes the database and its tables, and has their rows read from here on. */
    private void make() throws EngineException {
        entries = new DumpEntries(head.entries());
        commands = commands();
        String live = access.database();
        lacks.addAll(
                PostgresSessions.beside(
                        access, s -> new PostgresDatabases(s).create(target, commands, live)));
        require(restored(Turn.CONTENT, "--section=pre-data", "--exit-on-error"));
        calls =
                PostgresSessions.in(
                        access, target, s -> FunctionCalls.prepared(s, commands.searchPath()));
        List<String> arguments =
                arguments(Turn.CONTENT, "--section=data", "--section=post-data", "--exit-on-error");
        run(ClientProgram.writing(pgRestore, arguments, environment, scratch));
        try {
            Files.copy(head.file(), program.input());
        } catch (IOException e) {
            // It takes no more, and says why when it is asked.
            LOG.log(System.Logger.Level.DEBUG, "pg_restore ended early", e);
        }
    }

    /** Returns what the dump says of the database as a whole. */
    private DatabaseCommands commands() throws EngineException {
        Path script = scratch.file("database.sql");
        Path list = entries.write(Turn.DATABASE, scratch);
        List<String> arguments =
                List.of("--create", "--use-list=" + list, "--file=" + script, headFile());
        require(ended(ClientProgram.writing(pgRestore, arguments, environment, scratch)));
        try {
            return DatabaseCommands.of(Files.readAllBytes(script), target);
        } catch (IOException e) {
            throw PostgresTrouble.unwritable(script, e);
        }
    }

    private String headFile() {
        return head.file().toString();
    }

    private List<String> arguments(Turn turn, String... options) throws EngineException {
        List<String> arguments =
                new ArrayList<>(
                        List.of(
                                "--format=custom",
                                "--no-password",
                                "--use-list=" + entries.write(turn, scratch),
                                "--dbname=" + PostgresClients.TARGET));
        if (!superuser) {
            arguments.add("--no-owner");
        }
        arguments.addAll(List.of(options));
        return arguments;
    }

    /** Restores a turn's entries that need no rows of the dump; returns what went wrong. */
    private Optional<String> restored(Turn turn, String... options) throws EngineException {
        if (entries.of(turn).isEmpty()) {
            return Optional.empty();
        }
        List<String> arguments = arguments(turn, options);
        arguments.add(headFile());
        return ended(ClientProgram.writing(pgRestore, arguments, environment, scratch));
    }

    private Optional<String> ended(ClientProgram begun) throws EngineException {
        run(begun);
        Optional<String> complaint = begun.finish(END);
        program = null;
        return complaint;
    }

    private void run(ClientProgram begun) {
        program = begun;
        if (closed) {
            begun.close();
        }
    }

    private void require(Optional<String> complaint) throws EngineException {
        if (complaint.isPresent()) {
            throw PostgresTrouble.of(
                    access, "heard.copy-loading", "pg_restore", target, complaint.get());
        }
    }

    @Override
    public void finish() throws EngineException {
        if (trouble != null) {
            throw trouble;
        }
        if (program == null) {
            make();
        }
        require(ended(program));
        require(restored(Turn.PRIVILEGES, "--exit-on-error"));
        // A server that they are computed from may be down: that is no reason to have no copy.
        restored(Turn.VIEWS).ifPresent(why -> lacks(Phrase.of("storage.lacks-views"), why));
        lacks.addAll(
                PostgresSessions.in(access, target, calls::restore).stream()
                        .map(Phrase::plain)
                        .toList());
        restored(Turn.EXTRAS).ifPresent(why -> lacks(Phrase.of("storage.lacks-triggers"), why));
        entries.of(Turn.SUBSCRIPTIONS).stream()
                .filter(line -> line.contains(" SUBSCRIPTION - "))
                .map(line -> line.replaceFirst(".* SUBSCRIPTION - (.*) [^ ]+$", "subscription $1"))
                .map(Phrase::plain)
                .forEach(lacks::add);
        lacks.addAll(
                PostgresSessions.beside(
                        access, s -> new PostgresDatabases(s).give(commands.others())));
    }

    private void lacks(Phrase what, String complaint) {
        lacks.add(Phrase.of("storage.detail", what, PostgresTrouble.reason(complaint)));
    }

    @Override
    public List<Phrase> lacks() {
        return List.copyOf(lacks);
    }

    @Override
    public void close() {
        closed = true;
        head.close();
        ClientProgram running = program;
        if (running != null) {
            running.close();
        }
        scratch.close();
    }
}
