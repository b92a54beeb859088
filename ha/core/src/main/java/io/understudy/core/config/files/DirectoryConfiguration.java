package io.understudy.core.config.files;

import java.time.Duration;
import java.util.List;

/**
 * A directory that is replicated from the active node to the standby.
 *
 * @param path normalised; absolute, or relative to the node's data directory
 * @param maxLag how old the standby's files may be for it to take over automatically
 * @param exclude what is not replicated
 */
public record DirectoryConfiguration(String path, Duration maxLag, List<ExcludePattern> exclude) {

    /** Precedes the path where a directory is listed beside databases; none has such a name. */
    public static final String STORE_PREFIX = "files:";

    /** Returns whether the two are the same directory, or one contains the other. */
    public boolean overlaps(DirectoryConfiguration other) {
        String own = path + "/";
        String others = other.path + "/";
        return own.startsWith(others) || others.startsWith(own);
    }
}
