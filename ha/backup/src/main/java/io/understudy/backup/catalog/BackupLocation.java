package io.understudy.backup.catalog;

import io.understudy.core.copy.Retention;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A place where backups lie: a directory of this node, the other node, or off site. Methods block.
 */
public interface BackupLocation {

    /** Returns the complete backups of this cluster. */
    List<CatalogEntry> list() throws IOException;

    void delete(CatalogEntry backup) throws IOException;

    /**
     * Deletes what a retention does not keep, the oldest first.
     *
     * @param latest the backup that was just made: it counts as the newest even if the clock was
     *     set back, and only its store is pruned; empty to prune all stores
     */
    default void prune(Retention retention, Instant now, Optional<String> latest)
            throws IOException {
        List<CatalogEntry> all = list();
        Optional<String> store =
                all.stream()
                        .filter(entry -> latest.equals(Optional.of(entry.id())))
                        .map(CatalogEntry::store)
                        .findAny();
        Map<Retention.Held, CatalogEntry> entries = new HashMap<>();
        for (CatalogEntry entry : all) {
            if (latest.isEmpty() || store.equals(Optional.of(entry.store()))) {
                Instant taken =
                        latest.equals(Optional.of(entry.id())) ? Instant.MAX : entry.taken();
                entries.put(
                        new Retention.Held(
                                entry.id(),
                                entry.store(),
                                taken,
                                entry.bytes(),
                                true,
                                entry.verification()),
                        entry);
            }
        }
        for (Retention.Held expired : retention.toDelete(entries.keySet(), now)) {
            delete(entries.get(expired));
        }
    }
}
