package io.understudy.node.database.postgresql;

import io.understudy.node.database.DatabaseException;
import io.understudy.os.process.CommandResult;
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
record SingleUser(PostgresBinaries binaries, PostgresServer runner, boolean fresh) {

    /**
     * Opens a copy that nobody has open and runs statements there.
     *
     * @param data its directory; what a crash or a backup left to be done is done first
     * @param statements without line breaks, none secret
     * @throws DatabaseException with PostgreSQL's word if one of them failed, or the directory
     *     cannot be opened
     */
    void run(Path data, String database, List<String> statements, Duration limit)
            throws DatabaseException, IOException, InterruptedException {
        run(data, database, statements, List.of(), limit);
    }

    /** The same with further settings, each as {@code name=value}. */
    void run(
            Path data,
            String database,
            List<String> statements,
            List<String> settings,
            Duration limit)
            throws DatabaseException, IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                binaries.postgres().toString(),
                                "--single",
                                "-D",
                                data.toString(),
                                "-c",
                                "log_min_error_statement=panic",
                                "-c",
                                "fsync=" + (fresh ? "off" : "on")));
        // Its log may hold more transactions and locks than fit into the usual size.
        ControlFile.read(data)
                .needs()
                .forEach((name, size) -> command.addAll(List.of("-c", name + "=" + size)));
        settings.forEach(setting -> command.addAll(List.of("-c", setting)));
        command.add(database);
        CommandResult done = runner.run(command, String.join("\n", statements) + "\n", limit);
        if (done.timedOut()) {
            throw new DatabaseException(
                    "PostgreSQL took longer than " + limit.toMinutes() + " min");
        }
        // Single-user mode goes on after an error and ends well.
        String errors = errors(done);
        if (!done.succeeded() || !errors.isEmpty()) {
            throw new DatabaseException(errors.isEmpty() ? done.lastLine() : errors);
        }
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
