package io.understudy.backup.restore;

import io.understudy.backup.archive.BackupException;
import io.understudy.backup.archive.NodeRestore;
import io.understudy.backup.archive.PreparedStore;
import io.understudy.backup.archive.RestorePlan;
import io.understudy.backup.archive.Store;
import io.understudy.backup.source.ColdAccess;
import io.understudy.core.config.database.Adoption;
import io.understudy.core.config.database.ColdDatabase;
import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.core.config.files.DirectoryConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.node.NodeName;
import io.understudy.os.files.DurableFile;
import io.understudy.os.files.PrivateFiles;
import io.understudy.os.io.ResourceStack;
import io.understudy.storage.directory.RestoredDirectory;
import io.understudy.storage.registry.StorageEngines;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.storage.restore.RestoreOptions;
import io.understudy.storage.snapshot.Access;
import io.understudy.storage.snapshot.Beside;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.storage.snapshot.LoadingDump;
import io.understudy.storage.snapshot.Snapshots;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Restores the stores of an archive on a new host.
 *
 * @param tell is told what the user should know
 */
public record HostRestore(
        RestorePlan plan,
        NodeName node,
        RestoreOptions options,
        Optional<SavedLog> logs,
        Clock wall,
        Consumer<Phrase> tell)
        implements NodeRestore.Recovery {
    /** Where the dumps of cold databases wait in a data directory. */
    private static final String DUMPS = "restored-dumps";

    @Override
    public PreparedStore unpack(Store archived, InputStream content, Path data) throws IOException {
        Store store = plan.mapped(archived);
        InstanceConfiguration instance = plan.instanceOf(store);
        Optional<DatabaseConfiguration> database = store.asReplicated(instance);
        if (database.isPresent()) {
            requireInstalled(store, database.get());
            return new RestoredDatabase(
                            DatabasePlace.offline(
                                    instance.name(), database.get(), node, data, plan.passwords()),
                            options,
                            logs)
                    .unpack(content);
        }
        Optional<DirectoryConfiguration> directory = store.asDirectory(instance);
        if (directory.isPresent()) {
            return unpackDirectory(data.resolve(directory.get().path()), content);
        }
        Path dump = dump(data, store);
        Files.createDirectories(dump.getParent(), PrivateFiles.NEW_DIRECTORY);
        try {
            Files.copy(content, dump);
        } catch (IOException e) {
            Files.deleteIfExists(dump);
            throw e;
        }
        return () -> {};
    }

    /** The data of an adopted server takes the place of what its package has created. */
    private static void requireInstalled(Store store, DatabaseConfiguration database)
            throws BackupException {
        Optional<String> missing =
                database.adoption()
                        .map(Adoption::directory)
                        .filter(path -> !Files.isDirectory(Path.of(path)));
        if (missing.isPresent()) {
            throw new BackupException(
                    Phrase.of("backup.server-missing", store, missing.get()),
                    Phrase.of("backup.install-or-map"));
        }
    }

    private PreparedStore unpackDirectory(Path root, InputStream content) throws IOException {
        RestoredDirectory directory = new RestoredDirectory(root, wall);
        try {
            directory.unpack(content);
        } catch (IOException | RuntimeException e) {
            ResourceStack.closeQuietly(directory);
            throw e;
        }
        return new PreparedStore() {
            @Override
            public void install() throws IOException {
                directory
                        .install()
                        .ifPresent(
                                aside ->
                                        tell.accept(
                                                Phrase.of("backup.files-set-aside", root, aside)));
            }

            @Override
            public void close() throws IOException {
                directory.close();
            }
        };
    }

    private static Path dump(Path data, Store store) {
        return data.resolve(DUMPS).resolve(store.entry());
    }

    /**
     * Loads the dumps of cold databases into the site's servers, once their password files are in
     * place. A dump that fails stays for the next attempt.
     */
    public void loadDumps(Path data) throws IOException {
        for (InstanceConfiguration instance : plan.instances()) {
            for (Store store : Store.of(instance)) {
                if (Files.exists(dump(data, store))) {
                    load(store, store.asCold(instance).orElseThrow(), data);
                    Files.delete(dump(data, store));
                }
            }
        }
        DurableFile.removeTree(data.resolve(DUMPS));
    }

    private void load(Store store, ColdDatabase database, Path data) throws IOException {
        Snapshots engine = StorageEngines.of(database).orElseThrow().snapshots();
        try {
            Access access = ColdAccess.of(database, data);
            try (LoadingDump load = engine.load(access, Beside.INCOMING)) {
                Files.copy(dump(data, store), load.content());
                load.finish();
                load.lacks().forEach(tell);
            }
            engine.swap(access, client -> {});
        } catch (EngineException e) {
            throw new BackupException(
                    Phrase.of("backup.database-unusable", store, e),
                    Phrase.of("pair", e.next(), Phrase.of("backup.repeat-restore")));
        }
    }
}
