package io.understudy.storage.replica;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;

/** The backups of the bundled engine, which a node also unpacks for {@code copies: true}. */
public interface BundledBackups extends BaseBackups {
    /** Returns the engine's major version. */
    String version();

    /** Returns how much this node's live copy takes on the disk; 0 without one. */
    long bytes() throws IOException;

    /**
     * Unpacks a backup, recovers it and reads every row. Leaves it with a script that starts it,
     * {@code start-by-hand.sh}.
     *
     * @param copy from {@link #copy}, on this node or the other
     * @param root an empty directory
     * @throws DatabaseException if anything of it cannot be read: then it is to be thrown away
     */
    void unpack(InputStream copy, Path root) throws DatabaseException, InterruptedException;
}
