package io.understudy.node.files;

import io.understudy.cluster.tls.NativeCrypto;
import io.understudy.node.files.ContentReader.ChunkConsumer;
import io.understudy.node.files.ContentReader.Range;
import io.understudy.node.files.FileConnection.Message;
import io.understudy.node.files.FileEntry.Type;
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

    /**
     * @param entry with the size and checksum that the standby has after this round
     * @param equal whether the standby had that content, so that nothing was sent
     */
    record Sent(FileEntry entry, boolean equal) {}

    /**
     * Where a file ends.
     *
     * @param checksum of a busy file's bytes from some position up to there; empty for a snapshot
     */
    private record End(long size, boolean busy, Optional<String> checksum) {}

    private final FileTree tree;
    private final FileConnection connection;
    private final ContentReader contents;
    private final MessageDigest whole = NativeCrypto.sha256();
    private FileSnapshot snapshot;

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
                End end = findEnd(file, entry, remote.get().attributes().size(), busy);
                if (mayBeginWith(entry.withSize(end.size()), remote.get())
                        && beginsWith(file, remote.get())) {
                    return sendRest(file, entry, remote.get(), end);
                }
            }
            return sendWhole(file, entry, busy);
        }
    }

    private boolean mayBeginWith(FileEntry entry, FileEntry remote) {
        long size = entry.attributes().size();
        long known = remote.attributes().size();
        return remote.type() == Type.FILE
                && (known == size || (known > 0 && known < size && connection.isExtended()));
    }

    private End findEnd(FileChannel file, FileEntry entry, long start, boolean busy)
            throws IOException {
        long size = entry.attributes().size();
        if (!busy) {
            return new End(size, false, Optional.empty());
        }
        Range read =
                contents.read(
                        file, start, size + MOST_GROWTH, (chunk, length) -> connection.keepAlive());
        return new End(read.end(), true, Optional.of(read.checksum()));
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

    private Optional<Sent> sendRest(FileChannel file, FileEntry entry, FileEntry remote, End end)
            throws IOException {
        long start = remote.attributes().size();
        FileEntry sized = entry.withSize(end.size());
        if (end.size() == start) {
            return Optional.of(new Sent(sized.withContent(remote.content(), 0), true));
        }
        connection.write(Message.APPEND, sized);
        connection.out().writeLong(start);
        connection.out().writeUTF(remote.content());
        if (sendChunks(file, entry, start, end, (chunk, length) -> whole.update(chunk, 0, length))
                .isEmpty()) {
            return Optional.empty();
        }
        String checksum = ContentReader.checksum(whole);
        connection.out().writeUTF(checksum);
        return Optional.of(new Sent(sized.withContent(checksum, 0), false));
    }

    private Optional<Sent> sendWhole(FileChannel file, FileEntry entry, boolean busy)
            throws IOException {
        long limit = entry.attributes().size() + MOST_GROWTH;
        if (!busy || !snapshot().hasRoomFor(limit)) {
            return sendFile(file, entry, findEnd(file, entry, 0, busy));
        }
        OptionalLong size = snapshot.take(file, limit);
        return size.isEmpty()
                ? Optional.empty()
                : sendFile(
                        snapshot.channel(),
                        entry,
                        new End(size.getAsLong(), true, Optional.empty()));
    }

    private Optional<Sent> sendFile(FileChannel file, FileEntry entry, End end) throws IOException {
        FileEntry sized = entry.withSize(end.size());
        connection.write(Message.FILE, sized);
        return sendChunks(file, entry, 0, end, (chunk, length) -> {})
                .map(checksum -> new Sent(sized.withContent(checksum, 0), false));
    }

    /** Returns the checksum of the bytes sent; empty if the standby was told to discard them. */
    private Optional<String> sendChunks(
            FileChannel file, FileEntry entry, long start, End end, ChunkConsumer also)
            throws IOException {
        Optional<String> checksum;
        try {
            Range sent =
                    contents.read(
                            file,
                            start,
                            end.size(),
                            (chunk, length) -> {
                                connection.progress();
                                connection.out().writeInt(length);
                                connection.out().write(chunk, 0, length);
                                also.accept(chunk, length);
                            });
            checksum = isValid(entry, end, sent) ? Optional.of(sent.checksum()) : Optional.empty();
        } catch (FileSystemException e) {
            endChunks("");
            throw e;
        }
        endChunks(checksum.orElse(""));
        return checksum;
    }

    private boolean isValid(FileEntry entry, End end, Range sent) throws IOException {
        Optional<FileEntry> now = tree.stat(entry.path());
        if (!end.busy()) {
            return sent.end() == end.size() && now.filter(entry::isUnchangedSince).isPresent();
        }
        // What was written after access was withdrawn must not arrive with the old permissions.
        boolean accessChanged =
                now.filter(entry::hasInodeOf).filter(one -> !entry.hasAccessOf(one)).isPresent();
        return !accessChanged
                && sent.end() == end.size()
                && end.checksum().map(sent.checksum()::equals).orElse(true);
    }

    private void endChunks(String checksum) throws IOException {
        connection.out().writeInt(-1);
        connection.out().writeUTF(checksum);
    }

    private FileSnapshot snapshot() throws IOException {
        if (snapshot == null) {
            snapshot = new FileSnapshot(tree, connection);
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
