package io.understudy.storage.directory;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.understudy.os.files.DurableFile;
import io.understudy.storage.directory.FileEntry.Type;
import io.understudy.storage.directory.StagingArea.Staged;
import io.understudy.text.PhrasedIOException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.Lock;

/**
 * Applies a round's changes, which arrive in path order, to the standby's tree and index. Content
 * that was not replicated is set aside instead of being overwritten or deleted.
 */
final class TreeUpdater implements Closeable {

    private static final int MOST_UNSYNCED_DIRECTORIES = 256;

    private final DirectoryState state;
    private final FileTree tree;
    private final FileConnection connection;
    private final Lock writeLock;
    private final RemovedFiles removed;
    private final StagingArea staging;
    private final IndexReader index;
    private final IndexWriter next;
    private final IndexWriter deletions;
    private final Set<Path> unsynced = new HashSet<>();

    /**
     * @param writeLock held for each change, which is made only while the connection is open
     */
    TreeUpdater(
            DirectoryState state,
            FileTree tree,
            FileConnection connection,
            Lock writeLock,
            RemovedFiles removed,
            StagingArea staging)
            throws IOException {
        this.state = state;
        this.tree = tree;
        this.connection = connection;
        this.writeLock = writeLock;
        this.removed = removed;
        this.staging = staging;
        this.next = new IndexWriter(state.nextIndex());
        this.deletions = new IndexWriter(state.scratch());
        this.index = new IndexReader(state.index());
    }

    /** Moves a staged entry into place. */
    void install(Staged staged) throws IOException {
        FileEntry entry = staged.entry();
        String path = entry.path();
        Optional<FileEntry> previous = advanceTo(path);
        change(
                path,
                () -> {
                    clear(entry, previous);
                    tree.rename(staged.path(), path);
                });
        record(entry);
    }

    private void clear(FileEntry entry, Optional<FileEntry> previous) throws IOException {
        String path = entry.path();
        if (!Files.exists(tree.resolve(path), NOFOLLOW_LINKS)) {
            return;
        }
        if (!isDisposable(path, previous)) {
            removed.setAside(path);
        } else if (entry.type() == Type.DIRECTORY) {
            removed.delete(path);
        }
    }

    void setAttributes(FileEntry entry) throws IOException {
        String path = entry.path();
        FileEntry previous = requireAsIndexed(path);
        if (entry.type() == Type.FILE && tree.hasHardLinks(path)) {
            replace(staging.copy(path), entry);
        } else {
            change(
                    path,
                    () -> {
                        tree.openDirectory(FileNames.parent(path)).close();
                        tree.setAttributes(path, entry);
                    });
            if (entry.type() != Type.LINK) {
                unsynced.add(tree.resolve(path));
            }
        }
        record(entry.withContentOf(previous));
    }

    /**
     * Extends a file by staged bytes.
     *
     * @param beginning the checksum that the file must have
     */
    void append(FileEntry entry, String beginning, String rest) throws IOException {
        String path = entry.path();
        FileEntry previous = requireAsIndexed(path);
        if (previous.type() != Type.FILE || !previous.content().equals(beginning)) {
            throw changedHere(path);
        }
        staging.requireRoom(path, Files.size(tree.resolve(rest)));
        if (tree.hasHardLinks(path) || !Files.isWritable(tree.resolve(path))) {
            String copy = staging.copy(path);
            try (FileChannel target = tree.openToAppend(copy)) {
                extend(path, target, rest);
            }
            replace(copy, entry);
        } else {
            try (FileChannel target = tree.openToAppend(path)) {
                if (!previous.hasAccessOf(entry)) {
                    change(path, () -> tree.setAttributes(path, entry));
                }
                extend(path, target, rest);
            }
            change(path, () -> tree.setAttributes(path, entry));
            unsynced.add(tree.resolve(path));
        }
        Files.delete(tree.resolve(rest));
        record(entry);
    }

    /** Writes in steps, so that a takeover does not wait for all of a large rest. */
    private void extend(String path, FileChannel target, String rest) throws IOException {
        long step = StagingArea.UNSYNCED_BYTES;
        try (FileChannel source = tree.openFile(rest)) {
            while (source.position() < source.size()) {
                if (source.position() > 0) {
                    target.force(false);
                }
                connection.keepAlive();
                change(
                        path,
                        () ->
                                source.position(
                                        source.position()
                                                + source.transferTo(
                                                        source.position(), step, target)));
            }
        }
    }

    /** Puts a staged copy in the place of its original, whose other names keep the original. */
    private void replace(String copy, FileEntry entry) throws IOException {
        tree.setAttributes(copy, entry);
        DurableFile.syncDirectory(tree.resolve(copy));
        change(entry.path(), () -> tree.rename(copy, entry.path()));
    }

