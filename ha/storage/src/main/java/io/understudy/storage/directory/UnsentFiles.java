package io.understudy.storage.directory;

import io.understudy.core.config.files.DirectoryConfiguration;
import io.understudy.os.files.DurableFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;

/** The files that a failed node had not sent, and has set aside at its return. */
public record UnsentFiles(Path data, DirectoryConfiguration configuration, Clock wall) {

    private FileTree tree() throws IOException {
        return new FileTree(data.resolve(configuration.path()), wall);
    }

    private Path setAside() throws IOException {
        FileTree tree = tree();
        return tree.resolve(tree.own(RemovedFiles.SET_ASIDE));
    }

    /** Returns the names of this node's directories that were not recovered yet, newest first. */
    public List<String> list() throws IOException {
        return !Files.isDirectory(setAside())
                ? List.of()
                : DurableFile.list(setAside()).stream()
                        .map(path -> path.getFileName().toString())
                        .filter(name -> name.endsWith(RemovedFiles.UNSENT))
                        .sorted(Comparator.reverseOrder())
                        .toList();
    }

    private Path find(String name) throws IOException {
        if (!list().contains(name)) {
            throw new NoSuchFileException(name);
        }
        return setAside().resolve(name);
    }

    public void write(String name, OutputStream out) throws IOException {
        new DirectoryBackup(data, configuration, wall)
                .write(new FileTree(find(name), wall), out, this::tree);
    }

    /** Keeps a second recovery from bringing back what was deleted after the first. */
    public void markRecovered(String name) throws IOException {
        DurableFile.rename(
                find(name), setAside().resolve(name.replace(RemovedFiles.UNSENT, "-recovered")));
    }

    /** As {@link #recover}, with what this node has set aside itself. */
    public void recoverOwn(BiConsumer<String, Boolean> result) throws IOException {
        FileTree tree = tree();
        for (String name : list()) {
            merge(tree, tree.own(RemovedFiles.SET_ASIDE) + "/" + name, "", result);
            markRecovered(name);
        }
    }

    /**
     * Adds the files of {@link #write} whose paths are free, on the active node.
     *
     * @param result is told each file's path, and whether it was added
     */
    public void recover(InputStream in, BiConsumer<String, Boolean> result) throws IOException {
        FileTree tree = tree();
        String staged = tree.own("recovering");
        DurableFile.removeTree(tree.resolve(staged));
        try (RestoredDirectory unpacked = new RestoredDirectory(tree.resolve(staged), wall)) {
            unpacked.unpack(in);
            unpacked.install();
            merge(tree, staged, "", result);
            DurableFile.syncFileSystem(tree.resolve(""));
        } finally {
            DurableFile.removeTree(tree.resolve(staged));
        }
    }

    private void merge(
            FileTree tree, String staged, String directory, BiConsumer<String, Boolean> result)
            throws IOException {
        for (String path :
                new TreeScanner(new FileTree(tree.resolve(staged), wall), Exclusions.NONE)
                        .children(directory)) {
            String source = staged + "/" + path;
            boolean isDirectory =
                    Files.isDirectory(tree.resolve(source), LinkOption.NOFOLLOW_LINKS);
            if (isDirectory && Files.isDirectory(tree.resolve(path), LinkOption.NOFOLLOW_LINKS)) {
                merge(tree, staged, path, result);
            } else {
                // A directory is never renamed over anything that has content.
                boolean free =
                        isDirectory
                                ? !Files.exists(tree.resolve(path), LinkOption.NOFOLLOW_LINKS)
                                : reserve(tree, path);
                if (free) {
                    tree.rename(source, path);
                }
                result.accept(tree.display(path), free);
            }
        }
    }

    /** Takes a name atomically, because the application is running. */
    private static boolean reserve(FileTree tree, String path) throws IOException {
        try (SecureDirectoryStream<Path> parent = tree.openDirectory(FileNames.parent(path))) {
            parent.newByteChannel(
                            FileNames.lastName(path),
                            Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE))
                    .close();
            return true;
        } catch (FileAlreadyExistsException taken) {
            return false;
        }
    }
}
