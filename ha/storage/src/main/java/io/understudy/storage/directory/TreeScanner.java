package io.understudy.storage.directory;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** Walks a tree in path order. Only the names of the directories on the way are in memory. */
final class TreeScanner {

    private final FileTree tree;
    private final Exclusions exclusions;
    private final Deque<String> pending = new ArrayDeque<>();

    TreeScanner(FileTree tree, Exclusions exclusions) {
        this.exclusions = exclusions;
        this.tree = tree;
        pending.push(tree.top());
    }

    /** Returns the next entry, without a file's checksum; empty at the end. */
    Optional<FileEntry> next() throws IOException {
        while (!pending.isEmpty()) {
            Optional<FileEntry> entry =
                    tree.stat(pending.pop()).filter(one -> !isExcludedDirectory(one));
            if (entry.isPresent()) {
                if (entry.get().type() == FileEntry.Type.DIRECTORY) {
                    children(entry.get().path()).forEach(pending::push);
                }
                return entry;
            }
        }
        return Optional.empty();
    }

    /** As {@link #next}, but first skips the entries up to a path without reading them. */
    Optional<FileEntry> nextAfter(String path) throws IOException {
        while (!pending.isEmpty() && FileNames.compare(pending.peek(), path) <= 0) {
            if (pending.peek().isEmpty() || (path + "/").startsWith(pending.peek() + "/")) {
                String skipped = pending.peek();
                Optional<FileEntry> found = next();
                if (found.isPresent() && !found.get().path().equals(skipped)) {
                    // The directory is gone, so the entry that was found comes after the path.
                    return found;
                }
            } else {
                pending.pop();
            }
        }
        return next();
    }

    private boolean isExcludedDirectory(FileEntry entry) {
        return entry.type() == FileEntry.Type.DIRECTORY && exclusions.matches(entry.path(), true);
    }

    /** Returns them in reverse order. */
    List<String> children(String directory) throws IOException {
        String prefix = directory.isEmpty() ? "" : directory + "/";
        List<String> paths = new ArrayList<>();
        try (DirectoryStream<Path> entries = tree.openDirectory(directory)) {
            for (Path entry : entries) {
                paths.add(prefix + FileNames.encode(entry.getFileName()));
            }
        } catch (NoSuchFileException | NotDirectoryException replaced) {
            return List.of();
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        paths.remove(DirectoryState.MARKER);
        paths.removeIf(path -> exclusions.matches(path, false));
        paths.sort(Comparator.reverseOrder());
        return paths;
    }
}
