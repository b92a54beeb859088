package io.understudy.cli.backup;

import io.understudy.backup.archive.ArchiveReader;
import io.understudy.backup.archive.BackupException;
import io.understudy.backup.archive.BackupManifest;
import io.understudy.cli.Console;
import io.understudy.host.process.Child;
import io.understudy.os.files.DurableFile;
import io.understudy.os.files.PrivateFiles;
import io.understudy.os.threads.Threads;
import io.understudy.storage.postgresql.tools.DatabaseLogin;
import io.understudy.storage.postgresql.tools.OfflinePostgres;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;

/** One database of an archive on a server of its own. Closing it, or Ctrl-C, deletes it. */
final class TemporaryDatabase implements AutoCloseable {

    private static final String HOST = "127.0.0.1";
    private static final Duration STOP_LIMIT = Duration.ofSeconds(5);

    private final Path root;
    private final DatabaseRecovery postgres;
    private final Thread hook = Threads.create("understudy-remove-database", this::remove);
    private volatile Child server;

    TemporaryDatabase(Console console, Path parent, Optional<Path> programs) throws IOException {
        root = Files.createTempDirectory(parent.toAbsolutePath(), "understudy-restored-");
        postgres = new DatabaseRecovery(console, programs, root.resolve("cache"));
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /**
     * Unpacks and starts the database. Its owner gets a new password, so that the live database's
     * is not disclosed and no client mistakes one for the other.
     *
     * @param port 0 for a free one
     */
    DatabaseLogin start(ArchiveReader archive, BackupManifest.Database database, int port)
            throws IOException, InterruptedException {
        DatabaseRecovery.requireSameMajor(archive.manifest());
        Path data = Files.createDirectory(root.resolve("data"), PrivateFiles.NEW_DIRECTORY);
        int chosen = freePort(port);
        archive.read(
                new ArchiveReader.Visitor() {
                    @Override
                    public Optional<Path> database(BackupManifest.Database found) {
                        return Optional.of(data).filter(directory -> found.equals(database));
                    }
                });
        String password = UUID.randomUUID().toString();
        postgres.recover(database, root, data, Optional.of(password));
        DurableFile.replace(passwordFile(), (password + "\n").getBytes(StandardCharsets.US_ASCII));
        server = postgres.start(database, data, chosen, root.resolve("log"));

        return new DatabaseLogin(HOST, chosen, database.name(), database.name(), password);
    }

    private static int freePort(int wanted) throws IOException {
        try {
            return OfflinePostgres.freePort(wanted);
        } catch (BindException | IllegalArgumentException e) {
            throw new BackupException(
                    Phrase.of("backup.port-unavailable", wanted), Phrase.of("backup.other-port"));
        }
    }

    Path passwordFile() {
        return root.resolve("password");
    }

    /** Waits until the server has ended. */
    void awaitEnd() throws InterruptedException {
        boolean ended = false;
        while (!ended) {
            ended = server.awaitEnd(Duration.ofHours(1));
        }
    }

    private synchronized void remove() {
        try {
            if (server != null) {
                server.end(STOP_LIMIT);
            }
            postgres.close();
            DurableFile.removeTree(root);
        } catch (IOException | UncheckedIOException e) {
            System.getLogger(TemporaryDatabase.class.getName())
                    .log(System.Logger.Level.WARNING, "cannot delete " + root, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        remove();
    }
}
