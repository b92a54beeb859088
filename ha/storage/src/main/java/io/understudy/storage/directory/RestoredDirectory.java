package io.understudy.storage.directory;

import io.understudy.os.files.DurableFile;
import io.understudy.os.files.PrivateFiles;
import io.understudy.os.files.RelativePath;
import io.understudy.os.io.Streams;
import io.understudy.storage.data.CopyDirectory;
import io.understudy.text.PhrasedIOException;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Unpacks a {@link DirectoryBackup} inside a directory, and then replaces its content. */
public final class RestoredDirectory implements AutoCloseable {
    private final Path root;
    private Path marker;
    private Path staging;
    private final Clock wall;
    private final boolean existed;
    private FileEntry top;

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

    public void unpack(InputStream stream) throws IOException {
        DataInputStream in = new DataInputStream(new BufferedInputStream(stream));
        top = next(in).orElseThrow(EOFException::new);
        unpack(in, next(in), Optional::of);
    }

    /**
     * Restores one file, link or subdirectory of a backup as the root, which must not exist.
     *
     * @param relative its path in the backup
     * @return false if the backup has no such path
     */
    public boolean extract(InputStream stream, Path relative) throws IOException {
        String path = FileNames.encode(relative);
        PathIndex.seek(stream, path);
        DataInputStream in = new DataInputStream(new BufferedInputStream(stream));
        Optional<FileEntry> found = next(in);
        while (found.isPresent() && FileNames.compare(found.get().path(), path) < 0) {
            if (found.get().type() == FileEntry.Type.FILE) {
                copyContent(in, OutputStream.nullOutputStream());
            }
            found = next(in);
        }
        if (found.isEmpty() || !found.get().path().equals(path)) {
            return false;
        }
        if (found.get().type() == FileEntry.Type.DIRECTORY) {
            top = found.get().withPath("");
            unpack(
                    in,
                    next(in),
                    name ->
                            name.startsWith(path + "/")
                                    ? Optional.of(name.substring(path.length() + 1))
                                    : Optional.empty());
        } else {
            top = found.get().withPath("file");
            unpack(
                    in,
                    found,
                    name -> name.equals(path) ? Optional.of(top.path()) : Optional.empty());
        }
        install();
        if (DurableFile.list(marker).isEmpty()) {
            Files.delete(marker);
        }
        return true;
    }

    private static Optional<FileEntry> next(DataInputStream in) throws IOException {
        return in.readBoolean()
                ? Optional.of(FileEntry.read(in).withExtended(ExtendedAttributes.read(in)))
                : Optional.empty();
    }

    /** Unpacks entries up to the first one for which {@code target} has no path. */
    private void unpack(
            DataInputStream in,
            Optional<FileEntry> first,
            Function<String, Optional<String>> target)
            throws IOException {
        if (isFile()) {
            marker = TreeRoot.ofFile(root).markerPath();
            staging = marker.resolve(staging.getFileName());
        }
        Files.createDirectories(marker.getParent());
        Files.createDirectories(marker, PrivateFiles.NEW_DIRECTORY);
        DurableFile.removeTree(staging);
        FileTree tree = new FileTree(Files.createDirectory(staging), wall);
        // A directory gets its attributes after its content, which must not inherit them.
        Deque<FileEntry> open = new ArrayDeque<>();
        Function<FileEntry, Optional<FileEntry>> moved =
                entry -> target.apply(entry.path()).map(entry::withPath);
        for (Optional<FileEntry> next = first.flatMap(moved);
                next.isPresent();
                next = next(in).flatMap(moved)) {
            FileEntry entry = next.get();

            while (!open.isEmpty() && !entry.path().startsWith(open.peek().path() + "/")) {
                tree.setAttributes(open.peek().path(), open.pop());
            }
            // So nothing is written through a link.
            if (!RelativePath.isSafe(entry.path())
                    || !FileNames.parent(entry.path())
                            .equals(open.isEmpty() ? "" : open.peek().path())) {
                throw new PhrasedIOException("backup.unsafe-path", FileNames.display(entry.path()));
            }
            create(tree.resolve(entry.path()), entry, in);
            if (entry.type() == FileEntry.Type.DIRECTORY) {
                open.push(entry);
            } else {
                tree.setAttributes(entry.path(), entry);
            }
        }
        for (FileEntry directory : open) {
            tree.setAttributes(directory.path(), directory);
        }
        if (tree.firstAttributeFailure().isPresent()) {
            throw new PhrasedIOException(tree.firstAttributeFailure().get().reason());
        }
    }

    private boolean isFile() {
        return !top.path().isEmpty();
    }

    private static void create(Path path, FileEntry entry, DataInputStream in) throws IOException {
        if (entry.type() == FileEntry.Type.DIRECTORY) {
            Files.createDirectory(path);
        } else if (entry.type() == FileEntry.Type.LINK) {
            Files.createSymbolicLink(path, FileNames.decode(entry.content()));
        } else {
            Files.deleteIfExists(path);
            try (OutputStream out = Files.newOutputStream(path, StandardOpenOption.CREATE_NEW)) {
                copyContent(in, out);
            }
        }
    }

    private static void copyContent(DataInputStream in, OutputStream out) throws IOException {
        for (int length = in.readInt(); length > 0; length = in.readInt()) {
            Streams.copy(in, length, out);
        }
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
        if (!isFile()) {
            new FileTree(root, wall).setAttributes("", top);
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
