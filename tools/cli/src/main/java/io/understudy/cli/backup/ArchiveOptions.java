package io.understudy.cli.backup;

import io.understudy.backup.archive.BackupException;
import io.understudy.backup.archive.Passphrase;
import io.understudy.backup.archive.Store;
import io.understudy.backup.pack.PackedArchives;
import io.understudy.backup.pack.Scrub;
import io.understudy.backup.repository.ArchiveName;
import io.understudy.backup.repository.DirectoryRepository;
import io.understudy.backup.repository.RcloneRepository;
import io.understudy.backup.repository.Repository;
import io.understudy.backup.repository.RepositoryIndex;
import io.understudy.backup.repository.RestorePoint;
import io.understudy.backup.restore.RestoreSource;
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
import java.time.Clock;
import java.time.Duration;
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
    private Optional<RestoreSource> opened = Optional.empty();
    private boolean isFile;
    private int printed;

    /** Names the archive, once it is open. */
    String shown() {
        return opened.filter(any -> !isFile)
                .map(one -> one.archive().toString())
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
    RestoreSource open(Console console, Predicate<Store> wanted) throws IOException {
        return open(console, wanted, false);
    }

    /**
     * @param onlyFiles whether nothing that is wanted has a log, so that a time only chooses the
     *     archive
     */
    RestoreSource open(Console console, Predicate<Store> wanted, boolean onlyFiles)
            throws IOException {
        Passphrase passphrase = ClusterBackupCommands.passphrase(console, passphraseFile);
        boolean single = !isRemote() && !Files.isDirectory(file());
        isFile = single && time == null;
        if (isFile) {
            return openFile(passphrase);
        }
        Optional<Instant> until = ClusterBackupCommands.time(console, time);
        Repository repository =
                isRemote()
                        ? remote(console, source, rcloneConfig, resources)
                        : new DirectoryRepository(single ? file().getParent() : file());
        String chosen = single ? file().getFileName().toString() : name;
        RepositoryIndex index = repository.index(until.orElse(Instant.MAX));
        RepositoryIndex own = index.only(cluster(console, index, chosen));
        Predicate<ArchiveName> allowed =
                archive ->
                        chosen == null
                                || chosen.equals(archive.prefix())
                                || chosen.equals(archive.toString());
        RepositoryIndex offered = own.filter(allowed, piece -> true);
        PackedArchives packed =
                new PackedArchives(
                        repository,
                        scratch(resources),
                        bytes -> {},
                        pack -> mark(console, repository, pack));
        RestoreSource found =
                resources.add(
                        new RestoreSource(
                                new RestoreSource.Archives(
                                        repository,
                                        offered,
                                        until,
                                        passphrase,
                                        archive ->
                                                packed.open(
                                                        repository.open(archive.toString()),
                                                        passphrase)),
                                among ->
                                        until.isEmpty()
                                                ? RestorePoint.choose(
                                                        offered, among, any -> false, until)
                                                : onlyFiles
                                                        ? RestorePoint.archivedBy(
                                                                offered, among, until.get())
                                                        : RestorePoint.choose(
                                                                offered, among, wanted, until)));
        for (Store store : found.manifest().databases()) {
            RestorePoint point = found.pointOf(store);
            // A named archive that no log continues is restored as it is.
            boolean asArchived =
                    point.archive().toString().equals(chosen) && point.logs().isEmpty();
            if (wanted.test(store) && !acceptLoss && !asArchived) {
                point.requireNoGap(own, store::equals, Phrase.of("backup.gap-accept-loss"));
            }
        }
        if (found.archive()
                .created()
                .isAfter(Clock.systemUTC().instant().plus(Duration.ofDays(1)))) {
            console.say("archive.in-future", found.archive());
        }
        opened = Optional.of(found);
        return found;
    }

    /** The file may have any name, and is restored without log. */
    private RestoreSource openFile(Passphrase passphrase) throws IOException {
        Repository beside = new DirectoryRepository(file().getParent());
        PackedArchives packed = new PackedArchives(beside, scratch(resources));
        ArchiveName name =
                ArchiveName.parse(file().getFileName().toString())
                        .orElse(
                                new ArchiveName(
                                        file().getFileName() + "-",
                                        Instant.EPOCH,
                                        "file",
                                        0,
                                        false));
        RepositoryIndex index = RepositoryIndex.of(Map.of(name, 0L), List.of());
        opened =
                Optional.of(
                        resources.add(
                                new RestoreSource(
                                        new RestoreSource.Archives(
                                                beside,
                                                index,
                                                Optional.empty(),
                                                passphrase,
                                                any ->
                                                        packed.open(
                                                                Files.newInputStream(file()),
                                                                passphrase)),
                                        among ->
                                                RestorePoint.choose(
                                                        index,
                                                        among,
                                                        any -> false,
                                                        Optional.empty()))));
        return opened.get();
    }

    /**
     * The nodes see the marker, and repair the repository. A restore may have no right to write.
     */
    private void mark(Console console, Repository repository, String pack) {
        try {
            new Scrub(
                            repository,
                            pack.substring(0, pack.indexOf(RepositoryIndex.PACKS + "/")),
                            scratch(resources),
                            bytes -> {})
                    .mark(pack);
        } catch (IOException e) {
            console.say(
                    "archive.not-marked",
                    pack,
                    BackupException.of(e).phrase().in(console.messages().locale()));
        }
    }

    /** Opens a directory or an off-site target. */
    static Repository repository(
            Console console, String source, Path rcloneConfig, ResourceStack resources)
            throws IOException {
        return REMOTE.matcher(source).matches() && !Files.exists(Path.of(source))
                ? remote(console, source, rcloneConfig, resources)
                : new DirectoryRepository(Path.of(source).toRealPath());
    }

    private static Repository remote(
            Console console, String source, Path rcloneConfig, ResourceStack resources)
            throws IOException {
        if (!ConfigSyntax.isRcloneRemote(source)) {
            throw new BackupException(
                    Phrase.of("backup.not-a-remote"), Phrase.of("backup.write-remote"));
        }
        String configuration = ClusterBackupCommands.rcloneConfig(console, rcloneConfig);

        RcloneRepository repository =
                new RcloneRepository(source, configuration, scratch(resources));
        resources.add(repository);
        return repository;
    }

    private static Path scratch(ResourceStack resources) throws IOException {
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
        return opened.map(RestoreSource::logs);
    }

    /** Says whose data each store gets, where that may not be the archive's time. */
    void describe(Console console, List<Store> stores) {
        for (Store store : isFile ? List.<Store>of() : stores) {
            RestorePoint point = opened.orElseThrow().pointOf(store);
            console.say(
                    point.logs().containsKey(store) ? "archive.to-time" : "archive.as-archived",
                    store,
                    point.timeOf(store));
        }
    }

    /** Lists what has not been restored as it was. */
    void printLosses(Console console) {
        List<Phrase> losses = opened.orElseThrow().losses();
        losses.stream()
                .skip(printed)
                .forEach(
                        loss ->
                                console.out()
                                        .println(
                                                Columns.printable(
                                                        loss.in(console.messages().locale()))));
        printed = losses.size();
        console.out().flush();
    }

    /** Lists the rest, and throws if there was anything. */
    void requireComplete(Console console) {
        printLosses(console);
        if (!opened.orElseThrow().losses().isEmpty()) {
            throw console.failure(ExitCode.FAILED, "archive.incomplete");
        }
    }

    /** Throws if anything has not been read as it was, unless that is accepted. */
    void requireCompleteOrAccepted(Console console) {
        printLosses(console);
        if (printed > 0 && !acceptLoss) {
            throw console.failure(ExitCode.FAILED, "archive.not-replaced");
        }
    }

    Failure failure(Console console, IOException cause) {
        return ClusterBackupCommands.failure(console, shown(), cause);
    }

    @Override
    public void close() {
        resources.close();
    }
}
