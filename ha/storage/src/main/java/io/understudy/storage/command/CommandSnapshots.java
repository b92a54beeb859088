package io.understudy.storage.command;

import io.understudy.core.config.database.ColdDatabase;
import io.understudy.core.copy.HostFacts;
import io.understudy.os.files.DurableFile;
import io.understudy.os.files.PrivateFiles;
import io.understudy.os.io.ResourceStack;
import io.understudy.storage.snapshot.Access;
import io.understudy.storage.snapshot.Beside;
import io.understudy.storage.snapshot.DatabaseFileName;
import io.understudy.storage.snapshot.Dump;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.storage.snapshot.LoadingDump;
import io.understudy.storage.snapshot.Scratch;
import io.understudy.storage.snapshot.Snapshots;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A database that only the site's commands can read and write. What other engines load beside the
 * live database is a verified backup file here. A file keeps the suffix {@code _restoring} or
 * {@code _returning} until the restore command has succeeded with it.
 */
public record CommandSnapshots(ColdDatabase.Commands commands) implements Snapshots {
    private static final String RESTORING = "_restoring";
    private static final String RETURNING = "_returning";

    /** The backup of the live database, until its replacement has begun. */
    private static final String REPLACED = "_replaced";

    private interface Work<T> {
        T with(SiteCommands site) throws EngineException, IOException;
    }

    private <T> T on(Access access, Work<T> work) throws EngineException {
        try {
            Path directory = Path.of(access.host());
            if (!Files.exists(directory)) {
                DurableFile.makeDirectories(directory);
                // The commands' account reaches its own files in there.
                Files.setPosixFilePermissions(
                        directory, PosixFilePermissions.fromString("rwx--x--x"));
            }
            return work.with(new SiteCommands(commands, access));
        } catch (IOException e) {
            throw new EngineException(
                    Phrase.of("heard.copy-file", access.host(), e), Phrase.of("heard.do-room"), e);
        }
    }

    private static Path file(Access access, String suffix) {
        return Path.of(access.host(), DatabaseFileName.of(access.database()) + suffix);
    }

    private static Path file(Access access, Beside which) {
        return file(access, which.of(""));
    }

    private static Optional<Path> unfinished(Access access) {
        return Stream.of(RETURNING, RESTORING)
                .map(suffix -> file(access, suffix))
                .filter(Files::exists)
                .findFirst();
    }

    @Override
    public HostFacts.Engine facts(Access access) throws EngineException {
        return on(
                access,
                site -> {
                    site.requirePrograms();
                    return new HostFacts.Engine("command", "1", 0, true, null, Map.of(), List.of());
                });
    }

    @Override
    public Dump dump(Access access) throws EngineException {
        Optional<Path> unfinished = unfinished(access);
        if (unfinished.isPresent()) {
            throw new EngineException(
                    Phrase.of("command.unfinished", access.database()),
                    Phrase.of("command.unfinished.next", unfinished.get()));
        }
        return on(
                access,
                site -> {
                    try (Scratch scratch = Scratch.in(Path.of(access.host()))) {
                        Path file = scratch.file("dump");
                        site.own(file.getParent());
                        if (!site.backUp(file)) {
                            throw new EngineException(
                                    Phrase.of("command.no-database", access.database()),
                                    Phrase.of("heard.do-create-database"));
                        }
                        // The open file outlives its directory.
                        return new FileDump(Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS));
                    }
                });
    }

    private record FileDump(InputStream content) implements Dump {
        @Override
        public Map<String, Long> finish() {
            return Map.of();
        }

        @Override
        public void close() {
            ResourceStack.closeQuietly(content);
        }
    }

    @Override
    public LoadingDump load(Access access, Beside into) throws EngineException {
        return on(
                access,
                site -> {
                    site.requirePrograms();
                    Path loading = file(access, into.of("") + ".new");
                    Files.deleteIfExists(file(access, into));
                    Files.deleteIfExists(loading);
                    OutputStream out =
                            Files.newOutputStream(
                                    Files.createFile(loading, PrivateFiles.NEW_FILE),
                                    LinkOption.NOFOLLOW_LINKS);
                    return new LoadingDump() {
                        @Override
                        public OutputStream content() {
                            return out;
                        }

                        @Override
                        public void finish() throws EngineException {
                            on(
                                    access,
                                    same -> {
                                        out.close();
                                        site.own(loading);
                                        site.verify(loading);
                                        SiteCommands.keep(loading, file(access, into));
                                        return true;
                                    });
                        }

                        @Override
                        public void close() {
                            ResourceStack.closeQuietly(out);
                            ResourceStack.closeQuietly(() -> Files.deleteIfExists(loading));
                        }
                    };
                });
    }

    @Override
    public Map<String, Long> rows(Access access, Beside which) {
        return Map.of();
    }

    @Override
    public void swap(Access access, Consumer<String> ended) throws EngineException {
        on(
                access,
                site -> {
                    if (has(access, Beside.INCOMING)) {
                        begin(site, Beside.INCOMING, RESTORING);
                    }
                    return finish(site);
                });
    }

    @Override
    public void back(Access access, Consumer<String> ended) throws EngineException {
        on(
                access,
                site -> {
                    if (!Files.exists(file(access, RETURNING))) {
                        keepReplaced(access);
                        if (!has(access, Beside.PREVIOUS)) {
                            throw new EngineException(
                                    Phrase.of(
                                            "heard.copy-no-former", file(access, Beside.PREVIOUS)),
                                    Phrase.of("heard.do-restore"));
                        }
                        begin(site, Beside.PREVIOUS, RETURNING);
                    }
                    return finish(site);
                });
    }

    /** Backs the live database up, unless an unfinished restore has already done so. */
    private static void begin(SiteCommands site, Beside source, String suffix)
            throws EngineException, IOException {
        Access access = site.access();
        if (unfinished(access).isEmpty()) {
            Files.deleteIfExists(file(access, REPLACED));
            site.backUp(file(access, REPLACED));
        }
        DurableFile.rename(file(access, source), file(access, suffix));
        Files.deleteIfExists(file(access, suffix.equals(RESTORING) ? RETURNING : RESTORING));
    }

    private static void keepReplaced(Access access) throws IOException {
        if (unfinished(access).isPresent() && Files.exists(file(access, REPLACED))) {
            DurableFile.rename(file(access, REPLACED), file(access, Beside.PREVIOUS));
        }
    }

    private static boolean finish(SiteCommands site) throws EngineException, IOException {
        keepReplaced(site.access());
        Optional<Path> file = unfinished(site.access());
        if (file.isPresent()) {
            site.restore(file.get());
            Files.deleteIfExists(file(site.access(), RESTORING));
            Files.deleteIfExists(file(site.access(), RETURNING));
            DurableFile.syncDirectory(file.get().getParent());
        }
        return true;
    }

    @Override
    public boolean has(Access access, Beside which) {
        return Files.exists(file(access, which));
    }

    @Override
    public void drop(Access access, Beside which) throws EngineException {
        on(access, site -> Files.deleteIfExists(file(access, which)));
    }
}
