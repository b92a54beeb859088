package io.understudy.cli.backup;

import io.understudy.backup.archive.ArchiveReader;
import io.understudy.backup.archive.BackupException;
import io.understudy.backup.archive.RestorePlan;
import io.understudy.backup.archive.Store;
import io.understudy.backup.restore.RestoreSource;
import io.understudy.backup.restore.RestoredDatabase;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.core.config.database.Adoption;
import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.core.config.files.DirectoryConfiguration;
import io.understudy.core.database.UncopiedTables;
import io.understudy.core.node.NodeName;
import io.understudy.os.files.DurableFile;
import io.understudy.os.io.ResourceStack;
import io.understudy.os.threads.Threads;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.storage.restore.RestoreOptions;
import io.understudy.storage.restore.RestoredCopy;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.InputStream;
import java.net.BindException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Base of the commands that open one store of an archive, and leave the live one alone. */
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

    /** Does the command's work on a store of the open archive. */
    abstract void use(RestoreSource reader, RestorePlan plan, Store store)
            throws IOException, InterruptedException;

    /** Works with a database while its server runs. */
    interface Session {
        void with(RestoredDatabase database, RestoredCopy.Login login) throws InterruptedException;
    }

    @Override
    public Integer call() throws InterruptedException {
        try (ArchiveOptions source = archive;
                RestoreSource reader = source.open(console, this::isMeant, namesFiles())) {
            Store store = choose(reader.manifest().databases());
            archive.describe(console, List.of(store));
            use(reader, new RestorePlan(reader.manifest(), List.of(), Map.of()), store);
            source.requireComplete(console);
        } catch (IOException e) {
            throw archive.failure(console, e);
        }
        return ExitCode.DONE;
    }

    private boolean namesFiles() {
        return name != null
                && (name.startsWith("/") || name.contains(DirectoryConfiguration.STORE_PREFIX));
    }

    private boolean isMeant(Store store) {
        return name == null
                ? !store.name().startsWith(DirectoryConfiguration.STORE_PREFIX)
                : store.isNamed(name) || pathIn(store).isPresent();
    }

    /** Returns the relative path, if the user has named something inside a replicated directory. */
    Optional<Path> pathIn(Store store) {
        if (name == null || !store.name().startsWith(DirectoryConfiguration.STORE_PREFIX)) {
            return Optional.empty();
        }
        Path root = Path.of(store.name().substring(DirectoryConfiguration.STORE_PREFIX.length()));
        return Optional.of(Path.of(name).normalize())
                .filter(path -> path.startsWith(root) && !path.equals(root))
                .map(root::relativize);
    }

    /**
     * Restores a replicated database into a temporary directory, and starts it with a password of
     * its own. Ctrl-C deletes it too.
     *
     * @param port 0 for a free one
     */
    void serve(RestoreSource reader, RestorePlan plan, Store store, int port, Session session)
            throws IOException, InterruptedException {
        ClusterBackupCommands.requireSameMajor(plan.manifest());
        DatabaseConfiguration configured =
                store.asReplicated(plan.instanceOf(store))
                        .orElseThrow(
                                () ->
                                        console.failure(
                                                ExitCode.FAILED, "archive.use-export", store));
        requireFree(port);
        Path root =
                Files.createTempDirectory(workDirectory.toAbsolutePath(), "understudy-restored-");
        ResourceStack resources = new ResourceStack();
        // The hook ends the server, which wakes this thread. The process ends with the hook, so
        // that must wait for whichever thread deletes the files.
        Runnable remove =
                () -> {
                    synchronized (resources) {
                        resources.close();
                    }
                };
        try {
            resources.add(() -> DurableFile.removeTree(root));
            Runtime.getRuntime()
                    .addShutdownHook(Threads.create("understudy-remove-database", remove));
            Optional<Path> own = Optional.ofNullable(programs).map(Path::toAbsolutePath);
            DatabasePlace place =
                    DatabasePlace.offline(
                            store.instanceName(),
                            in(root, configured, own),
                            NodeName.of(plan.hosts().get(0).name()),
                            root,
                            purpose -> UUID.randomUUID().toString());
            RestoreOptions options =
                    ClusterBackupCommands.restoreOptions(
                            console,
                            plan.manifest(),
                            own.map(Path::toString),
                            root.resolve("cache"));
            AtomicReference<RestoredDatabase> unpacked = new AtomicReference<>();
            reader.readOnly(
                    store,
                    new ArchiveReader.Visitor() {
                        @Override
                        public void store(Store found, InputStream content) throws IOException {
                            unpacked.set(
                                    resources
                                            .add(
                                                    new RestoredDatabase(
                                                            place, options, archive.logs()))
                                            .unpack(content));
                        }
                    });
            RestoredDatabase database = unpacked.get();
            database.recover();
            if (!database.emptyTables().isEmpty()) {
                console.say("archive.unlogged", store, UncopiedTables.list(database.emptyTables()));
            }
            archive.printLosses(console);
            session.with(database, database.open(port));
        } finally {
            remove.run();
        }
    }

    /** Returns an adopted database as if it were in the temporary directory. */
    private static DatabaseConfiguration in(
            Path root, DatabaseConfiguration database, Optional<Path> programs) {
        return new DatabaseConfiguration(
                database.name(),
                database.engine(),
                database.protection(),
                database.withoutStandby(),
                database.port(),
                database.settings(),
                database.adoption()
                        .map(
                                site ->
                                        new Adoption(
                                                root.resolve("server").toString(),
                                                Optional.of(root.resolve("unused").toString()),
                                                programs.map(
                                                                directory ->
                                                                        directory
                                                                                .resolve("bin")
                                                                                .toString())
                                                        .or(site::programs),
                                                Optional.empty())));
    }

    private static void requireFree(int port) throws IOException {
        try {
            RestoredCopy.freePort(port);
        } catch (BindException | IllegalArgumentException e) {
            throw new BackupException(
                    Phrase.of("backup.port-unavailable", port), Phrase.of("backup.other-port"));
        }
    }

    private Store choose(List<Store> all) {
        List<Store> matching = all.stream().filter(this::isMeant).toList();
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
