package io.understudy.backup.api;

import io.understudy.core.instance.InstanceName;
import java.util.List;
import java.util.Optional;

/**
 * The request of an operator.
 *
 * @param kind what to do
 * @param instance with the databases of which instance
 * @param databases which of them; empty: all that are configured for it
 * @param set which set to use; empty: the newest good one
 * @param replaceOwn whether a database may be replaced that holds changes of its own node; it is
 *     kept as the previous one
 * @param by who asked
 */
public record CopyRequest(
        Kind kind,
        InstanceName instance,
        List<String> databases,
        Optional<String> set,
        boolean replaceOwn,
        String by) {

    /** Copies the list. */
    public CopyRequest {
        databases = List.copyOf(databases);
    }

    /** The kinds of request. */
    public enum Kind {
        /** Back up now, where the instance is served; transfer and restore follow as configured. */
        BACKUP,
        /** Restore a set that is kept here; only where the instance is not served. */
        RESTORE,
        /** Load a set into a scratch database, count and check it, and drop that again. */
        DRILL,
        /** Make the database live again that the last restore replaced. */
        BACK
    }
}
