package io.understudy.storage.replica;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;

/**
 * Takes physical backups of a replicated database while it serves. Methods block, and do not change
 * the database.
 */
public interface BaseBackups {

    /**
     * Writes a backup of this running primary, as it is when the writing ends.
     *
     * @throws DatabaseException if this is no running primary, or nobody reads to the end
     */
    void copy(OutputStream out) throws DatabaseException, InterruptedException;

    /**
     * Returns the tables of this running primary whose rows a backup lacks, after converting those
     * that it can.
     */
    default List<String> uncopiedTables() throws DatabaseException {
        return List.of();
    }

    /** Returns the log that continues a backup; empty if the engine offers none. */
    default Optional<ChangeLog> changeLog() {
        return Optional.empty();
    }

    /** Returns the relations in which the last backup of this copy found damaged pages. */
    default Optional<String> damage() throws IOException {
        return Optional.empty();
    }

    /** Returns whether the engine could have checksums for its pages, and has none. */
    default boolean lacksChecksums() throws DatabaseException {
        return false;
    }
}
