package io.understudy.backup.cluster;

import io.understudy.backup.repository.DirectoryRepository;
import io.understudy.backup.repository.LogPiece;
import io.understudy.backup.repository.Repository;
import io.understudy.backup.repository.RepositoryIndex;
import io.understudy.os.files.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;

/**
 * Keeps the log that this node has recently uploaded, for a recovery while the off-site target is
 * away. A failure here fails no upload. Changed by the thread that uploads logs.
 */
final class LocalLogCopy {
    /** Reaches back to the last archive of a weekly schedule. */
    static final Duration MAX_AGE = Duration.ofDays(8);

    private static final System.Logger LOG = System.getLogger(LocalLogCopy.class.getName());
    private static final long MAX_BYTES = 4L << 30;
    private static final int FREE_SPACE_DIVISOR = 10;

    private final DirectoryRepository repository;
    private final Queue<LogPiece> pieces =
            new PriorityQueue<>(Comparator.comparing(LogPiece::time));
    private long bytes;
    private boolean loaded;

    LocalLogCopy(Path directory) {
        repository = new DirectoryRepository(directory);
    }

    Repository repository() {
        return repository;
    }

    void add(LogPiece piece, Path content) {
        try {
            load();
            Files.createDirectories(repository.root(), PrivateFiles.NEW_DIRECTORY);
            count(piece);
            repository.put(piece.name(), content, written -> {});
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "saved log is not kept on this node: {0}",
                    e.getMessage());
        }
    }

    /** Deletes the pieces before a time, and the oldest ones that the disk has no room for. */
    void expire(Instant before) {
        try {
            load();
            while (!pieces.isEmpty()
                    && (pieces.element().time().isBefore(before)
                            || bytes
                                    > Math.min(
                                            MAX_BYTES,
                                            repository.root().toFile().getUsableSpace()
                                                    / FREE_SPACE_DIVISOR))) {
                repository.delete(List.of(pieces.element().name()));
                bytes -= pieces.remove().bytes();
            }
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "old log cannot be deleted on this node: {0}",
                    e.getMessage());
        }
    }

    private void load() throws IOException {
        if (!loaded && Files.isDirectory(repository.root())) {
            RepositoryIndex index = repository.index();
            repository.delete(index.remains().keySet());
            index.pieces().forEach(this::count);
        }
        loaded = true;
    }

    private void count(LogPiece piece) {
        pieces.add(piece);
        bytes += piece.bytes();
    }
}
