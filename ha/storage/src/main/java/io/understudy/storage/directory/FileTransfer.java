package io.understudy.storage.directory;

import io.understudy.cluster.tls.NativeCrypto;
import io.understudy.storage.directory.ContentReader.ChunkConsumer;
import io.understudy.storage.directory.ContentReader.Range;
import io.understudy.storage.directory.FileConnection.Message;
import io.understudy.storage.directory.FileEntry.Type;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Sends the content of files in one round: nothing if the standby has it, the rest if the standby
 * has its beginning, and otherwise all of it.
 *
 * <p>What is sent was the file's content at one moment. For a file at rest, its times show that. A
 * busy file is read up to its end, and then again: if those bytes are the same, they were the whole
 * file when its end was reached, however it has grown since.
 */
final class FileTransfer implements Closeable {

    /** A file that grows faster than it is read is cut off so far beyond its size. */
    private static final long MOST_GROWTH = 64L << 20;

    private static final int CHUNKS_PER_FLUSH = 256;

    /**
     * @param entry with the size and checksum that the standby has after this round
     * @param equal whether the standby had that content, so that nothing was sent
     */
    record Sent(FileEntry entry, boolean equal) {}

    /** Decides whether the standby keeps the bytes that were sent. */
    private interface Check {
        boolean isValid(Range sent) throws IOException;
    }

    private final FileTree tree;
    private final FileConnection connection;
    private final ContentReader contents;
    private final MessageDigest whole = NativeCrypto.sha256();
    private FileSnapshot snapshot;
    private long emptyChunks;

    FileTransfer(FileTree tree, FileConnection connection) {
        this.tree = tree;
        this.connection = connection;
        this.contents = new ContentReader(tree);
    }

    /**
     * Returns empty if the file changed, other than by growing, while it was read.
     *
     * @param busy whether it may change without a change of its times
     */
    Optional<Sent> send(FileEntry entry, Optional<FileEntry> remote, boolean busy)
            throws IOException {
        try (FileChannel file = tree.openFile(entry.path())) {
            // From here on, a busy file may be renamed or replaced.
            if (busy && tree.stat(entry.path()).filter(entry::isSameFile).isEmpty()) {
                return Optional.empty();
            }
            if (remote.isPresent() && mayBeginWith(entry, remote.get())) {
                long start = remote.get().attributes().size();
                Range rest =
                        busy
                                ? contents.read(
                                        file,
                                        start,
                                        limit(entry),
                                        (chunk, length) -> connection.keepAlive())
                                : new Range(entry.attributes().size(), "");
                FileEntry sized = entry.withSize(rest.end());
                if (mayBeginWith(sized, remote.get()) && beginsWith(file, remote.get())) {
                    return sendRest(
                            file,
                            sized,
                            remote.get(),
                            sent ->
                                    busy
                                            ? sent.equals(rest) && hasKeptAccess(entry)
                                            : isAtRest(entry, sent));
                }
            }
            return sendWhole(file, entry, busy);
        }
    }

    private boolean mayBeginWith(FileEntry entry, FileEntry remote) {
        long size = entry.attributes().size();
        long known = remote.attributes().size();
        return remote.type() == Type.FILE && (known == size || (known > 0 && known < size));
    }

    /** Leaves the beginning in {@link #whole}. */
    private boolean beginsWith(FileChannel file, FileEntry remote) throws IOException {
        whole.reset();
        contents.scan(
                file,
                0,
                remote.attributes().size(),
                (chunk, length) -> {
                    connection.keepAlive();
                    whole.update(chunk, 0, length);
                });
        try {
            return ContentReader.checksum((MessageDigest) whole.clone()).equals(remote.content());
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException("the JDK's and Conscrypt's SHA-256 can be cloned", e);
        }
    }

