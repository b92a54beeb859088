package io.understudy.backup.repository;

import io.understudy.backup.archive.Store;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a repository holds, as its file names show it.
 *
 * @param archives with their sizes
 * @param pieces the complete ones
 * @param remains the pieces whose uploads were cut, with the time in their names
 * @param packFiles the sizes of the files in the directories of packs
 * @param unconfirmed the archives without a checksum file, whose upload may have been cut
 * @param archivedAway the packs and archives that must be retrieved before they can be read
 * @param cut whether there is more log than this index holds
 */
public record RepositoryIndex(
        Map<ArchiveName, Long> archives,
        List<LogPiece> pieces,
        Map<String, Instant> remains,
        Map<String, Long> packFiles,
        Set<ArchiveName> unconfirmed,
        Set<String> archivedAway,
        boolean cut) {
    /** Follows the prefix in the name of the directory of packs. */
    public static final String PACKS = "packs";

    public static final RepositoryIndex EMPTY = of(Map.of(), List.of());

    /** What is newer than the newest archive less this may still be on its way. */
    private static final Duration GRACE = Duration.ofDays(1);

    /**
     * Log that is later than the newest archive by more than this was saved under a wrong clock.
     */
    private static final Duration AHEAD = Duration.ofDays(7);

    /** Returns an index of complete archives and log. */
    public static RepositoryIndex of(Map<ArchiveName, Long> archives, List<LogPiece> pieces) {
        return new RepositoryIndex(archives, pieces, Map.of(), Map.of(), Set.of(), Set.of(), false);
    }

    /** Returns the part of one cluster. */
    public RepositoryIndex only(String prefix) {
        Map<ArchiveName, Long> own = new HashMap<>(archives);
        own.keySet().removeIf(archive -> !archive.prefix().equals(prefix));
        Map<String, Instant> left = new HashMap<>(remains);
        left.keySet().removeIf(name -> !name.startsWith(prefix + LogPiece.DIRECTORY + "/"));
        Map<String, Long> packs = new HashMap<>(packFiles);
        packs.keySet().removeIf(name -> !name.startsWith(prefix + PACKS + "/"));
        return new RepositoryIndex(
                own,
                pieces.stream().filter(piece -> piece.prefix().equals(prefix)).toList(),
                left,
                packs,
                unconfirmed,
                archivedAway,
                cut);
    }

    public RepositoryIndex with(LogPiece piece) {
        return new RepositoryIndex(
                archives,
                Stream.concat(pieces.stream(), Stream.of(piece)).toList(),
                remains,
                packFiles,
                unconfirmed,
                archivedAway,
                cut);
    }

    /** Returns this index with only some of its archives and log. */
    public RepositoryIndex filter(Predicate<ArchiveName> archive, Predicate<LogPiece> piece) {
        Map<ArchiveName, Long> kept = new HashMap<>(archives);
        kept.keySet().removeIf(archive.negate());
        return new RepositoryIndex(
                kept,
                pieces.stream().filter(piece).toList(),
                remains,
                packFiles,
                unconfirmed,
                archivedAway,
                cut);
    }

    /** Returns the names of the complete files. */
    public Set<String> names() {
        return Stream.of(
                        packFiles.keySet().stream(),
                        archives.keySet().stream().map(ArchiveName::toString),
                        pieces.stream().map(LogPiece::name))
                .flatMap(names -> names)
                .collect(Collectors.toSet());
    }

    /** Returns the archives, newest first. */
    public List<ArchiveName> newest() {
        return archives.keySet().stream().sorted(ArchiveName.ORDER.reversed()).toList();
    }

    /** Returns the chains of each database that has log, in the part of one cluster. */
    public Map<Store, List<LogChain>> chains() {
        return pieces.stream()
                .collect(
                        Collectors.groupingBy(
                                LogPiece::store,
                                Collectors.collectingAndThen(
                                        Collectors.toList(),
                                        own -> LogChain.of(own, archives.keySet()))));
    }

    /** Returns the log from well before all archives. This holds for an index that is cut, too. */
    public List<String> logBefore(Collection<ArchiveName> kept) {
        Instant first =
                kept.stream()
                        .map(archive -> archive.created().minus(GRACE))
                        .min(Comparator.naturalOrder())
                        .orElse(Instant.MIN);
        return pieces.stream()
                .filter(piece -> piece.time().isBefore(first))
                .map(LogPiece::name)
                .toList();
    }

    /** Returns the files that no restore from the archives can need, in the part of one cluster. */
    public List<String> unneeded() {
        Instant settled =
                newest().stream()
                        .findFirst()
                        .map(archive -> archive.created().minus(GRACE))
                        .orElse(Instant.MIN);
        Set<LogPiece> kept = new HashSet<>();
        chains().values().stream()
                .flatMap(List::stream)
                .forEach(
                        chain ->
                                kept.addAll(
                                        chain.bases().isEmpty()
                                                        && chain.last().time().isAfter(settled)
                                                        && (archives.isEmpty()
                                                                || chain.last()
                                                                        .time()
                                                                        .isBefore(
                                                                                settled.plus(
                                                                                        AHEAD)))
                                                ? chain.pieces()
                                                : chain.needed()));
        return Stream.concat(
                        pieces.stream().filter(piece -> !kept.contains(piece)).map(LogPiece::name),
                        remains.keySet().stream()
                                .filter(name -> remains.get(name).isBefore(settled)))
                .toList();
    }
}
