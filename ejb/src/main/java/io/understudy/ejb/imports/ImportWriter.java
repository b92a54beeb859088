package io.understudy.ejb.imports;

import io.understudy.part.control.ServiceException;
import io.understudy.part.sheet.RowStore;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Applies or reverts one import in chunks, within the caller's transaction. */
final class ImportWriter<R> {

    private final Connection connection;
    private final RowStore<R> store;
    private final ImportHistory history;
    private int changedSinceImport;

    ImportWriter(Connection connection, RowStore<R> store, ImportHistory history) {
        this.connection = connection;
        this.store = store;
        this.history = history;
    }

    /** Stores the staged changes, and returns the ID by which they can be undone. */
    long merge(StagingTable<R> staging, ImportJob job) throws SQLException, ServiceException {
        long id = history.create(job.request());
        for (int done = 0; done < staging.size(); done += SpooledSheet.CHUNK_ROWS) {
            job.advance(ImportPhase.STORING, done, staging.size());
            history.addChanges(id, apply(staging.chunkFrom(done)));
        }
        job.advance(ImportPhase.STORING, staging.size(), staging.size());
        return id;
    }

    /** Returns the changes as the tables now hold them, with generated IDs for example. */
    private List<RowChange<R>> apply(List<RowChange<R>> chunk) throws SQLException {
        Map<String, R> former = new HashMap<>();
        Map<String, R> next = new LinkedHashMap<>();
        for (RowChange<R> change : chunk) {
            if (change.former() != null) {
                former.put(change.key(), change.former());
            }
            next.put(change.key(), change.later());
        }
        store.store(connection, former, next);
        Map<String, R> stored = store.load(connection, next.keySet());
        return chunk.stream()
                .map(
                        change ->
                                new RowChange<>(
                                        change.key(), change.former(), stored.get(change.key())))
                .toList();
    }

    /** Reverts an import. Objects that were changed or deleted since then stay as they are. */
    void undo(long id) throws SQLException {
        history.forEachChunk(id, store.type(), this::revert);
        history.markUndone(id, changedSinceImport);
    }

    private void revert(List<RowChange<R>> chunk) throws SQLException {
        Map<String, R> stored = store.load(connection, chunk.stream().map(RowChange::key).toList());
        Set<String> inUse =
                Set.copyOf(
                        store.inUse(
                                connection,
                                chunk.stream()
                                        .filter(change -> change.former() == null)
                                        .map(RowChange::key)
                                        .toList()));
        Map<String, R> current = new HashMap<>();
        Map<String, R> restored = new HashMap<>();
        for (RowChange<R> change : chunk) {
            R now = stored.get(change.key());
            if (now != null
                    && !inUse.contains(change.key())
                    && change.later() != null
                    && store.isSame(now, change.later())) {
                current.put(change.key(), now);
                restored.put(change.key(), change.former());
            } else {
                changedSinceImport++;
            }
        }
        store.store(connection, current, restored);
    }
}
