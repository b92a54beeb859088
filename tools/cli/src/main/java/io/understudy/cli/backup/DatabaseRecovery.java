package io.understudy.cli.backup;

import io.understudy.backup.archive.BackupException;
import io.understudy.backup.archive.BackupManifest;
import io.understudy.cli.Console;
import io.understudy.cli.node.Distribution;
import io.understudy.core.database.PostgresRelease;
import io.understudy.core.database.UncopiedTables;
import io.understudy.host.process.Child;
import io.understudy.os.process.Command;
import io.understudy.os.process.CommandResult;
import io.understudy.storage.postgresql.tools.OfflinePostgres;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Recovers the unpacked databases of an archive, and tells the user what they lack. */
final class DatabaseRecovery implements AutoCloseable {
    private static final Duration SYNC_LIMIT = Duration.ofHours(12);

    private final Console console;
    private final Supplier<OfflinePostgres> factory;

    /** Created on first use: an archive without databases needs no distribution. */
    private OfflinePostgres created;

    DatabaseRecovery(Console console, Optional<Path> programs, Path cache) {
        this.console = console;
        factory =
                () ->
                        new OfflinePostgres(
                                programs,
                                cache,
                                Distribution.find(console).home().resolve("lib").resolve("node"));
    }

    static void requireSameMajor(BackupManifest manifest) throws BackupException {
        if (manifest.postgresqlMajor() != PostgresRelease.MAJOR) {
            throw new BackupException(
                    Phrase.of(
                            "backup.other-postgresql",
                            manifest.postgresqlMajor(),
                            PostgresRelease.MAJOR),
                    Phrase.of("backup.use-release", manifest.version()));
        }
    }

    /** See {@link OfflinePostgres#recover}. */
    void recover(
            BackupManifest.Database database, Path top, Path directory, Optional<String> password)
            throws IOException {
        try {
            List<String> unlogged = postgres().recover(database.name(), top, directory, password);
            if (!unlogged.isEmpty()) {
                console.say("archive.unlogged", database, UncopiedTables.list(unlogged));
            }
        } catch (DatabaseException e) {
            throw unusable(database, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException(database.toString());
        }
    }

    Child start(BackupManifest.Database database, Path directory, int port, Path log)
            throws IOException, InterruptedException {
        try {
            return postgres().start(database.name(), directory, port, log);
        } catch (DatabaseException e) {
            throw unusable(database, e);
        }
    }

    private static BackupException unusable(
            BackupManifest.Database database, DatabaseException why) {
        return new BackupException(
                Phrase.of("backup.database-unusable", database, why),
                Phrase.of("backup.fix-and-repeat"));
    }

    /** Writes everything on the directory's file system to disk. */
    void sync(Path directory) throws IOException {
        CommandResult result = Command.of("sync", "-f", directory.toString()).run(SYNC_LIMIT);
        if (!result.succeeded()) {
            throw new IOException(result.lastLine());
        }
    }

    @Override
    public void close() {
        if (created != null) {
            created.close();
        }
    }

    private OfflinePostgres postgres() {
        if (created == null) {
            created = factory.get();
        }
        return created;
    }
}
