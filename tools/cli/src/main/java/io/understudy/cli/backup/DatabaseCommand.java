package io.understudy.cli.backup;

import io.understudy.backup.archive.ArchiveReader;
import io.understudy.backup.archive.BackupManifest;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.storage.postgresql.tools.DatabaseLogin;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Base of the commands that start one database of an archive beside the live one. */
abstract class DatabaseCommand implements Callable<Integer> {

    final Console console;

    @Mixin private ArchiveOptions archive = new ArchiveOptions();

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "DATABASE",
            descriptionKey = "archive.option.database")
    private String name;

    @Option(names = "--work-directory", paramLabel = "DIR", descriptionKey = "archive.option.work")
    private Path workDirectory = Path.of("/var/tmp");

    @Option(
            names = "--postgresql-directory",
            paramLabel = "DIR",
            descriptionKey = "archive.option.postgresql")
    private Path programs;

    DatabaseCommand(Console console) {
        this.console = console;
    }

    /** Returns the port for the server; 0 for a free one. */
    abstract int port();

    /** Does the command's work while the server runs. */
    abstract void use(TemporaryDatabase server, DatabaseLogin login) throws InterruptedException;

    @Override
    public Integer call() throws InterruptedException {
        try (ArchiveReader reader = archive.open(console)) {
            BackupManifest.Database database = choose(reader.manifest().databases());
            try (TemporaryDatabase server =
                    new TemporaryDatabase(
                            console,
                            workDirectory,
                            Optional.ofNullable(programs).map(Path::toAbsolutePath))) {
                use(server, server.start(reader, database, port()));
            }
        } catch (IOException e) {
            throw archive.failure(console, e);
        }
        return ExitCode.DONE;
    }

    private BackupManifest.Database choose(List<BackupManifest.Database> all) {
        List<BackupManifest.Database> matching =
                all.stream()
                        .filter(
                                one ->
                                        name == null
                                                || name.equals(one.name())
                                                || name.equals(one.toString()))
                        .toList();
        if (matching.size() != 1) {
            throw console.failure(
                    ExitCode.FAILED,
                    "archive.which-database",
                    all.isEmpty()
                            ? "-"
                            : all.stream().map(Object::toString).collect(Collectors.joining(", ")));
        }
        return matching.get(0);
    }
}
