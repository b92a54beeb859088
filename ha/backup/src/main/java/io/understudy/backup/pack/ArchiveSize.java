package io.understudy.backup.pack;

import io.understudy.backup.archive.ArchiveKey;
import io.understudy.backup.archive.BackupException;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/**
 * The size of an incremental archive's data, compressed.
 *
 * @param totalBytes of all chunks that a restore reads
 * @param addedBytes of the packs that this backup has stored
 */
public record ArchiveSize(long totalBytes, long addedBytes) {
    /** Reads the start of an archive; empty unless it is incremental and has a valid header. */
    public static Optional<ArchiveSize> read(InputStream archive) throws IOException {
        DataInputStream in = new DataInputStream(archive);
        try {
            return ArchiveKey.isIncremental(in.readNBytes(ArchiveKey.HEADER_BYTES))
                    ? Optional.of(new ArchiveSize(in.readLong(), in.readLong()))
                    : Optional.empty();
        } catch (BackupException | EOFException damaged) {
            return Optional.empty();
        }
    }
}
