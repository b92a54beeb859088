package io.understudy.backup.restore;

import io.understudy.backup.archive.BackupException;
import io.understudy.backup.archive.PreparedStore;
import io.understudy.backup.archive.Store;
import io.understudy.os.io.ResourceStack;
import io.understudy.storage.registry.StorageEngines;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.storage.restore.RestoreOptions;
import io.understudy.storage.restore.RestoredCopy;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;

/** A replicated database on its way from an archive to a server, with the errors of a backup. */
public final class RestoredDatabase implements PreparedStore {
    private final Store store;
    private final Optional<SavedLog> logs;
    private final RestoredCopy copy;
    private List<String> emptyTables = List.of();

    private interface Work<T> {
        T run() throws DatabaseException, IOException, InterruptedException;
    }

    public RestoredDatabase(DatabasePlace place, RestoreOptions options, Optional<SavedLog> logs)
            throws IOException {
        this.store = new Store(place.instance().value(), place.name());
        this.logs = logs;
        this.copy =
                attempt(
                        () ->
                                StorageEngines.of(place.database())
                                        .restoredCopy(
                                                place,
                                                options.until(
                                                        logs.flatMap(
                                                                source -> source.until(store)))));
    }

    private <T> T attempt(Work<T> work) throws IOException {
        try {
            return work.run();
        } catch (DatabaseException e) {
            throw new BackupException(
                    Phrase.of("backup.database-unusable", store, e),
                    Phrase.of("backup.fix-and-repeat"));
        } catch (InterruptedException e) {
            throw BackupException.interrupted();
        }
    }

    /** A failure deletes what was unpacked. */
    public RestoredDatabase unpack(InputStream content) throws IOException {
        try {
            return attempt(
                    () -> {
                        copy.unpack(content);
                        return this;
                    });
        } catch (IOException | RuntimeException e) {
            ResourceStack.closeQuietly(this);
            throw e;
        }
    }

    @Override
    public void recover() throws IOException {
        fetchLog(bytes -> {});
        replay();
    }

    /** The first half of {@link #recover}; tells the bytes of each read. */
    public void fetchLog(LongConsumer progress) throws IOException {
        if (logs.isPresent()) {
            logs.get().read(store, progress, copy::addLog);
        }
    }

    /** The second half of {@link #recover}. */
    public void replay() throws IOException {
        emptyTables = attempt(copy::recover);
    }

    /** Returns the tables whose rows the engine leaves out of backups. */
    public List<String> emptyTables() {
        return emptyTables;
    }

    public RestoredCopy.Login open(int port) throws IOException {
        return attempt(() -> copy.open(port));
    }

    /** Starts a server and reads every table. */
    public void check() throws IOException {
        attempt(
                () -> {
                    copy.check(copy.open(0));
                    return null;
                });
    }

    /** See {@link RestoredCopy#prepareInstall}. */
    public void prepareInstall() throws IOException {
        attempt(
                () -> {
                    copy.prepareInstall();
                    return null;
                });
    }

    @Override
    public void install() throws IOException {
        attempt(
                () -> {
                    copy.install();
                    return null;
                });
    }

    public boolean awaitEnd(Duration limit) throws InterruptedException {
        return copy.awaitEnd(limit);
    }

    public Path directory() {
        return copy.directory();
    }

    @Override
    public void close() throws IOException {
        copy.close();
    }
}
