package io.understudy.backup.archive;

import java.io.Closeable;
import java.io.IOException;

/** The content of an archive, which a restore reads once. */
public interface ArchiveContent extends Closeable {
    BackupManifest manifest();

    /** Hands the stores and the logs to a visitor. */
    void read(ArchiveReader.Visitor visitor) throws IOException;
}
