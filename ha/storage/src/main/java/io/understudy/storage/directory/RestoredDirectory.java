package io.understudy.storage.directory;

import io.understudy.os.files.DurableFile;
import io.understudy.os.files.PrivateFiles;
import io.understudy.storage.data.CopyDirectory;
import io.understudy.text.Phrase;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Unpacks a {@link DirectoryBackup} inside a directory, and then replaces its content. */
public final class RestoredDirectory implements AutoCloseable {
    private final Path root;
    private Path marker;
    private Path staging;
    private final Clock wall;
    private final boolean existed;
    private BackupInput backup;
    private FileEntry top;
    private TreeBuilder builder;

    /**
     * @param root may be a mount point, and need not exist
     */
    public RestoredDirectory(Path root, Clock wall) {
        this.root = root;
        this.wall = wall;
        marker = root.resolve(DirectoryState.MARKER);
        staging = marker.resolve("restoring");
        existed = Files.exists(root);
    }

    /** Goes on after damage if the stream is a {@link BackupInput} that allows it. */
    public void unpack(InputStream stream) throws IOException {
        backup = input(stream);
        new BackupReader(backup, root, entry -> top = entry)
                .read("", Optional.empty(), (entry, in) -> builder().add(entry, in));
        if (top == null && builder == null) {
            throw new EOFException();
        }
        builder().finish();
    }

    /**
     * Restores one file, link or subdirectory of a backup as the root, which must not exist.
     *
     * @param relative its path in the backup
     * @return false if the backup has no such path
     */
    public boolean extract(InputStream stream, Path relative) throws IOException {
        String path = FileNames.encode(relative);
        backup = input(stream);
        new BackupReader(backup, Path.of(""), entry -> {})
                .read(
                        path,
                        Optional.of(path + "\1"),
                        (entry, in) -> {
                            if (!entry.path().equals(path)) {
                                builder()
                                        .add(
                                                entry.withPath(
                                                        entry.path().substring(path.length() + 1)),
                                                in);
                            } else if (entry.type() == FileEntry.Type.DIRECTORY) {
                                top = entry.withPath("");
                            } else {
                                top = entry.withPath("file");
                                builder().add(top, in);
                            }
                        });
        if (top == null && builder == null) {
            return false;
        }
        builder().finish();
        install();
        if (DurableFile.list(marker).isEmpty()) {
            Files.delete(marker);
        }
        return true;
    }

    private static BackupInput input(InputStream stream) {
        return stream instanceof BackupInput given ? given : new BackupInput(stream);
    }

    /** The top entry says where the files are staged. */
    private TreeBuilder builder() throws IOException {
        if (builder == null) {
            if (isFile()) {
                marker = TreeRoot.ofFile(root).markerPath();
                staging = marker.resolve(staging.getFileName());
            }
            Files.createDirectories(marker.getParent());
            Files.createDirectories(marker, PrivateFiles.NEW_DIRECTORY);
            DurableFile.removeTree(staging);
            builder =
                    new TreeBuilder(
                            new FileTree(Files.createDirectory(staging), wall),
                            isFile() ? root.getParent() : root,
                            backup);
        }
        return builder;
    }

    private boolean isFile() {
        return top != null && !top.path().isEmpty();
    }

    /** Puts the files in place, and returns where what the directory held was moved. */
    public Optional<Path> install() throws IOException {
        List<Path> present =
                isFile()
                        ? Stream.of(root).filter(Files::exists).toList()
                        : DurableFile.list(root).stream()
                                .filter(path -> !path.equals(marker))
                                .toList();
        Path aside = marker.resolve("before-restore-" + CopyDirectory.stamp());
        for (Path path : present) {
            Files.move(path, Files.createDirectories(aside).resolve(path.getFileName()));
        }
        for (Path path : DurableFile.list(staging)) {
            Files.move(path, isFile() ? root : root.resolve(path.getFileName()));
        }
        Files.delete(staging);
        if (top == null && !existed) {
            backup.report(Phrase.of("backup.lost-directory", root));
            Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwx------"));
        } else if (top != null && !isFile()) {
            new TreeBuilder(new FileTree(root, wall), root, backup).setAttributes(top);
        }
        DurableFile.syncFileSystem(marker);
        return Optional.of(aside).filter(Files::exists);
    }

    /** Deletes what was not installed. */
    @Override
    public void close() throws IOException {
        if (Files.exists(staging)) {
            DurableFile.removeTree(staging);
            if (DurableFile.list(marker).isEmpty()) {
                Files.delete(marker);
            }
            if (!existed && !isFile()) {
                Files.delete(root);
            }
        }
    }
}
