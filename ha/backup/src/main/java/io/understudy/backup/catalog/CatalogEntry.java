package io.understudy.backup.catalog;

import io.understudy.core.copy.Retention;
import java.time.Instant;

/**
 * One backup in a {@link BackupLocation}. It is read from the files, and stored nowhere else.
 *
 * @param store the backups of one store count together for retention
 * @param path on the node that has it
 */
public record CatalogEntry(
        String id,
        String store,
        String node,
        String path,
        Instant taken,
        long bytes,
        Retention.Outcome verification) {}
