package io.understudy.storage.replica;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;

/**
 * Makes copies of a database that Understudy runs, each of which is whole by itself: for another
 * day, as replication brings a mistake to both nodes at once. Methods block; the live copies go on
 * meanwhile and are not changed.
 */
public interface BaseBackups {

    /** Returns the engine's major version. */
    String version();

    /** Returns how much this node's live copy takes on the disk; 0 without one. */
    long bytes() throws IOException;

    /**
     * Writes a copy of this running primary, as it is when the writing ends.
     *
     * @throws DatabaseException if this is no running primary, or nobody reads to the end
     */
    void copy(OutputStream out) throws DatabaseException, InterruptedException;

    /** Returns the tables of this running primary whose rows a copy lacks. */
    default List<String> uncopiedTables() throws DatabaseException {
        return List.of();
    }

    /**
     * Unpacks a copy, brings it to the moment at which it ended and reads every row of it. Leaves
     * it with a script that starts it by itself, {@code start-by-hand.sh}.
     *
     * @param copy from {@link #copy}, on this node or the other
     * @param root an empty directory
     * @throws DatabaseException if anything of it cannot be read: then it is to be thrown away
     */
    void unpack(InputStream copy, Path root) throws DatabaseException, InterruptedException;
}
