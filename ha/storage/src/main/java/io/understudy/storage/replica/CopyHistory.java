package io.understudy.storage.replica;

import java.io.IOException;
import java.util.Optional;

/**
 * Compares the logs of the two copies of a database, to find one that was set back, as by a
 * snapshot of its host. It reads files only, so the server need not run.
 */
public interface CopyHistory {

    /**
     * Returns the newest position that the other copy is known to have had: the last that this
     * replica received from it, or the last that it confirmed to this primary. A primary's unsent
     * log does not count.
     */
    Optional<String> sharedPosition() throws IOException;

    /**
     * Returns whether this copy has certainly lost the other's {@link #sharedPosition}. A copy that
     * Understudy has restored, or one of another database, has not.
     */
    boolean lacks(String position) throws IOException;
}
