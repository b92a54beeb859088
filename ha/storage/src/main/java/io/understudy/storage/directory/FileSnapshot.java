package io.understudy.storage.directory;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;

/**
 * A temporary copy of a file that is being written. The copy is corrected until one pass finds it
 * equal, so the file must rest only for a comparison in memory, and not while it is sent.
 */
final class FileSnapshot implements Closeable {

    private static final long LARGEST_FILE = 256L << 20;

    /** Limits the passes over a file that never rests. */
    private static final long MOST_BYTES = 256L << 20;

    private static final int MOST_PASSES = 20;

    private final KeepAlive connection;
    private final FileStore store;
    private final Path path;
    private final FileChannel copy;
    private final ByteBuffer current = ByteBuffer.allocate(ContentReader.CHUNK_BYTES);
    private final ByteBuffer earlier = ByteBuffer.allocate(ContentReader.CHUNK_BYTES);

    /** Where a pass found the end, and whether what the previous pass had read is still there. */
    private record Pass(long end, boolean equal) {}

    /** Is called before each pass. */
    interface KeepAlive {
        void keepAlive() throws IOException;
    }

    FileSnapshot(Path path, KeepAlive connection) throws IOException {
        this.connection = connection;
        this.path = path;
        this.store = Files.getFileStore(path.getParent());
        this.copy = FileChannel.open(path, CREATE, READ, WRITE, DELETE_ON_CLOSE, NOFOLLOW_LINKS);
    }

    boolean hasRoomFor(long bytes) throws IOException {
        return bytes <= LARGEST_FILE && bytes + StagingArea.RESERVE_BYTES <= store.getUsableSpace();
    }

    /**
     * Copies at most {@code limit} bytes to the start of {@link #channel}.
     *
     * @return how many bytes there are the file as it once was; empty if it never rested
     */
    OptionalLong take(FileChannel file, long limit) throws IOException {
        long length = pass(file, 0, limit).end();
        long bytes = 0;
        for (int passes = 0; passes < MOST_PASSES && bytes < MOST_BYTES; passes++) {
            Pass pass = pass(file, length, limit);
            if (pass.equal()) {
                return OptionalLong.of(length);
            }
            length = pass.end();
            bytes += length;
        }
        return OptionalLong.empty();
    }

    FileChannel channel() {
        return copy;
    }

    private Pass pass(FileChannel file, long copied, long limit) throws IOException {
        connection.keepAlive();
        long end = 0;
        boolean equal = true;
        boolean more = true;
        while (more && end < limit) {
            more = ContentReader.readChunk(file, end, limit, current);
            int length = current.limit();
            int known = (int) Math.max(0, Math.min(length, copied - end));
            ContentReader.readChunk(copy, end, end + known, earlier);
            boolean same = earlier.equals(current.slice(0, known));
            if (!same || known < length) {
                write(end);
            }
            equal &= same;
            end += length;
        }
        return new Pass(end, equal && end >= copied);
    }

    private void write(long position) throws IOException {
        try {
            while (current.hasRemaining()) {
                copy.write(current, position + current.position());
            }
        } catch (IOException e) {
            throw new FileSystemException(path.toString(), null, e.getMessage());
        }
    }

    @Override
    public void close() throws IOException {
        copy.close();
    }
}
