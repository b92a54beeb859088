package io.understudy.os.files;

import io.understudy.os.process.Command;
import io.understudy.os.process.CommandResult;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Replaces whole files so that a crash or power cut at any point leaves the old content or the new,
 * never a mixture: write a temporary file, fsync it, rename it, fsync the directory.
 */
public final class DurableFile {

    /** Where a crash can be put in tests; each is reached just after what its name says. */
    public enum Step {
        BEGUN,
        TEMPORARY_WRITTEN,
        TEMPORARY_SYNCED,
        RENAMED,
        DIRECTORY_SYNCED
    }

    public static final Set<PosixFilePermission> PRIVATE =
            Set.copyOf(PosixFilePermissions.fromString("rw-------"));
    public static final Set<PosixFilePermission> READABLE =
            Set.copyOf(PosixFilePermissions.fromString("rw-r--r--"));

    private static final Consumer<Step> NO_CRASH = step -> {};

    private DurableFile() {}

    /**
     * Writes {@code content} as the whole of {@code file}; on return it is on the disk, readable by
     * its owner only.
     *
     * @param file its directory must exist; a temporary file beside it gets {@code .new} appended
     * @throws IOException if any step failed; then old or new content may be found later
     */
    public static void replace(Path file, byte[] content) throws IOException {
        replace(file, content, NO_CRASH);
    }

    /** As {@link #replace(Path, byte[])}, with these permissions. */
    public static void replace(Path file, byte[] content, Set<PosixFilePermission> permissions)
            throws IOException {
        replace(file, permissions, channel -> write(channel, content), NO_CRASH);
    }

    /** Writes the new content of a file. */
    public interface Content {
        void writeTo(FileChannel channel) throws IOException;
    }

    /** As {@link #replace(Path, byte[])}, and reports each step, so that a test can crash there. */
    public static void replace(Path file, byte[] content, Consumer<Step> crash) throws IOException {
        replace(file, PRIVATE, channel -> write(channel, content), crash);
    }

    private static void replace(
            Path file, Set<PosixFilePermission> permissions, Content content, Consumer<Step> crash)
            throws IOException {
        crash.accept(Step.BEGUN);
        Path temporary =
                writeTemporary(
                        file,
                        permissions,
                        channel -> {
                            content.writeTo(channel);
                            crash.accept(Step.TEMPORARY_WRITTEN);
                            channel.force(true);
                        });
        crash.accept(Step.TEMPORARY_SYNCED);
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        crash.accept(Step.RENAMED);
        syncDirectory(file.toAbsolutePath().getParent());
        crash.accept(Step.DIRECTORY_SYNCED);
    }

    /**
     * Replaces a file atomically without waiting for the disk. Readers never see half of it, but a
     * power failure may leave it empty: use it for state that ends with the host's processes.
     */
    public static void publish(Path file, String text, Set<PosixFilePermission> permissions)
            throws IOException {
        Content content = channel -> write(channel, text.getBytes(StandardCharsets.UTF_8));
        swap(writeTemporary(file, permissions, content), file);
    }

    private static Path writeTemporary(
            Path file, Set<PosixFilePermission> permissions, Content content) throws IOException {
        Path temporary = file.resolveSibling(file.getFileName() + ".new");
        Files.deleteIfExists(temporary);
        try (FileChannel channel =
                FileChannel.open(
                        temporary,
                        Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                        PosixFilePermissions.asFileAttribute(PRIVATE))) {
            if (!permissions.equals(PRIVATE)) {
                Files.setPosixFilePermissions(temporary, permissions);
            }
            content.writeTo(channel);
        } catch (IOException e) {
            // A full disk must not keep half of a secret.
            Files.deleteIfExists(temporary);
            throw e;
        }
        return temporary;
    }

    /** Renames atomically, in place of a file of that name, and syncs the target's directory. */
    public static void rename(Path from, Path to) throws IOException {
        swap(from, to);
        syncDirectory(to.toAbsolutePath().getParent());
    }

    /** As {@link #rename}, without waiting for the disk. */
    public static void swap(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Writes all of a content, whatever a single write takes. */
    public static void write(FileChannel channel, byte[] content) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(content);
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
    }

    /** Makes names in a directory durable: renames, creations and removals. */
    public static void syncDirectory(Path directory) throws IOException {
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    /** Writes a small tree to disk, without waiting for the rest of its file system. */
    public static void syncTree(Path root) throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            for (Path path : all.filter(one -> !Files.isSymbolicLink(one)).toList()) {
                syncDirectory(path);
            }
        }
    }

    /** Deletes a file or a whole tree; nothing there is fine. Does not follow links. */
    public static void removeTree(Path path) throws IOException {
        if (!Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        Files.walkFileTree(
                path,
                new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
                            throws IOException {
                        Files.deleteIfExists(file);
                        return FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFileFailed(Path file, IOException e)
                            throws IOException {
                        if (e instanceof NoSuchFileException) {
                            return FileVisitResult.CONTINUE;
                        }
                        throw e;
                    }

                    @Override
                    public FileVisitResult postVisitDirectory(Path directory, IOException e)
                            throws IOException {
                        Files.deleteIfExists(directory);
                        return FileVisitResult.CONTINUE;
                    }
                });
    }

    /** Makes a directory and its parents, durably; nothing happens if it exists. */
    public static void makeDirectories(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            Files.createDirectories(directory);
            Path parent = directory.toAbsolutePath().getParent();
            if (parent != null) {
                syncDirectory(parent);
            }
        }
    }

    /** Returns the entries of a directory, sorted by name. */
    public static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList();
        }
    }

    /**
     * Writes everything on a path's file system to disk: one call in place of one for each file.
     */
    public static void syncFileSystem(Path path) throws IOException {
        CommandResult result = Command.of("sync", "-f", path.toString()).run(Duration.ofHours(12));
        if (!result.succeeded()) {
            throw new IOException(result.lastLine());
        }
    }

    /** Returns whether a file exists and is not empty, as a storage fault can leave it. */
    public static boolean hasContent(Path file) throws IOException {
        return Files.exists(file) && Files.size(file) > 0;
    }
}
