package io.understudy.storage.data;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.SetAsideView.SetAsideCopy;
import io.understudy.os.files.DurableFile;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Lists and drops the copies that were set aside on this node. See also {@link Retention}.
 *
 * @param databases the directory of all instances' databases
 */
public record SetAsideCopies(NodeName node, Path databases) {

    /** Returns the copies of an instance's databases. */
    public List<SetAsideCopy> list(InstanceName instance) throws IOException {
        List<SetAsideCopy> copies = new ArrayList<>();
        for (Path database : directories(databases.resolve(instance.value()))) {
            for (Path copy : CopyDirectory.in(database).setAsideCopies()) {
                copies.add(describe(database.getFileName().toString(), copy));
            }
        }
        return copies;
    }

    /** Returns whether somebody has started a server in the copy. */
    public boolean inUse(SetAsideCopy copy) throws IOException {
        return inUse(Path.of(copy.path()));
    }

    public static boolean inUse(Path directory) throws IOException {
        if (!CopyProcesses.serversIn(directory).isEmpty()) {
            return true;
        }
        Path file = directory.resolve("postmaster.pid");
        Optional<Long> pid =
                Files.exists(file)
                        ? Files.readAllLines(file).stream().findFirst().map(Long::valueOf)
                        : Optional.empty();
        if (pid.isEmpty()) {
            return false;
        }
        // The file may be left from a killed server, whose number another process has now.
        Path workingDirectory = Path.of("/proc", Long.toString(Math.abs(pid.get())), "cwd");
        return Files.exists(workingDirectory) && Files.isSameFile(workingDirectory, directory);
    }

    /** Deletes a listed copy. It is renamed first, so that a half-deleted one is never listed. */
    public void drop(SetAsideCopy copy) throws IOException {
        drop(Path.of(copy.path()));
    }

    static void drop(Path directory) throws IOException {
        Path dropped = directory.resolveSibling(CopyDirectory.DROPPED + directory.getFileName());
        Files.move(directory, dropped);
        DurableFile.syncDirectory(directory.getParent());
        DurableFile.removeTree(dropped);
    }

    private SetAsideCopy describe(String database, Path copy) throws IOException {
        String name = copy.getFileName().toString();
        String stamp =
                name.substring(
                        name.lastIndexOf(CopyDirectory.ASIDE) + CopyDirectory.ASIDE.length());
        return new SetAsideCopy(
                node + "-" + database + "-" + stamp,
                node.value(),
                database,
                time(copy, stamp).toString(),
                size(copy),
                copy.toAbsolutePath().toString());
    }

    private static Instant time(Path copy, String stamp) throws IOException {
        try {
            return LocalDateTime.parse(stamp, CopyDirectory.STAMP).toInstant(ZoneOffset.UTC);
        } catch (DateTimeParseException renamedByHand) {
            return Files.getLastModifiedTime(copy).toInstant();
        }
    }

    /** Returns the size of the files below a directory. */
    public static long size(Path copy) throws IOException {
        AtomicLong sum = new AtomicLong();
        Files.walkFileTree(
                copy,
                new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                        sum.addAndGet(attributes.isRegularFile() ? attributes.size() : 0);
                        return FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFileFailed(Path file, IOException e)
                            throws IOException {
                        // A running server deletes files at any time.
                        return e instanceof NoSuchFileException
                                ? FileVisitResult.CONTINUE
                                : super.visitFileFailed(file, e);
                    }
                });
        return sum.get();
    }

    static List<Path> directories(Path parent) throws IOException {
        if (!Files.isDirectory(parent)) {
            return List.of();
        }
        return DurableFile.list(parent).stream()
                .filter(path -> Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS))
                .toList();
    }
}
