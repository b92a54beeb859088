package io.understudy.backup.cluster;

import io.understudy.backup.repository.ArchiveName;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the cluster knows of its archives after a backup. An archive is named by the milliseconds of
 * its time. Immutable.
 *
 * @param target the place outside the nodes, with the prefix of the names there
 * @param own the archives that this cluster wrote; null until it has seen the target
 * @param stored those that the target is to have
 * @param whole the last archive that had a store, or a node's own files, whole
 * @param expiryDays the age at which the target was seen to delete files; 0 if it was not
 */
record ArchiveHistory(
        String target, Set<Long> own, Set<Long> stored, Map<String, Long> whole, int expiryDays) {
    static final ArchiveHistory NONE = new ArchiveHistory("", null, Set.of(), Map.of(), 0);

    static long id(ArchiveName archive) {
        return archive.created().toEpochMilli();
    }

    private static Set<Long> ids(Stream<ArchiveName> archives) {
        return archives.map(ArchiveHistory::id).collect(Collectors.toSet());
    }

    /** Returns what still holds at a target. */
    ArchiveHistory at(String place) {
        return place.equals(target) ? this : new ArchiveHistory(place, null, Set.of(), whole, 0);
    }

    /** A clone of the hosts has the same secret, and therefore the same prefix. */
    boolean isOwn(ArchiveName archive) {
        return own == null || own.contains(id(archive));
    }

    boolean isExpected(ArchiveName archive) {
        return stored.contains(id(archive));
    }

    boolean isLastWhole(ArchiveName archive) {
        return whole.containsValue(id(archive));
    }

    /** Adds archives that this cluster has begun, or has on a node. */
    ArchiveHistory owning(Collection<ArchiveName> archives) {
        if (own == null) {
            return this;
        }
        Set<Long> all = ids(archives.stream());
        all.addAll(own);
        return new ArchiveHistory(target, all, stored, whole, expiryDays);
    }

    /**
     * Notes a verified archive.
     *
     * @param parts all stores and nodes, each with whether the archive has it whole
     */
    ArchiveHistory holding(ArchiveName archive, Map<String, Boolean> parts) {
        Map<String, Long> last = new HashMap<>(whole);
        last.keySet().retainAll(parts.keySet());
        parts.forEach(
                (part, isWhole) ->
                        last.compute(
                                part,
                                (same, before) -> isWhole ? Long.valueOf(id(archive)) : before));
        return new ArchiveHistory(target, own, stored, last, expiryDays);
    }

    ArchiveHistory expiringAfter(Duration age) {
        int days = (int) Math.max(1, age.toDays());
        return new ArchiveHistory(
                target, own, stored, whole, expiryDays == 0 ? days : Math.min(days, expiryDays));
    }

    /**
     * Notes what a backup has left.
     *
     * @param existing in all places
     */
    ArchiveHistory leaving(Stream<ArchiveName> existing, Stream<ArchiveName> atTarget) {
        return new ArchiveHistory(
                target,
                ids(existing.filter(this::isOwn)),
                ids(atTarget.filter(this::isOwn)),
                whole,
                expiryDays);
    }
}
