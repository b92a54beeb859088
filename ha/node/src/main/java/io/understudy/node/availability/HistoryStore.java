package io.understudy.node.availability;

import io.understudy.node.availability.HistoryEntry.Kind;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.Predicate;

/**
 * The history in memory. Each change gets a revision, by which the file and the peers follow it.
 * Verifications and all other entries have separate limits, and what exceeds one is taken from the
 * instance with the most entries, so a flapping instance displaces only its own history.
 */
final class HistoryStore {

    private final int maxEntries;
    private final int maxVerifications;

    /** In the order of their revisions. */
    private final Map<HistoryEntry, Revised> entries = new LinkedHashMap<>();

    private long revision;
    private int verifications;

    private record Revised(HistoryEntry entry, long revision) {}

    /**
     * Entries that changed.
     *
     * @param revision of the last one; where to continue
     * @param more whether later changes did not fit
     */
    record Changes(List<HistoryEntry> entries, long revision, boolean more) {}

    HistoryStore(int maxEntries, int maxVerifications) {
        this.maxEntries = maxEntries;
        this.maxVerifications = maxVerifications;
    }

    /** Adds an entry, or merges it with the version that is here. */
    synchronized void add(HistoryEntry entry) {
        HistoryEntry key = entry.key();
        Revised known = entries.get(key);
        HistoryEntry merged =
                known == null ? entry : known.entry().grownTo(entry.to(), entry.value());
        if (known != null && merged.equals(known.entry())) {
            return;
        }
        remove(key);
        entries.put(key, new Revised(merged, ++revision));
        verifications += isVerification(entry) ? 1 : 0;
        if (verifications > maxVerifications) {
            evict(HistoryStore::isVerification, maxVerifications);
        } else if (entries.size() - verifications > maxEntries) {
            evict(one -> !isVerification(one), maxEntries);
        }
    }

    private static boolean isVerification(HistoryEntry entry) {
        return entry.kind() == Kind.VERIFICATION;
    }

    private void remove(HistoryEntry key) {
        if (entries.remove(key) != null && isVerification(key)) {
            verifications--;
        }
    }

    /** Frees a tenth at once, so that a full store is not sorted for each entry. */
    private void evict(Predicate<HistoryEntry> group, int limit) {
        Map<String, Deque<HistoryEntry>> byInstance = new HashMap<>();
        select(group).stream()
                .sorted(Comparator.comparingLong(HistoryEntry::to))
                .forEach(
                        e ->
                                byInstance
                                        .computeIfAbsent(e.instance(), i -> new ArrayDeque<>())
                                        .add(e));
        PriorityQueue<Deque<HistoryEntry>> largestFirst =
                new PriorityQueue<>(Comparator.comparingInt(list -> -list.size()));
        largestFirst.addAll(byInstance.values());
        for (int i = 0; i <= limit / 10; i++) {
            Deque<HistoryEntry> largest = largestFirst.remove();
            remove(largest.remove().key());
            largestFirst.add(largest);
        }
    }

    synchronized void removeAll(Collection<HistoryEntry> unwanted) {
        unwanted.forEach(entry -> remove(entry.key()));
    }

    synchronized List<HistoryEntry> select(Predicate<HistoryEntry> wanted) {
        return entries.values().stream().map(Revised::entry).filter(wanted).toList();
    }

    synchronized int size() {
        return entries.size();
    }

    /** Returns the first {@code limit} entries that changed after a revision. */
    synchronized Changes changesAfter(long known, int limit) {
        List<Revised> found =
                entries.values().stream().filter(e -> e.revision() > known).limit(limit).toList();
        long last = found.size() < limit ? revision : found.get(limit - 1).revision();
        return new Changes(found.stream().map(Revised::entry).toList(), last, last < revision);
    }
}