    private Optional<Sent> sendRest(
            FileChannel file, FileEntry entry, FileEntry remote, Check check) throws IOException {
        long start = remote.attributes().size();
        long end = entry.attributes().size();
        if (end == start) {
            return Optional.of(new Sent(entry.withContent(remote.content(), 0), true));
        }
        connection.write(Message.APPEND, entry);
        connection.out().writeLong(start);
        connection.out().writeUTF(remote.content());
        if (sendChunks(file, start, end, (chunk, length) -> whole.update(chunk, 0, length), check)
                .isEmpty()) {
            return Optional.empty();
        }
        String checksum = ContentReader.checksum(whole);
        connection.out().writeUTF(checksum);
        return Optional.of(new Sent(entry.withContent(checksum, 0), false));
    }

    private Optional<Sent> sendWhole(FileChannel file, FileEntry entry, boolean busy)
            throws IOException {
        if (!busy) {
            return sendFile(file, entry, entry.attributes().size(), sent -> isAtRest(entry, sent));
        }
        if (!snapshot().hasRoomFor(limit(entry))) {
            return sendFile(
                    file,
                    entry,
                    limit(entry),
                    sent ->
                            sent.equals(
                                            contents.read(
                                                    file,
                                                    0,
                                                    sent.end(),
                                                    (chunk, length) -> emptyChunk()))
                                    && hasKeptAccess(entry));
        }
        OptionalLong size = snapshot.take(file, limit(entry));
        return size.isEmpty()
                ? Optional.empty()
                : sendFile(
                        snapshot.channel(), entry, size.getAsLong(), sent -> hasKeptAccess(entry));
    }

    /** The standby uses the size in the message only to check its free space. */
    private Optional<Sent> sendFile(FileChannel file, FileEntry entry, long limit, Check check)
            throws IOException {
        connection.write(Message.FILE, entry);
        return sendChunks(file, 0, limit, (chunk, length) -> {}, check)
                .map(
                        sent ->
                                new Sent(
                                        entry.withSize(sent.end()).withContent(sent.checksum(), 0),
                                        false));
    }

    /** Returns empty if the standby was told to discard the bytes. */
    private Optional<Range> sendChunks(
            FileChannel file, long start, long limit, ChunkConsumer also, Check check)
            throws IOException {
        Range sent =
                contents.read(
                        file,
                        start,
                        limit,
                        (chunk, length) -> {
                            connection.progress();
                            connection.out().writeInt(length);
                            connection.out().write(chunk, 0, length);
                            also.accept(chunk, length);
                        });
        boolean valid;
        try {
            valid = check.isValid(sent);
        } catch (FileSystemException e) {
            endChunks("");
            throw e;
        }
        endChunks(valid ? sent.checksum() : "");
        return valid ? Optional.of(sent) : Optional.empty();
    }

    static long limit(FileEntry busy) {
        return busy.attributes().size() + MOST_GROWTH;
    }

    private boolean isAtRest(FileEntry entry, Range sent) throws IOException {
        return sent.end() == entry.attributes().size()
                && tree.stat(entry.path()).filter(entry::isUnchangedSince).isPresent();
    }

    /** Data written after access was withdrawn must not arrive with the old permissions. */
    private boolean hasKeptAccess(FileEntry entry) throws IOException {
        return tree.stat(entry.path())
                .filter(entry::hasInodeOf)
                .map(entry::hasAccessOf)
                .orElse(true);
    }

    /** Keeps the connection alive in the middle of a file. */
    private void emptyChunk() throws IOException {
        connection.progress();
        connection.out().writeInt(0);
        if (++emptyChunks % CHUNKS_PER_FLUSH == 0) {
            connection.out().flush();
        }
    }

    private void endChunks(String checksum) throws IOException {
        connection.out().writeInt(-1);
        connection.out().writeUTF(checksum);
    }

    private FileSnapshot snapshot() throws IOException {
        if (snapshot == null) {
            snapshot =
                    new FileSnapshot(
                            tree.resolve(tree.own(DirectoryState.STAGING) + "/snapshot"),
                            connection::keepAlive);
        }
        return snapshot;
    }

    @Override
    public void close() throws IOException {
        if (snapshot != null) {
            snapshot.close();
        }
    }
}
