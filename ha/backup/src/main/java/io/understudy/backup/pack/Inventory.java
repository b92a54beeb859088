package io.understudy.backup.pack;

import io.understudy.backup.archive.ArchiveKey;
import io.understudy.backup.archive.BackupException;
import io.understudy.backup.repository.ArchiveName;
import io.understudy.backup.repository.Repository;
import io.understudy.backup.repository.RepositoryIndex;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One cluster's files in a repository, with the packs that each archive needs. Immutable. */
public final class Inventory {
    public static final Inventory EMPTY = new Inventory("", RepositoryIndex.EMPTY, Map.of());

    private static final String DAMAGED = ".damaged";

    /** A backup on the other node may still be about to refer to a pack of this age. */
    private static final Duration GRACE = Duration.ofDays(1);

    private static final Duration RESUMABLE = Duration.ofDays(30);

    private final String place;
    private final RepositoryIndex index;

    /** Has no entry for an unreadable archive, and an empty one for a self-contained archive. */
    private final Map<ArchiveName, Optional<PackList>> lists;

    private final Set<Pack> intact = new HashSet<>();
    private final Map<ArchiveName, String> damaged = new HashMap<>();
    private final Map<ArchiveName, String> archivedAway = new HashMap<>();

    private Inventory(
            String place, RepositoryIndex index, Map<ArchiveName, Optional<PackList>> lists) {
        this.place = place;
        this.index = index;
        this.lists = lists;
        index.packFiles()
                .forEach(
                        (name, bytes) ->
                                Pack.parse(name)
                                        .filter(
                                                pack ->
                                                        pack.bytes() == bytes
                                                                && pack.name().equals(name)
                                                                && !isMarked(pack.prefix(), name))
                                        .ifPresent(intact::add));
        for (ArchiveName archive : index.archives().keySet()) {
            Stream.concat(Stream.of(archive.toString()), packsOf(archive).map(Pack::name))
                    .filter(index.archivedAway()::contains)
                    .findFirst()
                    .ifPresent(file -> archivedAway.put(archive, file));
            if (!(lists.containsKey(archive) || archivedAway.containsKey(archive))
                    || index.unconfirmed().contains(archive)
                    || isMarked(archive.prefix(), archive.toString())) {
                damaged.put(archive, archive.toString());
            } else {
                packsOf(archive)
                        .filter(pack -> !intact.contains(pack))
                        .findFirst()
                        .ifPresent(pack -> damaged.put(archive, pack.name()));
            }
        }
    }

    /**
     * Lists a repository, and reads the start of each archive that this inventory does not know.
     */
    public Inventory refreshed(Repository repository, String prefix) throws IOException {
        RepositoryIndex found = repository.index().only(prefix);
        Map<ArchiveName, Optional<PackList>> read = new HashMap<>();
        // Most packs are in every list, and take memory only once.
        Map<Pack, Pack> shared = new HashMap<>();
        lists.keySet().stream()
                .flatMap(this::packsOf)
                .forEach(pack -> shared.putIfAbsent(pack, pack));
        for (ArchiveName archive : found.archives().keySet()) {
            long bytes = found.archives().get(archive);
            if (place.equals(repository.toString())
                    && lists.containsKey(archive)
                    && bytes == index.archives().getOrDefault(archive, bytes)) {
                read.put(archive, lists.get(archive));
                continue;
            } else if (found.archivedAway().contains(archive.toString())) {
                continue;
            }
            try (InputStream in = new BufferedInputStream(repository.open(archive.toString()))) {
                if (!ArchiveKey.isIncremental(in.readNBytes(ArchiveKey.HEADER_BYTES))) {
                    read.put(archive, Optional.empty());
                } else {
                    PackList.read(in, pack -> shared.computeIfAbsent(pack, same -> same))
                            .ifPresent(list -> read.put(archive, Optional.of(list)));
                }
            } catch (IOException e) {
                // One archive, as in a storage class that cannot be read, must not stop the
                // backups.
                System.getLogger(Inventory.class.getName())
                        .log(
                                System.Logger.Level.WARNING,
                                "{0} cannot be read: {1}",
                                archive,
                                e.getMessage());
                if (Thread.currentThread().isInterrupted()) {
                    throw e;
                }
            }
        }
        return new Inventory(repository.toString(), found, read);
    }

    public RepositoryIndex index() {
        return index;
    }

    /** Returns the index without the archives and log that cannot be restored. */
    public RepositoryIndex restorable() {
        return index.filter(
                archive -> !damaged.containsKey(archive),
                piece -> !isMarked(piece.prefix(), piece.name()));
    }

    /** Returns the archives that cannot be restored whole, each with a missing or damaged file. */
    public Map<ArchiveName, String> damaged() {
        return Collections.unmodifiableMap(damaged);
    }

    /** Returns the archives that need a file from an archival storage class, each with one. */
    public Map<ArchiveName, String> archivedAway() {
        return Collections.unmodifiableMap(archivedAway);
    }

    /** Returns whether an archive is here, and can be restored whole at once. */
    public boolean isReady(ArchiveName archive) {
        return index.archives().containsKey(archive)
                && !damaged.containsKey(archive)
                && !archivedAway.containsKey(archive);
    }

