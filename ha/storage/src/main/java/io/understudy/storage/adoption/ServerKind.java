package io.understudy.storage.adoption;

import io.understudy.core.config.database.Adoption;
import io.understudy.core.config.database.DatabaseConfiguration;
import java.io.IOException;
import java.nio.file.Path;

/** What the adoption of a site's own server needs to know about its engine. */
public interface ServerKind {

    /**
     * Completes the group file's keys from the distribution's layout.
     *
     * @param data the data directory, without symbolic links
     */
    ServerLayout locate(Adoption adoption, Path data) throws IOException;

    /** Checks a server without changing it. An IOException ends the checks, and is a problem. */
    void inspect(Inspection inspection, DatabaseConfiguration database)
            throws IOException, InterruptedException;

    /** Returns the signal for a fast, orderly stop, without the prefix SIG. */
    String stopSignal();
}
