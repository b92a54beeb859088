package io.understudy.storage.directory;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import io.understudy.cluster.tls.NativeCrypto;
import io.understudy.os.files.DurableFile;
import io.understudy.os.threads.Threads;
import io.understudy.text.PhrasedIOException;
import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;

/**
 * Holds incoming entries until they are complete and on disk. Files are synced in batches and in
 * parallel, so that the file system can combine their journal commits.
 */
final class StagingArea implements Closeable {

    private static final int SYNC_THREADS = 16;

    /** Limits unwritten data, behind which the syncs of ledger and databases would wait. */
    static final long UNSYNCED_BYTES = 16L << 20;

    /** Left free for the ledger and the databases, which may share the file system. */
    static final long RESERVE_BYTES = 256L << 20;

    private final FileTree tree;
    private final FileConnection connection;
    private final FileStore store;
    private final byte[] chunk = new byte[ContentReader.CHUNK_BYTES];
    private final MessageDigest digest = NativeCrypto.sha256();
    private final List<FileChannel> unsynced = new ArrayList<>();
    private final ExecutorService syncers = Threads.blocking("understudy-files-sync", SYNC_THREADS);
    private long unsyncedBytes;
    private long count;

    /** A staged entry, and its path relative to the root. */
    record Staged(FileEntry entry, String path) {}

    StagingArea(FileTree tree, FileConnection connection) throws IOException {
        this.tree = tree;
        this.connection = connection;
        this.store = Files.getFileStore(tree.resolve(tree.own(DirectoryState.STAGING)));
    }

    /** Removes what an interrupted round has left. */
    static void clear(FileTree tree) throws IOException {
        try (DirectoryStream<Path> entries = tree.openDirectory(tree.own(DirectoryState.STAGING))) {
            for (Path entry : entries) {
                Files.delete(entry);
            }
        }
    }

    /** Creates a directory or link. */
    Staged create(FileEntry entry) throws IOException {
        String path = nextPath();
        if (entry.type() == FileEntry.Type.LINK) {
            Files.createSymbolicLink(tree.resolve(path), FileNames.decode(entry.content()));
        } else {
            Files.createDirectory(tree.resolve(path));
        }
        tree.setAttributes(path, entry);
        return new Staged(entry, path);
    }

    /** Receives a file; empty if the sender discards it. */
    Optional<Staged> receive(FileEntry entry, long nowMillis) throws IOException {
        Optional<Staged> staged =
                receiveContent(entry.withContent("", nowMillis), entry.attributes().size());
        if (staged.isPresent()) {
            tree.setAttributes(staged.get().path(), entry);
        }
        return staged;
    }

    /** Receives so many bytes for an entry, without its attributes. */
    Optional<Staged> receiveContent(FileEntry entry, long bytes) throws IOException {
        requireRoom(entry.path(), bytes);
        String path = nextPath();
        FileChannel file = FileChannel.open(tree.resolve(path), CREATE_NEW, WRITE);
        unsynced.add(file);
        String actual = copyChunks(file);
        String expected = connection.in().readUTF();
        if (expected.isEmpty()) {
            unsynced.remove(file);
            file.close();
            Files.delete(tree.resolve(path));
            return Optional.empty();
        }
        if (!expected.equals(actual)) {
            throw new PhrasedIOException("files.wrong-checksum", tree.display(entry.path()));
        }
        return Optional.of(new Staged(entry.withContent(actual, entry.checkedMillis()), path));
    }

    /** Copies the content of a file of the tree, and returns the path of the copy. */
    String copy(String path) throws IOException {
        String copy = nextPath();
        try (FileChannel source = tree.openFile(path);
                FileChannel target = FileChannel.open(tree.resolve(copy), CREATE_NEW, WRITE)) {
            requireRoom(path, source.size());
            while (source.transferTo(target.position(), UNSYNCED_BYTES, target) > 0) {
                target.force(false);
                connection.keepAlive();
            }
        }
        return copy;
    }

    void requireRoom(String path, long bytes) throws IOException {
        if (bytes + RESERVE_BYTES > store.getUsableSpace()) {
            throw new PhrasedIOException(
                    "heard.files-no-space",
                    tree.display(path),
                    RESERVE_BYTES >> 20,
                    tree.display(tree.own(RemovedFiles.DELETED)));
        }
    }

    private String copyChunks(FileChannel file) throws IOException {
        digest.reset();
        long written = 0;
        for (int length = connection.in().readInt();
                length >= 0;
                length = connection.in().readInt()) {
            connection.progress();
            connection.in().readFully(chunk, 0, length);
            digest.update(chunk, 0, length);
            ByteBuffer bytes = ByteBuffer.wrap(chunk, 0, length);
            while (bytes.hasRemaining()) {
                file.write(bytes);
            }
            written += length;
            unsyncedBytes += length;
            if (written >= UNSYNCED_BYTES) {
                file.force(false);
                written = 0;
            }
        }
        return ContentReader.checksum(digest);
    }

    /** Returns whether enough was received to sync it. */
    boolean isFull() {
        return unsyncedBytes >= UNSYNCED_BYTES;
    }

    /** Writes the received files to disk. */
    void syncFiles() throws IOException {
        inParallel(unsynced, file -> file.force(true));
        closeFiles();
    }

    /** Makes the renames in these directories durable. */
    void syncDirectories(Collection<Path> directories) throws IOException {
        inParallel(directories, DurableFile::syncDirectory);
    }

    private interface Sync<T> {
        void apply(T target) throws IOException;
    }

    private <T> void inParallel(Collection<T> targets, Sync<T> sync) throws IOException {
        List<Callable<T>> tasks = new ArrayList<>();
        for (T target : targets) {
            tasks.add(
                    () -> {
                        sync.apply(target);
                        return target;
                    });
        }
        try {
            for (Future<T> done : syncers.invokeAll(tasks)) {
                done.get();
            }
        } catch (ExecutionException e) {
            throw new IOException(e.getCause().getMessage(), e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the node is stopping");
        }
    }

    private String nextPath() {
        return tree.own(DirectoryState.STAGING) + "/" + count++;
    }

    private void closeFiles() throws IOException {
        for (FileChannel file : unsynced) {
            file.close();
        }
        unsynced.clear();
        unsyncedBytes = 0;
    }

    @Override
    public void close() throws IOException {
        syncers.shutdown();
        closeFiles();
        clear(tree);
    }
}