    /**
     * Returns the packs of an archive with their indexes, if this place lacks them or has them
     * damaged.
     */
    public List<String> lacking(InputStream archive) throws IOException {
        if (!ArchiveKey.isIncremental(archive.readNBytes(ArchiveKey.HEADER_BYTES))) {
            return List.of();
        }
        return PackList.read(archive, pack -> pack)
                .orElseThrow(BackupException::damaged)
                .packs()
                .stream()
                .filter(pack -> !intact.contains(pack))
                .flatMap(pack -> Stream.of(pack.name(), pack.indexName()))
                .toList();
    }

    /**
     * Returns the age at which the site has deleted files, if it looks as if it does: packs are
     * gone with their indexes, and nothing as old is left.
     */
    public Optional<Duration> observedExpiry(Instant now) {
        return lists.keySet().stream()
                .flatMap(this::packsOf)
                .filter(pack -> !hasIndex(pack) && !index.packFiles().containsKey(pack.name()))
                .map(Pack::created)
                .max(Comparator.naturalOrder())
                .filter(
                        lost ->
                                Stream.concat(
                                                intact.stream().map(Pack::created),
                                                index.archives().keySet().stream()
                                                        .map(ArchiveName::created))
                                        .allMatch(lost::isBefore))
                .map(lost -> Duration.between(lost, now));
    }

    /** Returns the size of an incremental archive. */
    public Optional<ArchiveSize> size(ArchiveName archive) {
        return list(archive).map(PackList::size);
    }

    /** Leaves out the archives that have lost packs from before a time to the site's own expiry. */
    public Inventory withoutExpired(Instant before) {
        return new Inventory(
                place,
                index.filter(
                        archive ->
                                packsOf(archive)
                                        .noneMatch(
                                                pack ->
                                                        pack.created().isBefore(before)
                                                                && !intact.contains(pack)),
                        piece -> true),
                lists);
    }

    /**
     * Returns the files in the directory of packs that are not needed once some archives are
     * deleted.
     */
    public List<String> unneededWithout(Collection<ArchiveName> deleted, Instant now) {
        List<ArchiveName> kept =
                index.newest().stream().filter(archive -> !deleted.contains(archive)).toList();
        Set<Pack> needed = kept.stream().flatMap(this::packsOf).collect(Collectors.toSet());
        Set<Pack> freed = deleted.stream().flatMap(this::packsOf).collect(Collectors.toSet());
        Instant newest = kept.stream().findFirst().map(ArchiveName::created).orElse(Instant.MIN);
        // An unreadable archive may need any pack that existed when it was written.
        Instant unknown =
                kept.stream()
                        .filter(archive -> !lists.containsKey(archive))
                        .findFirst()
                        .map(archive -> archive.created().plus(RESUMABLE))
                        .orElse(Instant.MIN);
        Predicate<Pack> abandoned =
                pack ->
                        freed.contains(pack)
                                || !hasIndex(pack)
                                || pack.created()
                                        .plus(pack.created().isAfter(newest) ? RESUMABLE : GRACE)
                                        .isBefore(now);
        return Stream.concat(
                        index.packFiles().keySet().stream()
                                .filter(
                                        name ->
                                                Pack.parse(name)
                                                        .filter(
                                                                pack ->
                                                                        !needed.contains(pack)
                                                                                && pack.created()
                                                                                        .isAfter(
                                                                                                unknown))
                                                        .filter(abandoned)
                                                        .isPresent()),
                        staleMarkers())
                .toList();
    }

    private Stream<String> staleMarkers() {
        Set<String> markers =
                index.names().stream()
                        .map(name -> lastPart(name) + DAMAGED)
                        .collect(Collectors.toSet());
        return index.packFiles().keySet().stream()
                .filter(name -> name.endsWith(DAMAGED) && !markers.contains(lastPart(name)));
    }

    /** Names the file whose presence says that another file was found damaged. */
    public static String marker(String prefix, String file) {
        return prefix + RepositoryIndex.PACKS + "/" + lastPart(file) + DAMAGED;
    }

    private static String lastPart(String name) {
        return name.substring(name.lastIndexOf('/') + 1);
    }

    private boolean isMarked(String prefix, String file) {
        return index.packFiles().containsKey(marker(prefix, file));
    }

    /** Returns the last incremental archive. */
    Optional<ArchiveName> previous() {
        return index.newest().stream().filter(archive -> list(archive).isPresent()).findFirst();
    }

    Optional<PackList> list(ArchiveName archive) {
        return lists.getOrDefault(archive, Optional.empty());
    }

    Stream<Pack> packsOf(ArchiveName archive) {
        return list(archive).stream().flatMap(list -> list.packs().stream());
    }

    /** Returns those that can be read at once. */
    List<Pack> intactPacks() {
        return intact.stream().filter(pack -> !index.archivedAway().contains(pack.name())).toList();
    }

    boolean hasIndex(Pack pack) {
        return index.packFiles().containsKey(pack.indexName());
    }
}
