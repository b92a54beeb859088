package io.understudy.backup.repository;

import io.understudy.backup.archive.BackupException;
import io.understudy.os.files.DurableFile;
import io.understudy.os.files.PrivateFiles;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/** A directory, usually on a share. */
public record DirectoryRepository(Path root) implements Repository {
    private static final int DEPTH = 4;
    private static final long MIN_RESERVE_BYTES = 256L << 20;
    private static final long MAX_RESERVE_BYTES = 4L << 30;

    /** Throws unless the reserve stays free, since the databases may be on the same file system. */
    public static void requireSpace(Path directory, long bytes) throws IOException {
        FileStore store = Files.getFileStore(directory);
        long required =
                bytes
                        + Math.max(
                                MIN_RESERVE_BYTES,
                                Math.min(MAX_RESERVE_BYTES, store.getTotalSpace() / 20));
        if (store.getUsableSpace() < required) {
            throw BackupException.noSpace(directory, required, store.getUsableSpace());
        }
    }

    @Override
    public RepositoryIndex index(Instant around) throws IOException {
        Listing files = new Listing(around);
        for (Path top : DurableFile.list(root)) {
            // Other directories may be somebody else's, and large.
            boolean ours =
                    top.toString().endsWith(LogPiece.DIRECTORY)
                            || top.toString().endsWith("-" + RepositoryIndex.PACKS);
            try (Stream<Path> all = ours ? Files.walk(top, DEPTH) : Stream.of(top)) {
                all.filter(Files::isRegularFile)
                        .limit(MAX_FILES)
                        .forEach(
                                file ->
                                        files.add(
                                                root.relativize(file).toString(),
                                                file.toFile().length(),
                                                false));
            } catch (UncheckedIOException e) {
                throw e.getCause();
            }
        }
        return files.index(false);
    }

    @Override
    public InputStream open(String name) throws IOException {
        return Files.newInputStream(root.resolve(name));
    }

    @Override
    public Path fetch(List<String> names, Path into, LongConsumer progress) {
        return root;
    }

    @Override
    public void put(String name, Path source, LongConsumer progress) throws IOException {
        requireSpace(root, Files.size(source));
        Path file = root.resolve(name);
        makeBelowRoot(file.getParent());
        try (FileChannel channel =
                FileChannel.open(
                        file,
                        Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                        PrivateFiles.NEW_FILE)) {
            Files.copy(source, Channels.newOutputStream(channel));
            channel.force(true);
        }
        DurableFile.syncDirectory(file.getParent());
        if (Files.mismatch(source, file) >= 0) {
            Files.delete(file);
            throw new BackupException(
                    Phrase.of("backup.read-back-differs", file),
                    Phrase.of("backup.fix-and-repeat"));
        }
    }

    /** Never creates the root: a share that has just vanished must not become a local directory. */
    private void makeBelowRoot(Path directory) throws IOException {
        if (directory.equals(root) || Files.isDirectory(directory)) {
            return;
        }
        makeBelowRoot(directory.getParent());
        try {
            Files.createDirectory(directory);
        } catch (FileAlreadyExistsException e) {
            if (!Files.isDirectory(directory)) {
                throw e;
            }
        }
        DurableFile.syncDirectory(directory.getParent());
    }

    @Override
    public void delete(Collection<String> names) throws IOException {
        for (String name : names) {
            Files.deleteIfExists(root.resolve(name));
        }
    }

    @Override
    public String toString() {
        return root.toString();
    }
}
