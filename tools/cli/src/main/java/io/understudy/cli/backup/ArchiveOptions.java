package io.understudy.cli.backup;

import io.understudy.backup.archive.ArchiveReader;
import io.understudy.backup.archive.BackupException;
import io.understudy.backup.archive.Passphrase;
import io.understudy.backup.archive.Store;
import io.understudy.backup.pack.PackedArchives;
import io.understudy.backup.repository.ArchiveName;
import io.understudy.backup.repository.DirectoryRepository;
import io.understudy.backup.repository.RcloneRepository;
import io.understudy.backup.repository.Repository;
import io.understudy.backup.repository.RepositoryIndex;
import io.understudy.backup.repository.RestorePoint;
import io.understudy.backup.restore.SavedLog;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import io.understudy.cli.text.Columns;
import io.understudy.core.config.parse.ConfigSyntax;
import io.understudy.os.files.DurableFile;
import io.understudy.os.io.ResourceStack;
import io.understudy.os.threads.Threads;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * An archive that is read: a file, or the one that suits in a directory or at an off-site target.
 */
final class ArchiveOptions implements AutoCloseable {
    private static final Pattern REMOTE = Pattern.compile("[^/:]+:.*");

    @Parameters(index = "0", paramLabel = "SOURCE", descriptionKey = "archive.option.source")
    private String source;

    @Option(
            names = "--rclone-config",
            paramLabel = "FILE",
            descriptionKey = "archive.option.rclone")
    private Path rcloneConfig;

    @Option(names = "--archive", paramLabel = "NAME", descriptionKey = "archive.option.archive")
    private String name;

    @Option(names = "--to-time", paramLabel = "TIME", descriptionKey = "archive.option.time")
    private String time;

    @Option(names = "--accept-loss", descriptionKey = "archive.option.accept-loss")
    private boolean acceptLoss;

    @Option(
            names = "--passphrase-file",
            required = true,
            paramLabel = "FILE",
            descriptionKey = "archive.option.passphrase")
    private Path passphraseFile;

    private final ResourceStack resources = new ResourceStack();
    private Optional<SavedLog> logs = Optional.empty();

    /** Names the archive, once it is open. */
    String shown() {
        return logs.map(log -> log.point().archive().toString())
                .orElseGet(() -> isRemote() ? source : file().toString());
    }

    private Path file() {
        return Path.of(source).toAbsolutePath().normalize();
    }

    private boolean isRemote() {
        return REMOTE.matcher(source).matches() && !Files.exists(file());
    }

    /**
     * @param wanted the databases whose log decides which archive suits
     */
    ArchiveReader open(Console console, Predicate<Store> wanted) throws IOException {
        return open(console, wanted, false);
    }

    /**
     * @param onlyFiles whether nothing that is wanted has a log, so that a time only chooses the
     *     archive
     */
    ArchiveReader open(Console console, Predicate<Store> wanted, boolean onlyFiles)
            throws IOException {
        Passphrase passphrase = ClusterBackupCommands.passphrase(console, passphraseFile);
        boolean single = !isRemote() && !Files.isDirectory(file());
        if (single && time == null) {
            return new PackedArchives(new DirectoryRepository(file().getParent()), scratch())
                    .open(Files.newInputStream(file()), passphrase);
        }
        Optional<Instant> until = ClusterBackupCommands.time(console, time);
        Repository repository =
                isRemote()
                        ? remote(console)
                        : new DirectoryRepository(single ? file().getParent() : file());
        String chosen = single ? file().getFileName().toString() : name;
        RepositoryIndex index = repository.index();
        RepositoryIndex own = index.only(cluster(console, index, chosen));
        Predicate<ArchiveName> allowed =
                archive ->
                        chosen == null
                                || chosen.equals(archive.prefix())
                                || chosen.equals(archive.toString());
        RestorePoint point =
                onlyFiles && until.isPresent()
                        ? RestorePoint.archivedBy(own, allowed, until.get())
                        : RestorePoint.choose(own, allowed, wanted, until);
        // A named archive that no log continues is restored as it is.
        boolean asArchived = point.archive().toString().equals(chosen) && point.logs().isEmpty();
        if (!acceptLoss && !asArchived) {
            point.requireNoGap(
                    index.only(point.archive().prefix()),
                    wanted,
                    Phrase.of("backup.gap-accept-loss"));
        }
        logs = Optional.of(new SavedLog(repository, point, passphrase));
        return new PackedArchives(repository, scratch())
                .open(repository.open(point.archive().toString()), passphrase);
    }

    private Repository remote(Console console) throws IOException {
        if (!ConfigSyntax.isRcloneRemote(source)) {
            throw new BackupException(
                    Phrase.of("backup.not-a-remote"), Phrase.of("backup.write-remote"));
        }
        String configuration = ClusterBackupCommands.rcloneConfig(console, rcloneConfig);

        RcloneRepository repository = new RcloneRepository(source, configuration, scratch());
        resources.add(repository);
        return repository;
    }

    private Path scratch() throws IOException {
        Path directory = Files.createTempDirectory(Path.of("/var/tmp"), "understudy-download-");
        AutoCloseable remove = resources.add(() -> DurableFile.removeTree(directory));
        // "backup open" ends by Ctrl-C.
        Runtime.getRuntime()
                .addShutdownHook(
                        Threads.create(
                                "understudy-remove-downloads",
                                () -> ResourceStack.closeQuietly(remove)));
        return directory;
    }

    /** Never guesses between clusters: one may be a rehearsal that was restored from the other. */
    private String cluster(Console console, RepositoryIndex index, String chosen) {
        Map<String, Instant> clusters = new LinkedHashMap<>();
        index.newest()
                .forEach(
                        archive ->
                                clusters.putIfAbsent(
                                        archive.prefix(),
                                        archive.created().truncatedTo(ChronoUnit.SECONDS)));
        if (chosen != null) {
            return ArchiveName.parse(chosen).map(ArchiveName::prefix).orElse(chosen);
        } else if (clusters.size() > 1) {
            throw console.failure(
                    ExitCode.FAILED,
                    "archive.which-cluster",
                    source,
                    clusters.entrySet().stream()
                            .map(
                                    one ->
                                            Columns.printable(one.getKey())
                                                    + " ("
                                                    + one.getValue()
                                                    + ")")
                            .collect(Collectors.joining(", ")));
        }
        return clusters.keySet().stream().findFirst().orElse("");
    }

    /** Returns the log that follows the open archive. */
    Optional<SavedLog> logs() {
        return logs;
    }

    /** Says whose data each store gets, where that may not be the archive's time. */
    void describe(Console console, List<Store> stores) {
        logs.ifPresent(
                log ->
                        stores.forEach(
                                store ->
                                        console.say(
                                                log.point().logs().containsKey(store)
                                                        ? "archive.to-time"
                                                        : "archive.as-archived",
                                                store,
                                                log.point().timeOf(store))));
    }

    Failure failure(Console console, IOException cause) {
        return ClusterBackupCommands.failure(console, shown(), cause);
    }

    @Override
    public void close() {
        resources.close();
    }
}
