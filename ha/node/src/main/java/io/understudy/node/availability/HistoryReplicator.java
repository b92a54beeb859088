package io.understudy.node.availability;

import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Copies the peers' history into this node's store, page by page, and answers their requests. */
final class HistoryReplicator {

    /** With the longest texts a page stays below the 1 MiB of a peer call. */
    private static final int PAGE = 500;

    private static final int PAGES_PER_ROUND = 20;

    private final HistoryStore store;

    /** Revisions start again at 0 in each process. */
    private final String process = UUID.randomUUID().toString();

    private final Map<String, Cursor> cursors = new ConcurrentHashMap<>();

    /** How far a peer's store has been read. */
    record Cursor(String process, long revision) {}

    /** The answer to a {@link Cursor}. */
    record Page(String process, HistoryStore.Changes changes) {}

    HistoryReplicator(HistoryStore store) {
        this.store = store;
    }

    Page pageAfter(Cursor cursor) {
        long known = process.equals(cursor.process()) ? cursor.revision() : 0;
        return new Page(process, store.changesAfter(known, PAGE));
    }

    /**
     * Fetches what is new on a peer, and returns whether all of it has arrived.
     *
     * @param call asks the peer; empty if it does not answer
     */
    boolean pull(String peer, Function<Cursor, Optional<Page>> call) {
        for (int i = 0; i < PAGES_PER_ROUND; i++) {
            Optional<Page> page = call.apply(cursors.getOrDefault(peer, new Cursor("", 0)));
            if (page.isEmpty()) {
                return false;
            }
            HistoryStore.Changes changes = page.get().changes();
            changes.entries().forEach(store::add);
            cursors.put(peer, new Cursor(page.get().process(), changes.revision()));
            if (!changes.more()) {
                return true;
            }
        }
        return false;
    }
}