    private FileEntry requireAsIndexed(String path) throws IOException {
        Optional<FileEntry> previous = advanceTo(path);
        if (previous.isEmpty() || !isAsIndexed(path, previous.get())) {
            throw changedHere(path);
        }
        return previous.get();
    }

    /** Notes a deletion for {@link #finish}. */
    void delete(String path) throws IOException {
        Optional<FileEntry> previous = advanceTo(path);
        if (previous.isPresent()) {
            deletions.add(previous.get());
        }
    }

    /** Leaves an entry as it is, without taking it for equal to the active node's. */
    void skip(String path) throws IOException {
        Optional<FileEntry> previous = advanceTo(path);
        if (previous.isPresent()) {
            next.add(previous.get());
        }
    }

    /** Carries out the deletions, and makes the round durable. */
    void finish() throws IOException {
        while (index.hasNext()) {
            next.add(index.next().withReplicated(true));
        }
        deletions.flush();
        deleteNoted();
        sync();
        next.replace(state.index());
    }

    private void deleteNoted() throws IOException {
        Deque<String> directories = new ArrayDeque<>();
        try (IndexReader noted = new IndexReader(state.scratch())) {
            while (noted.hasNext()) {
                connection.keepAlive();
                FileEntry entry = noted.next();
                while (!directories.isEmpty()
                        && !entry.path().startsWith(directories.peek() + "/")) {
                    deleteDirectory(directories.pop());
                }
                if (entry.type() == Type.DIRECTORY) {
                    directories.push(entry.path());
                } else if (exists(entry.path())) {
                    change(entry.path(), () -> deleteFile(entry));
                }
            }
        }
        while (!directories.isEmpty()) {
            deleteDirectory(directories.pop());
        }
    }

    private void deleteFile(FileEntry entry) throws IOException {
        if (isDisposable(entry.path(), Optional.of(entry))) {
            removed.delete(entry.path());
        } else {
            removed.setAside(entry.path());
        }
    }

    private void deleteDirectory(String path) throws IOException {
        if (exists(path)) {
            unsynced.remove(tree.resolve(path));
            change(path, () -> deleteIfEmpty(path));
        }
    }

    private void deleteIfEmpty(String path) throws IOException {
        try (SecureDirectoryStream<Path> parent = tree.openDirectory(FileNames.parent(path))) {
            parent.deleteDirectory(FileNames.lastName(path));
        } catch (DirectoryNotEmptyException | NotDirectoryException e) {
            removed.setAside(path);
        }
    }

    /** An entry is gone too if this round has replaced a directory above it. */
    private boolean exists(String path) {
        return hasParents(path) && Files.exists(tree.resolve(path), NOFOLLOW_LINKS);
    }

    private boolean hasParents(String path) {
        for (String above = FileNames.parent(path);
                !above.isEmpty();
                above = FileNames.parent(above)) {
            if (!Files.isDirectory(tree.resolve(above), NOFOLLOW_LINKS)) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether it is a file or link that was replicated, and not changed here since. */
    private boolean isDisposable(String path, Optional<FileEntry> previous) throws IOException {
        return previous.isPresent()
                && previous.get().replicated()
                && previous.get().type() != Type.DIRECTORY
                && isAsIndexed(path, previous.get());
    }

    private boolean isAsIndexed(String path, FileEntry indexed) throws IOException {
        return tree.stat(path)
                .filter(
                        now ->
                                now.type() == Type.FILE
                                        ? now.isUnchangedSince(indexed)
                                        : now.hasContentOf(indexed))
                .isPresent();
    }

    /** The entries that the round passes over are equal on both nodes. */
    private Optional<FileEntry> advanceTo(String path) throws IOException {
        while (index.hasBefore(path)) {
            next.add(index.next().withReplicated(true));
        }
        return index.find(path);
    }

    private void record(FileEntry entry) throws IOException {
        FileEntry stored = tree.stat(entry.path()).orElseThrow(() -> changedHere(entry.path()));
        next.add(stored.withContentOf(entry).withReplicated(true));
    }

    private interface Change {
        void apply() throws IOException;
    }

    private void change(String path, Change change) throws IOException {
        writeLock.lock();
        try {
            connection.progress();
            change.apply();
        } catch (FileSystemException e) {
            throw e instanceof NoSuchFileException || !hasParents(path) ? changedHere(path) : e;
        } finally {
            writeLock.unlock();
        }
        unsynced.add(tree.resolve(FileNames.parent(path)));
        if (unsynced.size() >= MOST_UNSYNCED_DIRECTORIES) {
            sync();
        }
    }

    private void sync() throws IOException {
        staging.syncDirectories(unsynced);
        unsynced.clear();
    }

    /** Ends the connection; the full round of the next one repairs the difference. */
    private IOException changedHere(String path) {
        return new PhrasedIOException("heard.files-changed-here", tree.display(path));
    }

    @Override
    public void close() throws IOException {
        try (index;
                next;
                deletions) {
            Files.deleteIfExists(state.scratch());
        }
    }
}
