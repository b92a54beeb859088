package io.understudy.backup.pack;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.understudy.backup.archive.BackupException;
import io.understudy.backup.archive.LogCipher;
import io.understudy.backup.archive.Passphrase;
import io.understudy.backup.repository.ArchiveName;
import io.understudy.backup.repository.LogPiece;
import io.understudy.backup.repository.Repository;
import io.understudy.backup.repository.RepositoryIndex;
import io.understudy.os.files.DurableFile;
import io.understudy.storage.snapshot.Scratch;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/**
 * Reads a part of a repository before each backup, so that every file is read once in 30 days. A
 * damaged or unreadable file gets a marker in the repository, which both nodes see, and no later
 * backup refers to it.
 *
 * @param progress is told 0 while the work is alive
 */
public record Scrub(Repository repository, String prefix, Path work, LongConsumer progress) {
    private static final long CYCLE_SECONDS = Duration.ofDays(30).toSeconds();
    private static final int BATCH = 16;
    private static final String LAST_RUN = "last-scrub";

    private interface Check<T> {
        void run(T file, InputStream content) throws IOException;
    }

    /**
     * Reads the files whose turn has come since the previous backup, and returns the damaged ones.
     */
    public List<String> run(Inventory inventory, Instant now, Passphrase passphrase)
            throws IOException {
        Instant since =
                Stream.concat(
                                inventory.previous().map(ArchiveName::created).stream(),
                                lastRun().stream())
                        .filter(time -> !time.isAfter(now))
                        .max(Comparator.naturalOrder())
                        .orElse(now);
        Predicate<String> due = name -> cycle(name, since) != cycle(name, now);
        RepositoryIndex restorable = inventory.restorable();
        LogCipher cipher = new LogCipher(passphrase);
        List<String> damaged = new ArrayList<>();
        damaged.addAll(check(inventory.intactPacks().stream(), Pack::name, due, Scrub::checkPack));
        damaged.addAll(
                check(
                        restorable.newest().stream()
                                .filter(
                                        archive ->
                                                inventory.list(archive).isPresent()
                                                        && inventory.isReady(archive)),
                        ArchiveName::toString,
                        due,
                        (archive, in) -> PackedArchives.verifyLists(in, passphrase)));
        damaged.addAll(
                check(
                        restorable.pieces().stream().sorted(Comparator.comparing(LogPiece::time)),
                        LogPiece::name,
                        due,
                        (piece, in) ->
                                cipher.decrypt(
                                        in,
                                        piece.identity(),
                                        log -> log.transferTo(OutputStream.nullOutputStream()))));
        for (String name : damaged) {
            mark(name);
        }
        DurableFile.replace(
                Files.createDirectories(work).resolve(LAST_RUN),
                ArchiveName.STAMP.format(now).getBytes(UTF_8));
        return damaged;
    }

    /** A backup that keeps failing must not download the same files at each attempt. */
    private Optional<Instant> lastRun() throws IOException {
        Path file = work.resolve(LAST_RUN);
        return Files.exists(file) ? ArchiveName.time(Files.readString(file)) : Optional.empty();
    }

    private static long cycle(String name, Instant time) {
        return Math.floorDiv(time.getEpochSecond() + name.hashCode(), CYCLE_SECONDS);
    }

    /** Throws if a file that is named as a pack does not have that pack's content. */
    public static void checkPack(String name, Path file) throws IOException {
        Optional<Pack> pack = Pack.parse(name).filter(one -> one.name().equals(name));
        try (InputStream content = Files.newInputStream(file)) {
            if (pack.isPresent()) {
                checkPack(pack.get(), content);
            }
        }
    }

    private static void checkPack(Pack pack, InputStream content) throws IOException {
        CRC32C checksum = new CRC32C();
        new CheckedInputStream(content, checksum).transferTo(OutputStream.nullOutputStream());
        if ((int) checksum.getValue() != pack.checksum()) {
            throw BackupException.damaged();
        }
    }

    private <T> List<String> check(
            Stream<T> all, Function<T, String> name, Predicate<String> due, Check<T> check)
            throws IOException {
        List<T> files = all.filter(file -> due.test(name.apply(file))).toList();
        List<String> damaged = new ArrayList<>();
        List<String> unread = new ArrayList<>();
        for (int first = 0; first < files.size(); first += BATCH) {
            List<T> batch = files.subList(first, Math.min(files.size(), first + BATCH));
            try (Scratch scratch = PackStore.scratch(work)) {
                Path root =
                        readable()
                                .fetch(
                                        batch.stream().map(name).toList(),
                                        scratch.file("download"),
                                        progress);
                for (T file : batch) {
                    try (InputStream in = Files.newInputStream(root.resolve(name.apply(file)))) {
                        check.run(file, in);
                    } catch (BackupException e) {
                        if (e.isDamage()) {
                            damaged.add(name.apply(file));
                        }
                    } catch (InterruptedIOException e) {
                        throw e;
                    } catch (IOException e) {
                        unread.add(name.apply(file));
                    }
                    progress.accept(0);
                }
            }
        }
        if (!unread.isEmpty()) {
            readable().requireWorking(progress);
            // A file that is gone may have expired meanwhile; if not, the listing shows the loss.
            Set<String> listed = repository.index().names();
            unread.stream().filter(listed::contains).forEach(damaged::add);
        }
        return damaged;
    }

    private ReadableFiles readable() {
        return new ReadableFiles(repository, prefix, work);
    }

    /** Records that a file is damaged. */
    public void mark(String name) throws IOException {
        try {
            readable().putMarker(name, progress);
        } catch (FileAlreadyExistsException marked) {
            // An earlier check has found it too.
        }
    }
}
