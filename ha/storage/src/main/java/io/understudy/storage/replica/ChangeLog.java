package io.understudy.storage.replica;

import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The log of a replicated database, for point-in-time recovery. A position is an opaque text that
 * means the same on both nodes, so a new primary continues where the former one stopped.
 */
public interface ChangeLog {
    /** About this much is read at a time. */
    long PIECE_BYTES = 64L << 20;

    /**
     * The end of a piece.
     *
     * @param complete whether it has everything that was committed before the call
     */
    record End(String position, boolean complete) {}

    /** The log after a position is gone, or this copy has another history. */
    final class GapException extends DatabaseException {
        private static final long serialVersionUID = 1;

        public GapException(DatabasePlace place) {
            super(Phrase.of("storage.log-gap", place));
        }
    }

    /** Returns the present end of this primary's log. */
    String position() throws DatabaseException, InterruptedException;

    /** Writes a piece of this primary's log, for {@code RestoredCopy.addLog}. */
    End read(String from, OutputStream out) throws DatabaseException, InterruptedException;

    /**
     * Keeps the log after a position, on a primary or a standby, and lets earlier log go. Gives up
     * all of it when that endangers the disk.
     *
     * @return false if this copy does not have the position, or not yet; then nothing is changed
     */
    boolean hold(String position) throws DatabaseException;

    /** Stops keeping log. */
    void release() throws DatabaseException;

    /** Returns whether so much log may be kept on the file system of {@code data}. */
    static boolean mayHold(long bytes, Path data) throws IOException {
        FileStore disk = Files.getFileStore(data);
        long reserve = Math.max(512L << 20, Math.min(disk.getTotalSpace() / 10, 8L << 30));
        return bytes <= PIECE_BYTES || (bytes <= 4L << 30 && disk.getUsableSpace() > reserve);
    }
}
