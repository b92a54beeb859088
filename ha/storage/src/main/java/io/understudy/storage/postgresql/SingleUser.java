package io.understudy.storage.postgresql;

import io.understudy.os.process.CommandResult;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * PostgreSQL without a server: it opens a directory, does what it is told and closes it in order,
 * and nobody can connect meanwhile.
 *
 * @param runner of whatever copy: runs programs under the databases' account
 * @param fresh whether the copy is new, so that a host that loses its power costs nothing but time
 */
public record SingleUser(PostgresBinaries binaries, Runner runner, boolean fresh) {

    /**
     * Each page that is read is compared with its checksum; long values lie in tables of kind t.
     * Each table has its own transaction, as the locks of thousands do not fit into one.
     */
    public static final String READ_ALL =
            "DO $$ DECLARE t regclass; n bigint; BEGIN"
                    + " FOR t IN SELECT oid FROM pg_class WHERE relkind IN ('r', 'm', 't')"
                    + " AND relpersistence = 'p' AND relispopulated LOOP"
                    + " EXECUTE format('SELECT count(*) FROM ONLY %s', t) INTO n;"
                    + " COMMIT; END LOOP; END $$";

    /** Runs a program to its end. */
    public interface Runner {
        CommandResult run(List<String> command, String input, Duration limit)
                throws IOException, InterruptedException;
    }

    /**
     * Opens a copy that nobody has open and runs statements there.
     *
     * @param data its directory; what a crash or a backup left to be done is done first
     * @param statements without line breaks, none secret
     * @return the output
     * @throws DatabaseException with PostgreSQL's word if one of them failed, or the directory
     *     cannot be opened
     */
    public String run(Path data, String database, List<String> statements, Duration limit)
            throws DatabaseException, IOException, InterruptedException {
        return run(data, database, statements, List.of(), limit);
    }

    /** The same with further settings, each as {@code name=value}. */
    String run(
            Path data,
            String database,
            List<String> statements,
            List<String> settings,
            Duration limit)
            throws DatabaseException, IOException, InterruptedException {
        List<String> all =
                new ArrayList<>(
                        List.of(
                                "log_min_error_statement=panic",
                                "fsync=" + (fresh ? "off" : "on")));
        all.addAll(settings);
        List<String> command = binaries.serverCommand(List.of("--single"), data, all);
        command.add(database);
        CommandResult done = runner.run(command, String.join("\n", statements) + "\n", limit);
        if (done.timedOut()) {
            throw new DatabaseException("storage.took-too-long", limit.toMinutes());
        }
        // Single-user mode goes on after an error and ends well.
        String errors = errors(done);
        if (!done.succeeded() || !errors.isEmpty()) {
            throw new DatabaseException(Phrase.plain(errors.isEmpty() ? done.lastLine() : errors));
        }
        return done.output();
    }

    /** Returns the first error that a program of PostgreSQL told; empty: none. */
    static String errors(CommandResult result) {
        return result.output()
                .lines()
                .filter(
                        line ->
                                line.contains("ERROR:")
                                        || line.contains("FATAL:")
                                        || line.contains("PANIC:")
                                        || line.contains("error:"))
                .findFirst()
                .orElse("");
    }
}
