package io.understudy.storage.directory;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.understudy.os.files.DurableFile;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Optional;

/**
 * Keeps what one round removes from the standby's tree. A deleted file that was replicated stays
 * for a day. Anything that only this node has is set aside until an operator deletes it.
 */
final class RemovedFiles {

    static final String DELETED = "deleted";
    static final String SET_ASIDE = "set-aside";

    /** Ends the name of what a former active node had not sent. */
    static final String UNSENT = "-unsent";

    private static final Duration RETENTION = Duration.ofDays(1);
    private static final DateTimeFormatter NAME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss.SSS'Z'").withZone(ZoneOffset.UTC);

    private final FileTree tree;
    private final Instant time;
    private final String suffix;
    private String deleted;
    private String setAside;

    RemovedFiles(FileTree tree, Instant time, boolean returning) {
        this.suffix = returning ? UNSENT : "";
        this.tree = tree;
        this.time = time;
    }

    void delete(String path) throws IOException {
        if (deleted == null) {
            deleted = unusedName(tree.own(DELETED), "");
        }
        move(path, deleted);
    }

    /** Moves an entry away. It is on disk there before anything can replace it. */
    void setAside(String path) throws IOException {
        if (setAside == null) {
            setAside = unusedName(tree.own(SET_ASIDE), suffix);
        }
        String target = setAside + "/" + path;
        if (Files.exists(tree.resolve(target), NOFOLLOW_LINKS)) {
            // The rest of a directory of which some files were set aside already.
            setAside = unusedName(tree.own(SET_ASIDE), suffix);
        }
        copyDirectory(FileNames.parent(path));
        move(path, setAside);
        DurableFile.syncDirectory(tree.resolve(setAside + "/" + path).getParent());
    }

    /** Directories keep their owners, so that the application can use them after a recovery. */
    private void copyDirectory(String path) throws IOException {
        String copy = setAside + "/" + path;
        if (!path.isEmpty() && !Files.exists(tree.resolve(copy), NOFOLLOW_LINKS)) {
            copyDirectory(FileNames.parent(path));
            Files.createDirectories(tree.resolve(copy));
            Optional<FileEntry> original =
                    tree.stat(path).filter(one -> one.type() == FileEntry.Type.DIRECTORY);
            if (original.isPresent()) {
                tree.setAttributes(copy, original.get());
            }
        }
    }

    /** Returns where this round has set something aside, for a message. */
    Optional<String> setAsideDirectory() {
        return Optional.ofNullable(setAside).map(tree::display);
    }

    private String unusedName(String parent, String ending) {
        Instant candidate = time;
        while (Files.exists(
                tree.resolve(parent + "/" + NAME.format(candidate) + ending), NOFOLLOW_LINKS)) {
            candidate = candidate.plusMillis(1);
        }
        return parent + "/" + NAME.format(candidate) + ending;
    }

    private void move(String path, String directory) throws IOException {
        String target = directory + "/" + path;
        Files.createDirectories(tree.resolve(target).getParent());
        tree.rename(path, target);
    }

    /** Removes the deleted files that are older than a day. */
    static void expire(FileTree tree, Instant now, FileConnection connection) throws IOException {
        Path deleted = tree.resolve(tree.own(DELETED));
        if (!Files.isDirectory(deleted, NOFOLLOW_LINKS)) {
            return;
        }
        String oldest = NAME.format(now.minus(RETENTION));
        try (DirectoryStream<Path> rounds = Files.newDirectoryStream(deleted)) {
            for (Path round : rounds) {
                if (round.getFileName().toString().compareTo(oldest) < 0) {
                    removeTree(round, connection);
                }
            }
        }
    }

    private static void removeTree(Path top, FileConnection connection) throws IOException {
        Files.walkFileTree(
                top,
                new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
                            throws IOException {
                        connection.keepAlive();
                        Files.delete(file);
                        return FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult postVisitDirectory(Path directory, IOException failure)
                            throws IOException {
                        Files.delete(directory);
                        return FileVisitResult.CONTINUE;
                    }
                });
    }
}
