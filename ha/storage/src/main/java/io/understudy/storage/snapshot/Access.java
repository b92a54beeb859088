package io.understudy.storage.snapshot;

import io.understudy.text.Phrase;
import io.understudy.text.Phrased;
import java.nio.file.Path;

/**
 * How a cold database is reached from its own node.
 *
 * @param database its name
 * @param host where its engine listens; for H2 the directory with its file
 * @param port the engine's TCP port; 0 without one
 * @param user who reads it, and makes, renames and drops databases beside it
 * @param password the user's; may be empty
 * @param scratch a directory that only this node's account reads, for what client programs must
 *     find in a file; nothing in it outlives the use
 */
public record Access(
        String database, String host, int port, String user, String password, Path scratch)
        implements Phrased {

    /** Without the password. */
    @Override
    public String toString() {
        return phrase().toString();
    }

    @Override
    public Phrase phrase() {
        return Phrase.of("storage.database-at", database, host, (port == 0 ? "" : ":" + port));
    }
}
